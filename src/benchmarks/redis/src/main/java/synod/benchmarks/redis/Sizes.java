package synod.benchmarks.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import synod.benchmarks.Benchmark;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;

/**
 * Doubles the size of each kind of request, beside Valkey. A guard in the way shows as a step in
 * the time for one element.
 */
final class Sizes implements Benchmark {
  private static final String SCRIPT = "for i = 1, ARGV[1] + 0 do redis.call('incr', KEYS[1]) end";

  /** Each size is repeated for at least this long. */
  private static final long TURN_NANOS = 500_000_000;

  /**
   * The largest size is the last power of two within the default limits. A pipeline has no limit.
   */
  private enum Kind {
    SCRIPT("calls", 1 << 20),
    PIPELINE("commands", 1 << 18),
    TRANSACTION("commands", 1 << 16),
    VALUE("KiB", 1 << 14);

    private final String unit;
    private final int largest;

    Kind(String unit, int largest) {
      this.unit = unit;
      this.largest = largest;
    }

    void send(BlockingClient client, int size) {
      switch (this) {
        case SCRIPT -> client.send("EVAL", Sizes.SCRIPT, "1", "n", "" + size);
        case PIPELINE -> {
          for (int i = 0; i < size; i++) {
            client.send("INCR", "n");
          }
        }
        case TRANSACTION -> {
          client.send("MULTI");
          PIPELINE.send(client, size);
          client.send("EXEC");
        }
        case VALUE -> client.send("SET", "value", "v".repeat(size << 10));
      }
    }
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    Servers valkey = RedisServers.durableValkeys(workspace, Placement.LOOPBACK);
    Servers synod = new SynodStore(workspace);
    valkey.start();
    synod.start();
    new Pipelines(Shape.LIMITER, 8, 16).run(synod, synod.leader(), options.warmUp(30));
    for (String name : options.names("script", "pipeline", "transaction", "value")) {
      Kind kind =
          Stream.of(Kind.values())
              .filter(each -> each.name().equalsIgnoreCase(name))
              .findFirst()
              .orElseThrow(
                  () -> new Options.Invalid("unknown kind " + name + ": see 'run.sh help'"));
      MarkdownTable table =
          MarkdownTable.print(
              name + ", " + kind.unit,
              List.of("Valkey, µs each", "Synod, µs each", "Synod, to half the size"));
      double before = micros(synod, kind, 128, options);
      for (int size = 256; size <= kind.largest; size *= 2) {
        double each = micros(synod, kind, size, options);
        table.row("" + size, List.of(micros(valkey, kind, size, options), each, each / before));
        before = each;
      }
    }
  }

  /** The median time for one element. */
  private static double micros(Servers store, Kind kind, int size, Options options)
      throws Exception {
    List<Long> nanos = new ArrayList<>();
    try (BlockingClient client = store.open(store.leader())) {
      for (long end = System.nanoTime() + TURN_NANOS;
          nanos.size() < options.rounds(3) || System.nanoTime() < end; ) {
        long began = System.nanoTime();
        kind.send(client, size);
        client.receive();
        nanos.add(System.nanoTime() - began);
      }
    }
    nanos.sort(null);
    return nanos.get(nanos.size() / 2) / 1e3 / size;
  }
}
