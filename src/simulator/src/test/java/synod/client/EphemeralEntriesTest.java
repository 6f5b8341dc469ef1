package synod.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.tools.sim.machine.ClientMachine;

/** An entry lives as long as its client, and has the client's latest value. */
final class EphemeralEntriesTest extends ClientFixture {
  private static final long TTL_MS = TIME_TO_LIVE.toMillis();
  private static final long RENEWAL_MS = TTL_MS / 3;

  private EphemeralEntry register(SynodClient owner, String value) {
    return owner.ephemeral("e", value, TIME_TO_LIVE).join();
  }

  private SynodClient otherClient() {
    return newMachine().newClient(clientSettings());
  }

  private String value() {
    return ask("GET", "e");
  }

  /** Each state of a map of the key becomes one of the events. */
  private void followKey() {
    otherClient()
        .liveMap("e")
        .join()
        .onChange(all -> events.add(all.isEmpty() ? "missing" : all.get("e").text()));
    pass(10);
  }

  @ParameterizedTest
  @ValueSource(ints = {Level.OLDEST_SPOKEN, Level.NEWEST})
  void aMapSeesTheChangesOfTheValueButNoRenewalAndNoGap(int level) {
    startAtLevel(level);
    EphemeralEntry entry = register(client, "a");
    followKey();

    pass(2 * TTL_MS);
    entry.set("b").join();
    pass(2 * TTL_MS);
    entry.close();
    pass(100);

    assertEquals(List.of("a", "b", "missing"), events);
    assertEquals(List.of(), local.warnings());
  }

