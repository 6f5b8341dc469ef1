package synod.tools.sim.habits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Runs the habits of clients in a world without any fault.
 *
 * <p>I44: each request that has arrived whole is executed once and in order, also if its client
 * closes early, and beside slow scripts. No guard acts, and there is no election. A kill or a pause
 * closes or fails no other client.
 */
public final class OrdinaryDay implements Observer {
  /** So low that scripts reach each budget and each kind of trial at little real cost. */
  private static final int MAX_STEPS = 600_000;

  private static final String SCRIPT =
      "for i = 1, ARGV[2] + 0 do end return redis.call('append', KEYS[1], ARGV[1])";
  private static final long SECOND = 1_000_000;
  private static final int OTHER_HABITS = 3;

  /** These change users or leaders, or exceed a limit on purpose. */
  private static final List<Habit> DISTURBING =
      List.of(Habit.USERS_AND_RIGHTS, Habit.PLANS_OF_AN_OPERATOR, Habit.STALLED_NEIGHBOURS);

  private final World world;
  private final SplittableRandom random;
  private boolean isWatching;

  /** How long a millisecond of a slot's work takes. */
  private long slowMicros;

  OrdinaryDay(World world, SplittableRandom random) {
    this.world = world;
    this.random = random;
  }

  /** {@code runner} gives each step a new program. */
  void run(Consumer<Consumer<Program>> runner) {
    world.calm();
    world.timeline().run(world.timeline().now() + 3 * SECOND);
    world.addObserver(this);
    isWatching = true;
    try {
      List<Habit> habits = List.of(Habit.values());
      Stream.generate(() -> habits.get(random.nextInt(habits.size())))
          .filter(habit -> !DISTURBING.contains(habit))
          .limit(OTHER_HABITS)
          .forEach(habit -> runner.accept(habit::run));
      runner.accept(Bystanders::ofKills);
      runner.accept(Bystanders::ofPauses);
      slowDown();
      runner.accept(OrdinaryDay::countInLongScripts);
      runner.accept(this::closeEarly);
      runner.accept(this::closeBesideASlowScript);
      runner.accept(this::checkGuards);
    } catch (Program.Interrupted e) {
      Invariant.check(false, "I44: %s", String.valueOf(e.getMessage()));
    }
    isWatching = false;
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    Invariant.check(
        !(isWatching && envelope.message() instanceof Message.Prepare),
        "I44: replica %s is a candidate",
        from.self());
  }

  @Override
  public void logged(Supplier<String> line) {
    Invariant.check(
        !(isWatching && line.get().contains("is cut off")), "I44: a replica is cut off");
  }

  private void slowDown() {
    var limits = new CommandLimits(MAX_STEPS, 8 << 20, 64 << 20);
    world
        .leader()
        .orElseThrow()
        .write(
            new Command.Announce(
                new ReplicaId(9), new Command.Capacity(1 << 28, 1 << 30, 8 << 20, limits)),
            outcome -> {});
    for (SimulatedReplica replica : world.alive()) {
      SimulatedProcess process = replica.process().orElseThrow();
      process
          .service()
          .followStore(
              new KvStateMachine.ApplyListener() {
                @Override
                public void works(boolean isFirst) {
                  process.loop().work(slowMicros);
                }

                @Override
                public void skipped() {}
              });
    }
  }

  /** Each script has a trial on a frozen state, which takes the trees past generation 2^31. */
  private static void countInLongScripts(Program program) {
    BlockingClient client = program.connect();
    String increment = "return redis.call('hincrby', KEYS[1], 'n', 1)";
    for (int count = 1; count <= 4; count++) {
      String script = "for i = 1, " + (MAX_STEPS + count) + " do end " + increment;
      client.send("EVAL", script, "1", program.key("count"));
      client.expect(count);
    }
  }

  private void closeEarly(Program program) {
    Map<String, String> sent = new LinkedHashMap<>();
    for (int i = 0; i < 6; i++) {
      sendAndClose(
          program, sent, program.between(0, 1) == 0 ? 5 : 600, 1 << program.between(4, 20));
    }
    awaitAll(program, sent);
  }

  private void closeBesideASlowScript(Program program) {
    Map<String, String> sent = new LinkedHashMap<>();
    slowMicros = program.between(120_000, 200_000);
    BlockingClient slow = program.connect();
    slow.send(
        "EVAL",
        SCRIPT,
        "1",
        program.key("slow"),
        "x",
        "" + program.between(MAX_STEPS, MAX_STEPS * 3 / 2));
    for (int i = 0; i < 20; i++) {
      program.pass(SECOND / 4);
      sendAndClose(program, sent, 2, 1);
    }
    slow.expect(1);
    slowMicros = 0;
    awaitAll(program, sent);
  }

  /**
   * Appends numbers to a new key, one of them by a script with so many rounds. Records the expected
   * value.
   */
  private static void sendAndClose(
      Program program, Map<String, String> sent, int count, int rounds) {
    String key = program.key("batch" + sent.size());
    BlockingClient client = program.connectElsewhere();
    StringBuilder expected = new StringBuilder();
    client.send("HELLO", "2");
    client.send("AUTH", "default", "any");
    int script = program.between(0, count);
    for (int i = 0; i < count; i++) {
      expected.append(i).append(' ');
      if (i == script) {
        client.send("EVAL", SCRIPT, "1", key, i + " ", "" + rounds);
      } else if (program.between(0, 50) == 0) {
        client.send("MULTI");
        client.send("STRLEN", key);
        client.send("APPEND", key, i + " ");
        client.send("EXEC");
      } else {
        client.send("APPEND", key, i + " ");
      }
    }
    client.flush();
    if (program.between(0, 2) == 0) {
      client.readInBackground();
      client.wire().closeItsSide();
    } else {
      client.close();
    }
    sent.put(key, expected.toString());
  }

  private static void awaitAll(Program program, Map<String, String> sent) {
    BlockingClient reader = program.connect();
    sent.forEach((key, expected) -> {
      for (int waits = 0; !reader.call("GET", key).equals(Reply.text(expected)); waits++) {
        Invariant.check(waits < 50, "I44: %s lacks writes, or has them in another order", key);
        program.pass(SECOND / 10);
      }
    });
  }

  private void checkGuards(Program program) {
    for (SimulatedReplica replica : world.replicas()) {
      List<String> acts =
          Replies.text(program.connect(replica).call("INFO", "all"))
              .lines()
              .filter(line -> line.matches("(guard_\\w+|evicted_clients|errorstat_UNKNOWN):[^0].*"))
              .toList();
      Invariant.check(acts.isEmpty(), "I44: replica %s has %s", replica.self(), acts);
    }
  }
}
