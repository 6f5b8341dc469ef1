package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Writes, moves, copies, swaps and flushes in the databases 1 to {@link Knob#DATABASES}. Its keys
 * have the names of those that the other clients use in database 0.
 *
 * <p>I27: a command changes the databases as in Redis. The client sends half of its commands in a
 * transaction that reads all keys before and afterwards, so it needs no order of the commands.
 */
public final class DatabaseClient {
  public static final List<String> KEYS = List.of("s0", "n0");

  private static final long PAUSE = 60_000;

  private final World world;
  private final ConnectionPool connections;
  private final SplittableRandom random;
  private final int databases;
  private final long end;
  private long values;

  /** {@code effect} changes the values of all keys, which stand in the order of {@link #place}. */
  private record Step(int database, String request, Effect effect) {}

  private interface Effect {
    void change(List<Reply> values);
  }

  /** {@code end} is in microseconds. */
  public DatabaseClient(ClientNetwork network, long end) {
    this.world = network.world();
    this.connections = new ConnectionPool(network);
    this.random = new SplittableRandom(world.settings().seed() + 43);
    this.databases = world.settings().number(Knob.DATABASES);
    this.end = end;
  }

  public void start() {
    world.timeline().in(1 + random.nextLong(PAUSE), this::act);
  }

  private void act() {
    List<SimulatedReplica> alive = world.alive();
    if (world.timeline().now() > end) {
      return;
    }
    if (!alive.isEmpty()) {
      send(next(), connections.to(alive.get(random.nextInt(alive.size()))));
    }
    start();
  }

  private Step next() {
    int database = 1 + random.nextInt(databases);
    int other = 1 + (database + random.nextInt(databases - 1)) % databases;
    String key = KEYS.get(random.nextInt(KEYS.size()));
    int from = place(database, key);
    int to = place(other, key);
    String value = "v" + ++values;
    return switch (random.nextInt(8)) {
      case 0 -> new Step(database, "move " + key + " " + other, all -> move(all, from, to));
      case 1 ->
          new Step(
              database,
              "copy " + key + " " + key + " db " + other + " replace",
              all -> all.set(to, all.get(all.get(from).equals(Reply.NIL) ? to : from)));
      case 2 ->
          new Step(
              database,
              "swapdb " + database + " " + other,
              all ->
                  KEYS.forEach(
                      each -> Collections.swap(all, place(database, each), place(other, each))));
      case 3 ->
          new Step(
              database,
              "flushdb",
              all -> KEYS.forEach(each -> all.set(place(database, each), Reply.NIL)));
      default ->
          new Step(
              database,
              "set " + key + " " + value + (random.nextBoolean() ? "" : " px 300"),
              all -> all.set(from, Reply.text(value)));
    };
  }

  private static int place(int database, String key) {
    return (database - 1) * KEYS.size() + KEYS.indexOf(key);
  }

  private static void move(List<Reply> values, int from, int to) {
    if (values.get(to).equals(Reply.NIL)) {
      Collections.swap(values, from, to);
    }
  }

  private void send(Step step, RedisConnection to) {
    to.send("select", "" + step.database());
    if (random.nextBoolean()) {
      to.send(arguments(step.request()), reply -> {});
      return;
    }
    List<List<String>> calls = new ArrayList<>(readAll());
    calls.add(arguments("select " + step.database()));
    calls.add(arguments(step.request()));
    calls.addAll(readAll());
    Transactions.send(to, calls, reply -> check(step, reply));
  }

  private List<List<String>> readAll() {
    List<List<String>> calls = new ArrayList<>();
    for (int database = 1; database <= databases; database++) {
      calls.add(arguments("select " + database));
      calls.add(arguments("mget " + String.join(" ", KEYS)));
    }
    return calls;
  }

  private void check(Step step, Reply ofExec) {
    if (ofExec instanceof Reply.Array replies) {
      List<Reply> read = new ArrayList<>();
      for (Reply reply : replies.items()) {
        read.addAll(reply instanceof Reply.Array some ? some.items() : List.of());
      }
      List<Reply> expected = new ArrayList<>(read.subList(0, databases * KEYS.size()));
      List<Reply> found = read.subList(expected.size(), read.size());
      step.effect().change(expected);
      Invariant.check(
          expected.equals(found), "I27: %s leaves %s, not %s", step.request(), found, expected);
    }
  }

  private static List<String> arguments(String request) {
    return List.of(request.split(" ", -1));
  }
}
