package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Transaction;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldLimits;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Sends pipelines of short commands that add much data, and transactions that no link carries. It
 * waits for no answer. When its time is over, it deletes its keys, so that the others can write.
 */
public final class GreedyClient {
  private static final int KEYS = 60;
  private static final int PIPELINE = 20;
  private static final long PAUSE = 300_000;

  private static final String FILL =
      "for i = 1, 8 do redis.call('sadd', KEYS[1], string.rep('m', 2000) .. i) end";

  private final World world;
  private final SplittableRandom random;
  private final long end;

  /** {@code end} is in microseconds. */
  public GreedyClient(World world, long end) {
    this.world = world;
    this.random = new SplittableRandom(world.settings().seed() + 42);
    this.end = end;
  }

  public void start() {
    world.timeline().in(1 + random.nextLong(PAUSE), this::act);
  }

  private void act() {
    List<SimulatedReplica> alive = world.alive();
    if (!alive.isEmpty()) {
      SimulatedReplica at = alive.get(random.nextInt(alive.size()));
      next(at).forEach(command -> send(at, command));
    }
    start();
  }

  private static void send(SimulatedReplica at, Command command) {
    if (at.isUp()) {
      at.write(command, outcome -> {});
    }
  }

  private List<Command> next(SimulatedReplica at) {
    if (world.timeline().now() > end) {
      boolean isFull = at.state().footprint() > world.settings().get(Knob.MEMORY) / 2;
      return isFull ? List.of(deleteAll()) : List.of();
    }
    return switch (random.nextInt(5)) {
      case 0 -> List.of(deleteAll());
      case 1 -> List.of(watchingMuch());
      default -> IntStream.range(0, PIPELINE).mapToObj(any -> growing()).toList();
    };
  }

  private static String key(int number) {
    return "g" + number;
  }

  private Command growing() {
    String key = key(random.nextInt(KEYS));
    return switch (random.nextInt(4)) {
      case 0 -> Command.Call.of("eval", FILL, "1", key(0));
      case 1 -> Command.Call.of("sunionstore", key, key(0));
      default -> Command.Call.of("setrange", key, "" + random.nextInt(30_000), "x");
    };
  }

  private static Command deleteAll() {
    List<String> arguments = new ArrayList<>(List.of("del"));
    IntStream.range(0, KEYS).forEach(number -> arguments.add(key(number)));
    return Command.Call.of(arguments.toArray(String[]::new));
  }

  /** From half the largest command to twice its size. */
  private Command watchingMuch() {
    int bytes = WorldLimits.COMMAND / 2 + random.nextInt(3 * WorldLimits.COMMAND / 2);
    var watched = new Transaction.Watched(Bytes.of(new byte[bytes]), 0);
    return new Transaction(List.of(watched), List.of(), CallLimits.NONE);
  }
}
