package synod.tools.sim.clients;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.commands.table.WaitingCommands;
import synod.store.StoreReader;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.State;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;
import synod.waiting.Waiters;

/**
 * A producer of jobs, and {@link Knob#WAITERS} workers that wait for them at any replica. Workers
 * leave, close their sides, fall silent, die and lose their rights at any moment. {@link JobLedger}
 * checks what becomes of the jobs.
 *
 * <p>W1: when the faults have ended, no job stays in a queue for which a worker waits, and each
 * wait with a timeout ends.
 */
public final class Workers {
  private static final String URGENT = JobQueue.URGENT.key();
  private static final String NORMAL = JobQueue.NORMAL.key();
  private static final String SORTED = JobQueue.SORTED.key();
  private static final String STREAM = JobQueue.STREAM.key();

  private static final List<JobQueue> FILLED =
      List.of(JobQueue.SORTED, JobQueue.URGENT, JobQueue.NORMAL, JobQueue.NORMAL, JobQueue.STREAM);

  private static final long SERVED_WITHIN = 5_000_000;
  private static final long SETTLED_WITHIN = 40_000_000;

  /** A dead machine misses the first probes, so it gets no job just before it is back. */
  private static final long DOWNTIME = 4_000_000;

  /** So long the workers go on after the faults. */
  private static final long AFTER_FAULTS = 1_500_000;

  /** The user whose right to the queues comes and goes. */
  private static final String USER = "hired";

  private final ClientNetwork network;
  private final World world;
  private final Timeline timeline;
  private final SplittableRandom random;
  private final JobLedger ledger;
  private final ConnectionPool producer;
  private final List<Worker> busy = new ArrayList<>();

  /** The ids of connections, as {@code CLIENT ID} tells them. */
  private final Map<RedisConnection, String> ids = new LinkedHashMap<>();

  /** Whether all workers wait at one replica, so that no other replica takes a job it forgets. */
  private final boolean areTogether;

  private final int database;
  private long numbers;
  private boolean isResting;
  private boolean hasUser;

  public Workers(ClientNetwork network) {
    this.network = network;
    this.world = network.world();
    this.timeline = world.timeline();
    this.random = new SplittableRandom(world.settings().seed() + 41);
    this.areTogether = random.nextBoolean();
    int others = world.settings().number(Knob.DATABASES);
    this.database = others == 0 ? 0 : others + 1;
    this.ledger = new JobLedger(world, database);
    this.producer = new ConnectionPool(network);
  }

  public void start() {
    if (world.settings().is(Knob.WAITERS)) {
      world.addObserver(ledger);
      act();
    }
  }

  /** No more jobs are added, and no more waits begin. */
  public void rest() {
    isResting = true;
  }

  private void act() {
    if (isResting) {
      return;
    }
    world.anyAlive(random).ifPresent(this::act);
    timeline.in(random.nextLong(random.nextBoolean() ? 4_000 : 60_000), this::act);
  }

  private void act(SimulatedReplica at) {
    int choice = random.nextInt(10);
    if (choice < 2) {
      produce(at, FILLED.get(random.nextInt(FILLED.size())));
    } else if (choice < 4 && !busy.isEmpty()) {
      disturb(busy.get(random.nextInt(busy.size())));
    } else if (busy.size() < world.settings().get(Knob.WAITERS)) {
      beginWait(connect(areTogether ? world.alive().get(0) : at), Optional.empty());
    }
  }

  /** Only an empty queue gets jobs: with a lasting backlog, no worker would wait. */
  private void produce(SimulatedReplica at, JobQueue queue) {
    if (!queue.hasJob(at.state().reader(), database)) {
      for (int jobs = List.of(1, 1, 1, 1, 3, 12).get(random.nextInt(6)); jobs > 0; jobs--) {
        addJob(producer.to(at), queue);
      }
    }
  }

  private void addJob(RedisConnection to, JobQueue queue) {
    String job = JobLedger.JOB + ++numbers;
    to.send("select", "" + database);
    if (queue == JobQueue.STREAM) {
      to.send(JobQueue.createGroup(), reply -> {});
    }
    to.send(
        queue.add(job, numbers),
        reply -> {
          if (!Replies.isError(reply)) {
            ledger.added(job);
          }
        });
  }

  // ---------------------------------------------------------------- workers

  /** Only the worker itself breaks its connection: see {@link Worker#leave}. */
  private RedisConnection connect(SimulatedReplica at) {
    RedisConnection connection = network.connect(at, network.drawLine().unbreakable());
    if (hasUser && random.nextBoolean()) {
      connection.send("AUTH", USER, "any");
    }
    connection.send("SELECT", "" + database);
    connection.send(List.of("CLIENT", "ID"), id -> ids.put(connection, Replies.text(id)));
    return connection;
  }

  private void beginWait(RedisConnection connection, Optional<Worker> predecessor) {
    long id = ++numbers;
    int ms = List.of(0, 0, 50, 1000).get(random.nextInt(4));
    List<String> request = drawWait(Worker.mark(id), ms);
    List<JobQueue> queues =
        Stream.of(JobQueue.values()).filter(queue -> request.contains(queue.key())).toList();
    Worker worker = new Worker(id, connection, queues, ms > 0);
    predecessor.ifPresent(worker::follow);
    busy.add(worker);
    ledger.began(worker);
    world.log(() -> worker + " sends " + request);
    connection.send(request, reply -> answered(worker, reply));
    if (random.nextInt(10) == 0) {
      worker.closeItsSide();
    } else if (random.nextInt(10) == 0) {
      timeline.in(random.nextLong(3_000), worker::leave);
    }
  }

