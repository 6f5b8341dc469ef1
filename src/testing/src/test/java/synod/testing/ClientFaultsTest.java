package synod.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.client.HeldLock;
import synod.client.SynodClient;

/** The Java client at a store that refuses requests, or cannot be reached. */
@Tag("full")
final class ClientFaultsTest extends ClientFixture {
  @Test
  void aRenewalIsRetriedAfterBusyWhileRepliesKeepComing() throws Exception {
    SynodClient client = connect();
    var lock = client.lock(LOCK, Duration.ofSeconds(10)).renewedEach(Duration.ofMillis(500));
    AtomicInteger renewals = refuse("RENEW", 1, "BUSY try again");
    HeldLock held = await(lock.acquire());

    awaitUntil(
        "the retry and another renewal, or the loss",
        () -> {
          await(client.get("key"));
          return renewals.get() >= 2 || !held.isHeld();
        });

    assertTrue(repliesWith("-BUSY") > 0);
    assertTrue(held.isHeld(), "the lock is lost");
  }

  @Test
  void aCampaignOutlastsAnOutageThatIsLongerThanTheTimeout() throws Exception {
    HeldLock first = await(other.election(LOCK, LONG_TERM).campaign("first"));
    SynodClient client = connect(Duration.ofSeconds(1));
    CompletableFuture<HeldLock> campaign = client.election(LOCK, SHORT_TERM).campaign("standby");
    awaitWaiters(1);

    store.stop(1);
    for (int timeouts = 0; timeouts < 2; timeouts++) {
      assertThrows(ExecutionException.class, () -> await(client.get("key")));
    }
    store.restart(1);
    await(first.release());

    assertTrue(await(campaign).token() > first.token());
  }

  @Test
  void aCampaignOutlastsTheRefusalsOfAFullStore() throws Exception {
    HeldLock first = await(other.election(LOCK, LONG_TERM).campaign("first"));
    CompletableFuture<HeldLock> campaign = connect().election(LOCK, SHORT_TERM).campaign("standby");
    awaitWaiters(1);

    refuse("LOCK", 3, "OOM the store is full");
    awaitUntil("three refusals", () -> repliesWith("-OOM") >= 3 || campaign.isDone());
    await(first.release());

    assertTrue(await(campaign).token() > first.token());
  }

  /** Refuses requests with this verb until so many errors are sent. Counts the later requests. */
  private AtomicInteger refuse(String verb, int times, String error) {
    Pattern request = Pattern.compile("\\*[^*]*\n" + verb + "\r[^*]*");
    String script = "return redis.error_reply('" + error + "')";
    String refusal =
        Matcher.quoteReplacement(
            "*3\r\n$7\r\nEVAL_RO\r\n$" + script.length() + "\r\n" + script + "\r\n$1\r\n0\r\n");
    try (Jedis jedis = jedis()) {
      jedis.eval("return 0"); // the first script of a JVM is slow
    }
    AtomicInteger later = new AtomicInteger();
    relay.rewriteRequests(bytes -> {
      Matcher found = request.matcher(bytes);
      if (found.find()) {
        if (repliesWith("-" + error) < times) {
          return found.replaceFirst(refusal);
        }
        later.incrementAndGet();
      }
      return bytes;
    });
    return later;
  }

  @Test
  void aClientWithOneAddressGoesOnWithAnotherMember() throws Exception {
    try (TestStore three = TestStore.start(3);
        SynodClient client = SynodClient.connect("127.0.0.1:" + three.port(2))) {
      assertEquals(1, await(client.increment("count", 1)));

      three.stop(2);

      assertEquals(2, await(client.increment("count", 1)));
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
  void aClientTriesEachAddressOfAName(@TempDir Path directory) throws Exception {
    Path hosts = directory.resolve("hosts");
    Files.writeString(hosts, "127.0.0.2 store.test\n127.0.0.1 store.test\n");
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.2", store.port(1)));

      assertRuns(OneWrite.class, "store.test:" + store.port(1), "-Djdk.net.hosts.file=" + hosts);
    }

    assertEquals("value", await(other.get("key")).orElseThrow().text());
  }

  static final class OneWrite {
    public static void main(String[] replicas) throws Exception {
      try (SynodClient client = SynodClient.connect(replicas)) {
        await(client.put("key", "value"));
      }
    }
  }

  @Test
  void anObserverLearnsOfAResignationInAGapOfItsWatch() throws Exception {
    List<Optional<String>> leaders = new CopyOnWriteArrayList<>();
    awaitBegun(connect().election(LOCK, LONG_TERM).observe(leaders::add));
    HeldLock leadership = await(other.election(LOCK, LONG_TERM).campaign("first"));
    awaitUntil("it knows the leader", () -> !leaders.isEmpty());

    relay.cut();
    await(leadership.release());
    overflowHistory();
    relay.heal();

    awaitUntil("the watch has a gap", () -> repliesWith("-TOOOLD") > 0);
    awaitUntil("it learns of the resignation", () -> leaders.size() > 1);
    assertEquals(List.of(Optional.of("first"), Optional.empty()), leaders);
  }

  /** A replica keeps 16 MiB of changes. */
  private void overflowHistory() throws Exception {
    for (int i = 0; i < 80; i++) {
      await(other.put("filler", new byte[256 << 10]));
    }
  }
}
