package synod.benchmarks.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.benchmarks.Benchmark;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Turn;
import synod.benchmarks.Workspace;

/** The waits of other clients beside scripts that do not end, and the speed of short scripts. */
final class EndlessScripts implements Benchmark {
  /** The cursor is a string, so it never equals the number 0. */
  private static final String ENDLESS =
      "local c = 0 repeat c = redis.call('SCAN', c, 'COUNT', 100)[1] until c == 0";

  private static final String RENEW = "return redis.call('PEXPIRE', KEYS[1], 5000)";
  private static final int RENEW_MS = 100;
  private static final int KILL_MS = 3000;
  private static final int CROWD = 20;

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    SynodStore synod = new SynodStore(workspace);
    synod.start();
    for (String part : options.names("waits", "short")) {
      switch (part) {
        case "waits" -> waits(synod, options);
        case "short" -> shortScripts(synod, options);
        default -> throw new Options.Invalid("unknown part " + part + ": see 'run.sh help'");
      }
    }
  }

  private static void waits(SynodStore synod, Options options) throws Exception {
    MarkdownTable table =
        MarkdownTable.print(
            "connections",
            List.of("scripts killed", "longest SET, ms", "longest renewal, ms", "lock of 5 s"));
    int leader = synod.leader();
    // Replicas that have just started on shared cores stall without any script.
    new Pipelines(Shape.LIMITER, 1, 1).run(synod, leader, options.warmUp(30));
    Duration length = options.turn(60);
    for (int connections : List.of(1, CROWD)) {
      Run run = new Run(synod, leader, connections, System.nanoTime() + length.toNanos());
      WaitProbe probe = WaitProbe.beside(synod, leader, run);
      table.row(
          String.valueOf(connections),
          List.of(
              run.killed, probe.longestMs(), run.longestNanos / 1e6, run.isHeld ? "held" : "lost"));
    }
  }

  /** Clients send endless scripts, an operator kills them, and a holder renews its lock. */
  private static final class Run implements Callable<Integer> {
    private final Servers synod;
    private final int server;
    private final int connections;
    private final long end;
    private int killed;
    private long longestNanos;
    private boolean isHeld = true;

    Run(Servers synod, int server, int connections, long end) {
      this.synod = synod;
      this.server = server;
      this.connections = connections;
      this.end = end;
    }

    @Override
    public Integer call() throws Exception {
      ExecutorService threads = Executors.newCachedThreadPool();
      try (BlockingClient holder = synod.open(server)) {
        holder.call("SET", "lock", "holder", "PX", "5000");
        List<Future<Integer>> senders =
            IntStream.range(0, connections).mapToObj(number -> threads.submit(this::send)).toList();
        for (int renewals = 1; !senders.stream().allMatch(Future::isDone); renewals++) {
          Thread.sleep(RENEW_MS);
          long began = System.nanoTime();
          isHeld &= holder.call("EVAL", RENEW, "1", "lock").equals("1");
          longestNanos = Math.max(longestNanos, System.nanoTime() - began);
          if (renewals % (KILL_MS / RENEW_MS) == 0) {
            attempt(holder, "SCRIPT", "KILL");
          }
        }
        for (Future<Integer> sender : senders) {
          killed += sender.get();
        }
        return killed;
      } finally {
        threads.shutdownNow();
      }
    }

    /** Returns how many of its scripts were killed. */
    private int send() throws Exception {
      int count = 0;
      try (BlockingClient client = synod.open(server)) {
        for (boolean writes = true; System.nanoTime() < end; writes = !writes) {
          count +=
              attempt(client, writes ? "EVAL" : "EVAL_RO", ENDLESS, "0").contains("killed") ? 1 : 0;
        }
      }
      return count;
    }
  }

  /** Returns the reply or the error. */
  private static String attempt(BlockingClient client, String... command) {
    try {
      return client.call(command);
    } catch (JedisDataException error) {
      return error.toString();
    }
  }

  private static void shortScripts(SynodStore synod, Options options) throws Exception {
    MarkdownTable table = MarkdownTable.print("load", List.of("a second", "CPU of each, µs"));
    int leader = synod.leader();
    Pipelines deep = new Pipelines(Shape.LIMITER, 8, 16);
    deep.run(synod, leader, options.warmUp(60));
    for (int round = 0; round < options.rounds(2); round++) {
      for (Pipelines load : List.of(deep, new Pipelines(Shape.LIMITER, 1, 1))) {
        Turn turn = load.run(synod, leader, options.turn(10));
        table.row(load.title(), List.of(turn.rate(), turn.cpuMicros()));
      }
    }
  }
}
