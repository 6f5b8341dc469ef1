package synod.tools.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.client.Access;
import synod.fixtures.RespServer;

/** Runs against servers with the replies of a test. */
@Timeout(60)
@Tag("full")
final class LoadRunTest {
  private static final int ENOUGH = 200;

  private final AtomicInteger answered = new AtomicInteger();
  private final CountDownLatch enough = new CountDownLatch(ENOUGH);

  /** Returns always the same reply, and counts the requests. */
  private Function<List<String>, String> replying(String answer) {
    return arguments -> {
      answered.incrementAndGet();
      enough.countDown();
      return answer;
    };
  }

  private static LoadRun start(LoadPlan.Kind kind, int clients, InetSocketAddress... servers) {
    return LoadRun.start(
        new LoadPlan(kind, clients, 600, 10), List.of(servers), Access.OPEN, progress -> {});
  }

  /** Stops a run after some requests. */
  private Result resultOf(LoadRun run) throws InterruptedException {
    enough.await();
    return run.stop();
  }

  @Test
  void countsEveryReplyOnce() throws Exception {
    try (RespServer server = new RespServer(replying("+OK\r\n"))) {
      Result result = resultOf(start(LoadPlan.Kind.PUT, 4, server.address()));

      assertEquals(answered.get(), result.total().counts().done());
      assertEquals(0, result.total().counts().errors());
      assertTrue(result.total().latency().max() > 0);
    }
  }

  @Test
  void countsRefusedAndUnknownSeparately() throws Exception {
    AtomicInteger turn = new AtomicInteger();
    Function<List<String>, String> inTurn =
        arguments ->
            switch (turn.getAndIncrement() % 3) {
              case 0 -> replying("+OK\r\n").apply(arguments);
              case 1 -> replying("-BUSY full\r\n").apply(arguments);
              default -> replying("-UNKNOWN session=1 number=2 late\r\n").apply(arguments);
            };
    try (RespServer server = new RespServer(inTurn)) {
      Result result = resultOf(start(LoadPlan.Kind.PUT, 1, server.address()));

      Interval.Counts counts = result.total().counts();
      assertEquals(new Interval.Counts(third(2), third(1), third(0)), counts);
      assertEquals("BUSY full", result.firstRefusal());
      assertEquals("UNKNOWN session=1 number=2 late", result.firstUnknown());
    }
  }

  /** The number of every third reply, beginning with the first for 2, the second for 1. */
  private long third(int more) {
    return ((long) answered.get() + more) / 3L;
  }

  @Test
  void aClientContinuesAtTheNextReplica() throws Exception {
    CountDownLatch some = new CountDownLatch(10);
    CountDownLatch dead = new CountDownLatch(1);
    Function<List<String>, String> dying =
        arguments -> {
          some.countDown();
          return "+OK\r\n";
        };
    Function<List<String>, String> living =
        arguments -> dead.getCount() == 0 ? replying("+OK\r\n").apply(arguments) : "+OK\r\n";
    try (RespServer first = new RespServer(dying);
        RespServer second = new RespServer(living)) {
      LoadRun run = start(LoadPlan.Kind.PUT, 4, first.address(), second.address());
      some.await();
      first.die();
      dead.countDown();

      Result result = resultOf(run);

      assertTrue(result.total().counts().unknown() <= 2, result::toString);
      assertEquals(0, result.total().counts().refused());
      assertTrue(result.total().counts().done() >= ENOUGH);
    }
  }

  @Test
  void aLostConnectionLeavesTheOutcomeUnknown() throws Exception {
    try (RespServer server = new RespServer(replying(""))) {
      Result result = resultOf(start(LoadPlan.Kind.PUT, 4, server.address()));

      assertEquals(0, result.total().counts().done());
      assertTrue(result.total().counts().unknown() >= ENOUGH);
      assertTrue(result.firstUnknown().startsWith("the connection broke"), result.firstUnknown());
      assertTrue(result.total().isOutage());
    }
  }

  @Test
  void endsInTimeWithoutAReply() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Function<List<String>, String> silent =
        arguments -> {
          await(never);
          return "";
        };
    try (RespServer server = new RespServer(silent)) {
      LoadPlan plan = new LoadPlan(LoadPlan.Kind.PUT, 3, 1, 10);
      long began = System.nanoTime();
      LoadRun run = LoadRun.start(plan, List.of(server.address()), Access.OPEN, progress -> {});
      run.done().await();
      Result result = run.stop();

      long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
      assertTrue(tookMs >= 1000 && tookMs < 10_000, tookMs + " ms");
      assertEquals(new Interval.Counts(0, 0, 3), result.total().counts());
      assertEquals("no answer in time", result.firstUnknown());
      assertEquals(
          result.total().toNs() - result.total().fromNs(), result.longestOutage().lengthNs());
    } finally {
      never.countDown();
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void sendsTheRequestsOfThePlan() throws Exception {
    for (LoadPlan.Kind kind : LoadPlan.Kind.values()) {
      Set<String> verbs = ConcurrentHashMap.newKeySet();
      Set<String> keys = ConcurrentHashMap.newKeySet();
      CountDownLatch many = new CountDownLatch(ENOUGH);
      Function<List<String>, String> answers =
          arguments -> {
            verbs.add(arguments.get(0));
            keys.add(arguments.get(1));
            many.countDown();
            return arguments.get(0).equals("GET") ? "$10\r\n0123456789\r\n" : "+OK\r\n";
          };
      try (RespServer server = new RespServer(answers)) {
        LoadRun run = start(kind, 2, server.address());
        many.await();
        run.stop();
      }

      Set<String> expected =
          switch (kind) {
            case PUT -> Set.of("SET");
            case GET -> Set.of("GET");
            case MIX -> Set.of("SET", "GET");
          };
      assertEquals(expected, verbs);
      assertTrue(keys.size() > ENOUGH / 2, keys::toString);
      assertTrue(
          keys.stream().allMatch(key -> key.startsWith(LoadPlan.KEY_PREFIX)), keys::toString);
    }
  }

  @Test
  void sendsLargeValuesCompletely() throws Exception {
    Set<Integer> lengths = ConcurrentHashMap.newKeySet();
    Function<List<String>, String> answers =
        arguments -> {
          lengths.add(arguments.get(2).length());
          answered.incrementAndGet();
          return "+OK\r\n";
        };
    try (RespServer server = new RespServer(answers)) {
      LoadPlan plan = new LoadPlan(LoadPlan.Kind.PUT, 2, 1, LoadPlan.MAX_VALUE_BYTES);
      LoadRun run = LoadRun.start(plan, List.of(server.address()), Access.OPEN, progress -> {});
      run.done().await();

      assertEquals(answered.get(), run.stop().total().counts().done());
      assertEquals(Set.of(LoadPlan.MAX_VALUE_BYTES), lengths);
    }
  }

  @Test
  void endsIfNoReplicaCanBeReached() throws IOException, InterruptedException {
    InetSocketAddress closedPort;
    try (RespServer server = new RespServer(replying("+OK\r\n"))) {
      closedPort = server.address();
    }
    LoadPlan plan = new LoadPlan(LoadPlan.Kind.PUT, 3, 1, 10);
    LoadRun run = LoadRun.start(plan, List.of(closedPort), Access.OPEN, progress -> {});
    run.done().await();

    assertEquals(new Interval.Counts(0, 0, 0), run.stop().total().counts());
  }
}
