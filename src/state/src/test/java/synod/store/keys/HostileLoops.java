package synod.store.keys;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import synod.base.Bytes;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.paxos.Batch;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * Loops that could do much with few steps, each on some keys. The program measures how long a
 * script with each of them keeps a processor busy, until its limits end it: {@code
 * src/benchmarks/run.sh scripts}.
 */
final class HostileLoops {
  private static final String FILE = "/lua/hostile-loops.txt";
  private static final CallLimits LIMITS = new CallLimits(1000, 8 << 20, true);
  private static final int ELEMENTS = 2000;

  private final Tables tables;

  /** What a round of the loop costs at least, in steps; the code before the loop, and its body. */
  record Loop(int cost, String before, String body) {
    private String script(long rounds) {
      return before + " for i = 1, " + rounds + " do " + body + " end return 'done'";
    }

    @Override
    public String toString() {
      return before + " | " + body;
    }
  }

  HostileLoops() {
    StateMachineFixture store = new StateMachineFixture();
    String big = "x".repeat(1 << 20);
    List<Command> commands = new ArrayList<>();
    commands.add(call("set", "big", big));
    commands.add(call("hset", "fields", "big", big));
    for (int i = 0; i < ELEMENTS; i++) {
      commands.add(call("sadd", "set", "m" + i));
      commands.add(call("zadd", "sorted", "" + i, "m" + i));
      commands.add(call("zadd", "fractions", i + ".1", "m" + i));
    }
    store.apply(commands.toArray(Command[]::new));
    tables = store.store.tables();
  }

  private static Command call(String... arguments) {
    return new Command.Call(arguments(arguments), LIMITS);
  }

  private static List<Bytes> arguments(String... arguments) {
    return List.of(arguments).stream().map(Bytes::utf8).toList();
  }

  static List<Loop> all() throws IOException {
    try (InputStream file = HostileLoops.class.getResourceAsStream(FILE)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\\|", 3))
          .map(parts -> new Loop(Integer.parseInt(parts[0].strip()), parts[1].strip(), parts[2]))
          .toList();
    }
  }

  /** The steps that a script with so many rounds has taken, and its reply. */
  private Run run(Loop loop, long rounds) {
    Keyspace.Helpers helpers =
        new Keyspace.Helpers(new ExpiryIndex(tables), new CompiledScripts(), Database.Cursors.NONE);
    StateSummary before = StateSummary.read(tables);
    StagedSlot slot = new StagedSlot(tables, helpers, before, Batch.noOp(before.time()));
    Bytes answer = slot.dryRun(call("eval", loop.script(rounds), "0"));
    return new Run(slot.keys().work(), AnswerCodec.decode(answer));
  }

  private record Run(long steps, Answer reply) {}

  /** What a round costs, in steps. */
  long costOf(Loop loop) {
    int more = 10;
    return (run(loop, more + 1).steps() - run(loop, 1).steps()) / more;
  }

  public static void main(String[] arguments) throws IOException {
    HostileLoops loops = new HostileLoops();
    for (Loop loop : all()) {
      long cost = loops.costOf(loop);
      long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      Run run = loops.run(loop, Integer.MAX_VALUE);
      long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
      System.out.printf(
          Locale.ROOT,
          "%5d ms %8d steps a round, %8d in all: %s => %.60s%n",
          nanos / 1_000_000,
          cost,
          run.steps(),
          loop,
          run.reply());
    }
  }
}
