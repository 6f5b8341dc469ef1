package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.saturation.LockHolder;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedLoop;
import synod.tools.sim.world.SimulatedReplica;

/** {@link ImpatientClients} send costly requests, and then fewer of them. */
final class CostlyRequests {
  private static final double MIN_SHARE_IN_TIME = 0.7;
  private static final double LIGHT_LOAD = 0.5;
  private static final long MAX_UNTIL_TIMEOUT = 10 * SECOND;

  /** From the first timeout on, a replica needs so long to know that the overload lasts. */
  private static final long DETECTION = 7 * SECOND;

  private static final long MEASURED = 8 * SECOND;

  private static final long RECOVERY = 3 * SECOND;
  private static final int VALUE_BYTES = 2_000;
  private static final List<String> SCRIPT =
      List.of("EVAL", "for i = 1, 12000 do end return redis.call('incr', KEYS[1])", "1", "count");

  private final Testbed bed;
  private final int at;
  private final SplittableRandom random;

  /** The time for which one request holds up the others, in microseconds. */
  private final long cost;

  CostlyRequests(Testbed bed, int at, SplittableRandom random) {
    this.bed = bed;
    this.at = at;
    this.random = random;
    this.cost = random.nextLong(8_000, 20_000);
  }

  void scripts() {
    chargeForScripts();
    int replicas = bed.world().replicas().size();
    boolean isSpread = random.nextInt(3) == 0;
    overload(
        isSpread
            ? clients(SCRIPT, number -> bed.connect(1 + number % replicas), replicas)
            : clients(SCRIPT, number -> bed.connect(at), 1));
  }

  void reads() {
    ask("SET", "value", "v".repeat(VALUE_BYTES));
    loopOf(bed.replica(at)).setSpeed(new SimulatedLoop.Speed(0, 1_000 * cost / VALUE_BYTES));
    overload(clients(List.of("GET", "value"), number -> bed.connect(at), 1));
  }

  /** Clients time out, but the burst is too short for the replica to drop anything. */
  void burst() {
    chargeForScripts();
    ImpatientClients clients = clients(SCRIPT, number -> bed.connect(at), 1);
    clients.offer(LIGHT_LOAD * capacity(), SECOND);
    double load = random.nextDouble(1.5, 4);
    clients.offer(load * capacity(), random.nextLong(SECOND, 3 * SECOND));
    bed.pass((long) (6 * load * SECOND));
    String count = Replies.text(ask("GET", "count"));
    Invariant.check(
        Long.parseLong(count) == clients.sent(),
        "I46: %s of the %s scripts of a burst have run",
        count,
        clients.sent());
  }

  /** One round of these clients, which never time out, takes longer than the locks last. */
  void renewals() {
    chargeForScripts();
    new LockHolder(bed, at, random.nextInt(500, 2_000));
    bed.pass(SECOND);
    long end = bed.now() + 12 * SECOND;
    for (long clients = 6 * SECOND / cost; clients > 0; clients--) {
      repeatScript(bed.connect(at), end);
    }
    bed.pass(end - bed.now());
  }

  private void repeatScript(RedisConnection client, long end) {
    if (bed.now() < end) {
      client.send(SCRIPT, reply -> repeatScript(client, end));
    }
  }

  private void overload(ImpatientClients clients) {
    long began = bed.now();
    clients.offer(LIGHT_LOAD * capacity(), 2 * SECOND);
    long rose = bed.now();
    double load = List.of(0.7, 2.0, 2.0, 3.0, 4.0, 4.0).get(random.nextInt(6));
    while (!clients.haveTimedOut() && bed.now() - rose < MAX_UNTIL_TIMEOUT) {
      clients.offer(load * capacity(), SECOND / 2);
    }
    long from = bed.now() + DETECTION;
    clients.offer(load * capacity(), DETECTION + MEASURED);
    long fell = bed.now();
    clients.offer(LIGHT_LOAD * capacity(), RECOVERY + 2 * SECOND);
    long ended = bed.now();
    bed.pass(ImpatientClients.TIMEOUT);

    double share = clients.answersInTime(from, fell) / capacity() / Math.min(1, load);
    double ofAll = clients.answersInTime(rose, fell) / capacity() / Math.min(1, load);
    long before = clients.latency(began, rose);
    long after = clients.latency(fell + RECOVERY, ended);
    bed.world().log(() -> "-- load " + load + ", in time " + share + ", from its start " + ofAll);
    Invariant.check(
        share >= MIN_SHARE_IN_TIME, "I46: %s of the capacity is in time at load %s", share, load);
    Invariant.check(
        after <= 2 * before + 5 * cost, "I46: the latency was %s, and is %s", before, after);
    Invariant.check(
        load > 1 || Replies.text(ask("INFO", "all")).contains("guard_overload:0"),
        "I46: requests are dropped below the capacity");
  }

  private ImpatientClients clients(
      List<String> request, IntFunction<RedisConnection> connect, int replicas) {
    var clients = new ImpatientClients(bed.world().timeline(), connect, request, random.split());
    clients.share(replicas * List.of(0, 0, 8, 50).get(random.nextInt(4)));
    return clients;
  }

  private double capacity() {
    return (double) SECOND / cost;
  }

  /** The leader applies a slot before its followers do, so each of them takes half of the cost. */
  private void chargeForScripts() {
    bed.world()
        .addObserver(
            new Observer() {
              @Override
              public void applied(
                  SimulatedReplica replica, long slot, Batch batch, List<CommandResult> results) {
                long scripts = results.stream().filter(result -> result.work() > 0).count();
                loopOf(replica).charge(1_000 * cost / 2 * scripts);
              }
            });
  }

  private static SimulatedLoop loopOf(SimulatedReplica replica) {
    return replica.process().orElseThrow().loop();
  }

  private Reply ask(String... request) {
    List<Reply> reply = new ArrayList<>();
    bed.connect(at).send(List.of(request), reply::add);
    bed.await("a request is answered", 30 * SECOND, () -> !reply.isEmpty());
    return reply.get(0);
  }
}