  @Test
  void aMapReceivesNoRenewalsAndStaysCurrent() {
    register(client, "own");
    otherClient().ephemeral("e2", "other", TIME_TO_LIVE).join();
    LiveMap map = client.liveMap("e").join();
    List<Long> versions = map.snapshot().values().stream().map(Value::version).toList();

    pass(2 * TTL_MS);

    assertEquals(versions, map.snapshot().values().stream().map(Value::version).toList());
    assertTrue(map.isCurrent());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWatchBesideAMapReportsRenewals(boolean isMapFirst) {
    register(otherClient(), "a");
    if (isMapFirst) {
      client.liveMap("e").join();
    }
    client.watch(
        "e",
        new WatchListener() {
          @Override
          public void changed(String key, long version, Optional<Value> value) {
            events.add(key);
          }

          @Override
          public void deleted(String key, long version) {}
        });
    client.liveMap("e").join();

    pass(TTL_MS + 100);

    assertEquals(List.of("e", "e", "e"), events);
  }

  @Test
  void aMapAndAnEntryWorkAtAReplicaThatCannotSkipRenewals() {
    refuse(request -> request.contains("SKIP"), "ERR SYNOD WATCH [PREFIX] key");
    EphemeralEntry entry = register(client, "a");
    LiveMap map = client.liveMap("e").join();
    pass(100);

    entry.set("b").join();
    write("del", "e");
    pass(100);

    assertEquals("b", map.get("e").orElseThrow().text());
    assertEquals("b", value());
    assertEquals(List.of(), local.warnings());
  }

  @Test
  void keepsBytesThatAreNoText() {
    byte[] bytes = {-1, 0, '#', -128};
    client.ephemeral("e", bytes, TIME_TO_LIVE).join();
    pass(2 * TTL_MS);

    assertArrayEquals(bytes, client.get("e").join().orElseThrow().bytes());
  }

  @Test
  void endsOneTimeToLiveAfterAnOwnerThatDiesDuringAChange() {
    register(client, "a").set("b").join();
    local.kill();

    pass(TTL_MS - 100);
    assertEquals("b", value());
    pass(200);
    assertEquals("nil", value());
  }

  @Test
  void endsWithItsClientAlsoWhileAChangeIsInFlight() {
    CompletableFuture<Void> change = register(client, "a").set("b");

    client.close();

    assertEquals(List.of(), keys());
    assertInstanceOf(UnknownOutcomeException.class, change.exceptionNow());
    var late = client.ephemeral("e", "c", TIME_TO_LIVE);
    pass(10);
    assertInstanceOf(NotDoneException.class, late.exceptionNow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL e", "FLUSHALL", "PEXPIRE e 1"})
  void returnsAtOnceAfter(String command) {
    register(client, "a").set("b").join();

    write(command.split(" "));
    pass(300);

    assertEquals("b", value());
  }

  @Test
  void returnsWithTheNextRenewalIfItMayNotWatch() {
    refuse(request -> request.startsWith("SYNOD WATCH"), "NOPERM no");
    register(client, "a");

    write("DEL", "e");
    pass(RENEWAL_MS + 100);

    assertEquals("a", value());
  }

  @Test
  void returnsAfterAnOutageWithTheValueThatWasSetMeanwhile() {
    EphemeralEntry entry = register(client, "a");
    followKey();
    local.cutOff(world.replicas());
    List<CompletableFuture<Void>> changes = List.of(entry.set("b"), entry.set("c"));
    pass(3 * TIMEOUT.toMillis());

    local.heal();
    pass(TTL_MS);

    assertEquals(List.of("a", "missing"), events.subList(0, 2));
    assertEquals("c", value());
    changes.forEach(CompletableFuture::resultNow);
  }

  @Test
  void survivesAReplicaThatHangs() {
    register(client, "a");
    followKey();

    local.connected().orElseThrow().pause(3_000 * TTL_MS);
    pass(4 * TTL_MS);

    assertEquals(List.of("a"), events);
  }

  @Test
  void keepsItsOldValueWhileTheStoreHasNoMemoryForTheNewOne() {
    EphemeralEntry entry = register(client, "a");
    followKey();
    refuse(request -> request.contains("SET e b"), "OOM no memory");
    CompletableFuture<Void> change = entry.set("b");
    pass(2 * TTL_MS);
    assertFalse(change.isDone());

    refuse(request -> false, "");
    change.join();
    pass(100);

    assertEquals(List.of("a", "b"), events);
  }

  @Test
  void aRefusedChangeFailsAndLeavesTheOldValue() {
    EphemeralEntry entry = register(client, "a");
    refuse(request -> request.contains("SET e b"), "NOPERM no");
    CompletableFuture<Void> change = entry.set("b");
    pass(100);
    write("DEL", "e");
    pass(2 * TTL_MS);

    assertEquals(ErrorCode.NOPERM, ((NotDoneException) change.exceptionNow()).code());
    assertEquals("a", value());
  }

  @Test
  void aCancelledRegistrationLeavesNothingThoughTheStoreHasDoneIt() {
    client.put("session", "open").join();
    local.holdReplies();
    CompletableFuture<EphemeralEntry> entry = client.ephemeral("e", "a", TIME_TO_LIVE);
    pass(100);
    assertEquals("a", value());

    assertTrue(entry.cancel(false));
    local.heal();
    pass(100);

    assertEquals("nil", value());
  }

  @Test
  void aRestartedInstanceTakesOverAndTheOldOneNeitherFightsNorDeletesIt() {
    ClientMachine before = newMachine();
    EphemeralEntry old = register(before.newClient(clientSettings()), "old");
    followKey();

    register(client, "new");
    pass(2 * TTL_MS);
    old.close();
    pass(TTL_MS);

    assertEquals(List.of("old", "new"), events);
    assertEquals(
        List.of("Another client has replaced the entry e with its own"), before.warnings());
  }

  @Test
  void theOlderOfTwoOwnersReturnsWhenTheNewerOneEnds() {
    register(client, "old");
    register(otherClient(), "new").close();
    pass(100);

    assertEquals("old", value());
  }

  @Test
  void returnsAtOnceIfAnOwnerWithTheSameValueClosesLate() {
    EphemeralEntry old = register(otherClient(), "same");
    register(client, "same");

    old.close();
    pass(100);

    assertEquals("same", value());
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET e foreign", "SET e a", "RENAME hash e"})
  void takesTheKeyBackFromAValueThatNeverExpires(String command) {
    write("HSET", "hash", "field", "value");
    register(client, "a");

    write(command.split(" "));
    pass(RENEWAL_MS + 100);
    assertEquals("a", value());

    local.kill();
    pass(TTL_MS + 100);
    assertEquals("nil", value());
  }

  @Test
  void noCacheEvictsAnEntryOrABarrier() {
    ask("SYNOD", "CACHE", "ADD", "0", "SIZE", "16kb");
    register(client, "a").set("b").join();
    client.barrier("barrier").set().join();
    client.doubleBarrier("double", 1, TIME_TO_LIVE).enter().join();
    client.put("plain", "evicted").join();
    local.kill();

    for (int i = 0; i < 100; i++) {
      write("SET", "filler" + i, "x".repeat(1_000));
    }

    assertTrue(keys().containsAll(List.of("barrier", "double/round", "e")), keys().toString());
    assertFalse(keys().contains("plain"));
  }
}