  private List<String> drawWait(String mark, int ms) {
    String timeout = BigDecimal.valueOf(ms, 3).toString();
    String request =
        switch (random.nextInt(7)) {
          case 0 -> String.join(" ", "bzpopmin", SORTED, mark, timeout);
          case 1 -> String.join(" ", "bzmpop", timeout, "2", SORTED, mark, "MAX COUNT 2");
          case 2 -> String.join(" ", "blmpop", timeout, "3", URGENT, NORMAL, mark, "RIGHT COUNT 2");
          case 3 -> String.join(" ", "blpop", URGENT, NORMAL, mark, timeout);
          case 4 ->
              String.join(
                  " ",
                  "xreadgroup group",
                  JobQueue.GROUP,
                  mark,
                  "count 2 block " + ms,
                  "streams",
                  STREAM,
                  ">");
          default -> String.join(" ", "brpop", NORMAL, mark, timeout);
        };
    return List.of(request.split(" ", -1));
  }

  private void disturb(Worker worker) {
    RedisConnection connection = worker.connection();
    switch (random.nextInt(5)) {
      case 0 -> changeUser(connection.replica(), worker.queues().get(0));
      case 1 -> {
        world.log(() -> worker + " is silent");
        connection.wire().setSilent(true);
        timeline.in(random.nextLong(1_500_000), () -> connection.wire().setSilent(false));
      }
      case 2 -> unblock(worker);
      case 3 -> die(worker);
      default -> {
        world.log(() -> worker + " leaves");
        worker.leave();
      }
    }
  }

  /** A stream keeps the job of a dead consumer pending, so only the other workers die. */
  private void die(Worker worker) {
    if (!worker.queues().contains(JobQueue.STREAM) && !worker.connection().wire().hasUnread()) {
      world.log(() -> "the machine of " + worker + " dies");
      busy.remove(worker);
      worker.connection().wire().die(DOWNTIME);
      timeline.in(DOWNTIME + 1_000_000, worker.connection()::close);
    }
  }

  /** The command may arrive late, so it can meet any later wait of the connection, too. */
  private void unblock(Worker worker) {
    String id = ids.get(worker.connection());
    SimulatedReplica at = worker.connection().replica();
    if (id != null && worker.connection().wire().holdsASocket()) {
      worker.unblock();
      producer.to(at).send("CLIENT", "UNBLOCK", id);
    }
  }

  /** A job comes, and in the same slot some workers lose their right to it. */
  private void changeUser(SimulatedReplica at, JobQueue queue) {
    if (!at.isUp()) {
      return;
    }
    RedisConnection to = producer.to(at);
    if (hasUser) {
      addJob(to, queue);
      to.send("ACL", "SETUSER", USER, "resetkeys");
    }
    to.send(
        List.of("ACL", "SETUSER", USER, "on", "nopass", "+@all", "~*"),
        reply -> hasUser |= reply.equals(Reply.OK));
  }

  private void answered(Worker worker, Reply reply) {
    world.log(() -> worker + " is answered " + Replies.show(reply));
    busy.remove(worker);
    boolean isNothing = WaitingCommands.isNothing(reply);
    if (isNothing && worker.hasWaitedToTheEnd()) {
      ledger.timedOut(worker);
    }
    ledger.delivered(worker, reply);
    boolean hasPopped = reply instanceof Reply.Array && !worker.queues().contains(JobQueue.STREAM);
    if (hasPopped && !isResting && worker.hasWaitedToTheEnd() && random.nextBoolean()) {
      timeline.in(1, () -> beginWait(worker.connection(), Optional.of(worker)));
    } else {
      timeline.in(1, worker.connection()::close);
    }
  }

  // ---------------------------------------------------------------- the end

  /** The faults have ended. Lets the workers go on for a while, and then counts the jobs. */
  public void check() {
    if (!world.settings().is(Knob.WAITERS)) {
      return;
    }
    isResting = false;
    act();
    timeline.run(timeline.now() + AFTER_FAULTS);
    rest();
    boolean areServed = timeline.poll(SERVED_WITHIN, () -> neglected().isEmpty());
    Invariant.check(areServed, "W1: these wait on: %s", neglected());
    List.copyOf(busy).forEach(Worker::leave);
    long[] heldAt = {timeline.now()};
    boolean isSettled =
        timeline.poll(
            SETTLED_WITHIN,
            () -> {
              heldAt[0] = newestState().heldPops() > 0 ? timeline.now() : heldAt[0];
              return timeline.now() - heldAt[0] > Waiters.CHECK_MS * 1_000;
            });
    Invariant.check(isSettled, "W2: jobs stay held: %s", newestState().holdings());
    ledger.check(newestState());
  }

  private List<Worker> neglected() {
    return busy.stream()
        .filter(worker ->
            worker.hasTimeout()
                || worker.isLeaving()
                || worker.queues().stream()
                    .anyMatch(queue -> queue.hasJob(newestState(), database)))
        .toList();
  }

  private StoreReader newestState() {
    return world.alive().stream()
        .map(SimulatedReplica::state)
        .max(Comparator.comparingLong(State::applied))
        .orElseThrow()
        .reader();
  }
}
