package synod.tools.offline.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.backup.WrittenHistory.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.backup.BackupDirectory;
import synod.backup.BackupFiles;
import synod.backup.Receipt;
import synod.backup.WrittenHistory;
import synod.base.StoreException;
import synod.store.StateRepair;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.tools.console.shell.Times;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.replay.NotRestorable.Reason;

/** A history of slots 1 to 9, one a second, with snapshots at slots 2 and 6. */
final class PastRestoreTest {
  private static final BackupRestore.Known LATER = at(START.plusSeconds(300));
  private static final RestoreTarget NEWEST = new RestoreTarget.Newest();
  private static final long FENCE = 5_000_000_000_000_000_000L;
  private static final int IN_HEADER = 20;
  private static final int IN_BODY = -1;

  private final List<String> notes = new ArrayList<>();
  private final List<Path> snapshots = new ArrayList<>();
  @TempDir private Path directory;
  private WrittenHistory history;

  @BeforeEach
  void write() throws IOException {
    history = new WrittenHistory(directory, 0xa, START);
    for (int slot = 1; slot <= 9; slot++) {
      history.slot("set key" + slot + " value", "incr counter");
      if (slot == 2 || slot == 6) {
        snapshots.add(history.snapshot());
      }
    }
  }

  private static RestoreTarget slot(long slot) {
    return new RestoreTarget.Slot(slot);
  }

  private static RestoreTarget after(long ms) {
    return new RestoreTarget.Time(new Times.Typed(START.plusMillis(ms), Optional.empty()));
  }

  private static BackupRestore.Known at(Instant now) {
    return new BackupRestore.Known(now.toEpochMilli(), OptionalLong.empty(), 0);
  }

  private PastRestore restore(Path from, RestoreTarget target) {
    return new PastRestore(Catalog.of(from, new Times(ZoneOffset.UTC)), target, notes::add);
  }

  private StateSummary state(RestoreTarget target) {
    return restore(directory, target).restoration().state();
  }

  private NotRestorable assertRefused(RestoreTarget target, Reason reason, Long... offered) {
    NotRestorable refusal = assertThrows(NotRestorable.class, () -> state(target));
    assertEquals(reason, refusal.reason(), refusal::getMessage);
    assertEquals(
        List.of(offered), refusal.offers().stream().map(offer -> offer.point().slot()).toList());
    for (NotRestorable.Offer offer : refusal.offers()) {
      restore(offer.history(), slot(offer.point().slot()));
    }
    return refusal;
  }

  private static void assertNames(Path file, String text) {
    assertTrue(text.contains(file.toString()), text);
  }

  @Test
  void eachSlotAndEachTimeHasTheStateThatTheStoreHadThen() {
    for (long slot = 2; slot <= 9; slot++) {
      assertEquals(history.stateAt(slot), state(slot(slot)));
      assertEquals(history.stateAt(slot), state(after(1000 * slot)));
    }
    assertEquals(history.stateAt(5), state(after(5999)));
    assertEquals(history.stateAt(9), state(NEWEST));
  }

  @Test
  void aMomentOutsideTheBackupsIsRefusedWithTheNearestOnes() throws IOException {
    assertRefused(slot(1), Reason.OUT_OF_RANGE, 2L);
    assertRefused(after(1999), Reason.OUT_OF_RANGE, 2L);
    assertRefused(slot(10), Reason.OUT_OF_RANGE, 9L);
    assertRefused(after(9001), Reason.OUT_OF_RANGE, 9L);

    Files.delete(history.log(4));

    assertRefused(slot(5), Reason.OUT_OF_RANGE, 3L, 6L);
    assertRefused(after(3500), Reason.OUT_OF_RANGE, 3L, 6L);
    assertEquals(history.stateAt(9), state(NEWEST));
  }

  @Test
  void anOlderSnapshotStandsInForADamagedOne() throws IOException {
    WrittenHistory.damage(snapshots.get(1), 100);

    assertEquals(history.stateAt(9), state(NEWEST));
    assertNames(snapshots.get(1), notes.get(0));

    WrittenHistory.damage(snapshots.get(0), 100);

    assertEquals(Reason.DAMAGED, assertThrows(NotRestorable.class, () -> state(NEWEST)).reason());
  }

  @ParameterizedTest
  @ValueSource(ints = {IN_HEADER, IN_BODY})
  void aDamagedLogIsNamedAndNeverGivesAnOlderStateSilently(int offset) throws IOException {
    WrittenHistory.damage(history.log(8), offset);

    assertNames(history.log(8), assertRefused(NEWEST, Reason.DAMAGED, 7L).getMessage());
    String ofSlot = assertThrows(NotRestorable.class, () -> state(slot(9))).getMessage();
    assertNames(history.log(8), ofSlot);
  }

  @Test
  void damageBetweenTwoSnapshotsLeavesBothSides() throws IOException {
    WrittenHistory.damage(history.log(4), IN_BODY);

    assertRefused(slot(5), Reason.DAMAGED, 3L, 6L);
    assertEquals(history.stateAt(9), state(NEWEST));
  }

  @Test
  void aMissingLogFileIsNotTheEndOfTheLog() throws IOException {
    Files.delete(history.log(8));

    assertNames(history.log(9), assertRefused(NEWEST, Reason.DAMAGED, 7L).getMessage());
  }

  @Test
  void aHalfWrittenBlockIsLeftOutOnlyIfItsWriterGoesOn() throws IOException {
    Files.delete(new Receipt(history.log(9), 9).path());
    byte[] whole = Files.readAllBytes(history.log(9));
    Files.write(history.log(9), Arrays.copyOf(whole, whole.length - 1));
    Catalog listed = Catalog.of(directory, new Times(ZoneOffset.UTC));
    assertNames(history.log(9), assertRefused(NEWEST, Reason.DAMAGED, 8L).getMessage());
    assertEquals(history.stateAt(8), state(slot(8)));

    Files.write(history.log(9), whole);

    assertEquals(8, PastState.at(NEWEST, listed, notes::add).point().slot());
  }

  @Test
  void aStateWithAnotherChecksumThanTheClusterHadIsRefused() throws IOException {
    history.diverge();
    history.slot("set a 1");

    assertRefused(NEWEST, Reason.DAMAGED, 9L);
  }

  @Test
  void anEmptyClusterThatWasStartedAfterTheLossIsNotTakenForTheNewestPoint() throws IOException {
    WrittenHistory empty = new WrittenHistory(directory, 0xb, START.plusSeconds(100));
    empty.slot();
    empty.snapshot();
    empty.slot();

    assertRefused(NEWEST, Reason.SEVERAL_HISTORIES, 9L, 2L);
    assertRefused(slot(2), Reason.SEVERAL_HISTORIES, 9L, 2L);
    assertEquals(history.stateAt(3), state(slot(3)));
    assertEquals(history.stateAt(2), state(after(2000)));
    assertRefused(after(102_000), Reason.SEVERAL_HISTORIES, 9L, 2L);
  }

  /** It runs beside the first one, and up to slot 12. */
  private WrittenHistory otherCluster() throws IOException {
    WrittenHistory other = new WrittenHistory(directory, 0xb, START);
    other.slot("set whose other");
    other.snapshot();
    for (int slot = 2; slot <= 12; slot++) {
      other.slot();
    }
    return other;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "shop", "test"})
  void aMomentThatOnlyAnotherClusterHasIsRefused(String name) throws IOException {
    WrittenHistory other = otherCluster();
    if (!name.isEmpty()) {
      history.name("shop");
      other.name(name);
    }

    for (RestoreTarget target : List.of(NEWEST, after(11_000), slot(11), slot(5), slot(99))) {
      String refusal = assertRefused(target, Reason.SEVERAL_HISTORIES, 9L, 12L).getMessage();
      assertTrue(name.isEmpty() || refusal.endsWith(", cluster " + name), refusal);
    }
    assertEquals(other.stateAt(11), restore(other.folder(), slot(11)).restoration().state());
  }

  @Test
  void aRestoredClusterOfAnotherNameDoesNotContinueTheHistory() throws IOException {
    history.name("shop");
    long last = restoreAndGoOn(slot(5), START.plusSeconds(100));
    BackupFiles.nameHistory(BackupDirectory.histories(directory).get(1).path(), "test");

    assertRefused(NEWEST, Reason.SEVERAL_HISTORIES, 9L, last);
  }

  @Test
  void theOwnDirectoryWithOnlyTheBackupsOfAnotherClusterIsRefused() throws IOException {
    history.name("test");
    Times times = new Times(ZoneOffset.UTC);
    Catalog catalog = Catalog.of(directory, times);

    assertThrows(NotRestorable.class, () -> catalog.requireCluster("shop", directory));
    catalog.requireCluster("test", directory);
    catalog.requireCluster("shop", directory.resolve("elsewhere"));
    Catalog.of(history.folder(), times).requireCluster("shop", directory);
  }

  /** Restores slot 5 at this time. The cluster writes a snapshot at once, and then two slots. */
  private WrittenHistory restoredAt(Instant at) throws IOException {
    PastRestore past = restore(directory, slot(5));
    long id = clusterId(past, OptionalLong.empty(), LATER);
    WrittenHistory next = restoredFrom(past.state(), id, at);
    next.snapshotOf(past.state().point().time());
    next.slot();
    next.slot("set second life");
    return next;
  }

  @Test
  void afterARestoreEachTimeHasTheStateThatClientsSawThen() throws IOException {
    WrittenHistory next = restoredAt(START.plusSeconds(100));
    long last = next.slot();

    assertEquals(next.stateAt(last), state(NEWEST));
    assertEquals(next.stateAt(last - 1), state(after(102_000)));
    assertEquals(history.stateAt(5), state(after(5000)));
    assertEquals(history.stateAt(8), state(after(8000)));
  }

  @Test
  void aRestoredCopyThatRanBesideTheClusterIsNotTakenForIt() throws IOException {
    long last = restoredAt(START.plusSeconds(7)).slot();

    assertRefused(NEWEST, Reason.SEVERAL_HISTORIES, 9L, last);
  }

  @Test
  void anOlderHistoryDoesNotStandInForOneWithoutSnapshots() throws IOException {
    Path folder = restoredAt(START.plusSeconds(100)).folder();

    Files.delete(BackupFiles.in(folder).snapshots().get(0).file());

    assertNames(folder, assertRefused(NEWEST, Reason.DAMAGED, 9L).getMessage());
  }

  @Test
  void theNewestPointIsRefusedIfLaterSlotsAreLost() throws IOException {
    Files.delete(history.log(9));

    assertNames(history.log(9), assertRefused(NEWEST, Reason.DAMAGED, 8L).getMessage());
    assertEquals(history.stateAt(8), state(slot(8)));
  }

  /** Restores, and lets the new store write a snapshot and a slot. Returns that slot. */
  private long restoreAndGoOn(RestoreTarget target, Instant at) throws IOException {
    return restoreAndGoOn(target, at, "set lock taken");
  }

  private long restoreAndGoOn(RestoreTarget target, Instant at, String request) throws IOException {
    PastRestore past = restore(directory, target);
    WrittenHistory next =
        restoredFrom(past.state(), clusterId(past, OptionalLong.empty(), at(at)), at);
    next.slot();
    next.snapshot();
    return next.slot(request);
  }

  @Test
  void aRestoreOfTheFirstHistoryContinuesAboveAllThatLaterOnesHaveGivenOut() throws IOException {
    long second = restoreAndGoOn(slot(5), START.plusSeconds(100));
    assertEquals(second, state(NEWEST).applied());
    long third = restoreAndGoOn(NEWEST, START.plusSeconds(200));

    PastRestore again = restore(history.folder(), slot(4));

    long id = clusterId(again, OptionalLong.empty(), LATER);
    assertTrue(BackupRestore.nextSlot(id) > third);
    var behind = at(START.plusSeconds(150));
    assertThrows(StoreException.class, () -> clusterId(again, OptionalLong.empty(), behind));
    assertThrows(StoreException.class, () -> clusterId(again, OptionalLong.of(0xdeadbeefL), LATER));
  }

  private static void assertStaysAboveFence(PastRestore past) {
    var tooLow = new BackupRestore.Known(LATER.now(), OptionalLong.of(1), 0);
    for (BackupRestore.Known known : List.of(LATER, tooLow)) {
      long id = clusterId(past, OptionalLong.empty(), known);
      assertTrue(past.restoration().firstVersion(id) > FENCE);
    }
  }

  private static long clusterId(PastRestore past, OptionalLong given, BackupRestore.Known known) {
    return past.restoration().clusterId(given, past.addTo(known, given));
  }

  @ParameterizedTest
  @ValueSource(strings = {"synod fence #", "eval redis.call('synod','fence',ARGV[1]) 0 #"})
  void aRestoreToBeforeAFenceContinuesAboveIt(String request) throws IOException {
    long fenced = history.slot(request.replace("#", "" + FENCE));
    assertStaysAboveFence(restore(directory, slot(4)));

    Path snapshot = history.snapshot();
    WrittenHistory.damage(snapshot, 100);
    assertStaysAboveFence(restore(directory, slot(4)));

    WrittenHistory.damage(snapshot, 100); // flips the bit back
    Files.delete(history.log(fenced));
    assertStaysAboveFence(restore(directory, after(4000)));
  }

  @Test
  void aFenceInALaterHistoryCountsToo() throws IOException {
    restoreAndGoOn(slot(5), START.plusSeconds(100), "synod fence " + FENCE);

    assertStaysAboveFence(restore(history.folder(), NEWEST));
  }

  @Test
  void damageAfterAFenceGivesAWarningAndDoesNotHideIt() throws IOException {
    history.slot("synod fence " + FENCE);
    Path last = history.log(history.slot("set a 1"));
    WrittenHistory.damage(last, IN_BODY);

    assertStaysAboveFence(restore(directory, slot(4)));
    assertNames(last, notes.get(0));
  }

  /** The history of the store that a restore with this id makes of a state. */
  private static WrittenHistory restoredFrom(PastState state, long clusterId, Instant start)
      throws IOException {
    Tables tables = state.tables();
    StateRepair.startEpoch(new RestoreOffset(clusterId >>> 24), tables);
    return new WrittenHistory(state.history().path().resolveSibling(""), clusterId, start, tables);
  }
}
