package synod.tools.sim.clients;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.table.Wait;
import synod.commands.table.WaitingCommands;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.log.Answer;
import synod.store.log.Outcome;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.State;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;
import synod.waiting.Waiters;
import synod.waiting.WaitingClient.Presence;

/**
 * A producer of jobs, and {@link Knob#WAITERS} workers that wait for them at any replica. Workers
 * leave, close their sides, fall silent and lose their rights at any moment. {@link WaitingRoom}
 * and {@link JobLedger} check what becomes of them and of the jobs.
 */
public final class Workers {
  private static final String URGENT = JobQueue.URGENT.key();
  private static final String NORMAL = JobQueue.NORMAL.key();
  private static final String SORTED = JobQueue.SORTED.key();
  private static final String STREAM = JobQueue.STREAM.key();

  private static final List<JobQueue> FILLED =
      List.of(JobQueue.SORTED, JobQueue.URGENT, JobQueue.NORMAL, JobQueue.NORMAL, JobQueue.STREAM);

  /** Longer than the time between two checks of the role, by a clock that may be slow. */
  private static final long QUIET = 2 * Waiters.CHECK_MS * 1000;

  private static final long SETTLED_WITHIN = 40_000_000;

  private final World world;
  private final Timeline timeline;
  private final SplittableRandom random;
  private final JobLedger ledger;
  private final Map<ReplicaId, WaitingRoom> rooms = new TreeMap<>();
  private final List<Worker> busy = new ArrayList<>();

  /** Whether all workers wait at one replica, so that no other replica takes a job it forgets. */
  private final boolean areTogether;

  private final int database;
  private long numbers;
  private boolean isResting;

  public Workers(World world) {
    this.world = world;
    this.timeline = world.timeline();
    this.random = new SplittableRandom(world.settings().seed() + 41);
    this.areTogether = random.nextBoolean();
    int others = world.settings().number(Knob.DATABASES);
    this.database = others == 0 ? 0 : others + 1;
    this.ledger = new JobLedger(database);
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
    busy.removeIf(worker -> !worker.room().isOpen());
    List<SimulatedReplica> alive = world.alive();
    if (!alive.isEmpty()) {
      SimulatedReplica at = alive.get(random.nextInt(alive.size()));
      int choice = random.nextInt(10);
      if (choice < 2) {
        produce(at, FILLED.get(random.nextInt(FILLED.size())));
      } else if (choice < 4 && !busy.isEmpty()) {
        disturb(busy.get(random.nextInt(busy.size())));
      } else if (busy.size() < world.settings().get(Knob.WAITERS)) {
        beginWait(areTogether ? alive.get(0) : at);
      }
    }
    timeline.in(random.nextLong(random.nextBoolean() ? 4_000 : 60_000), this::act);
  }

  /** Only an empty queue gets jobs: with a lasting backlog, no worker would wait. */
  private void produce(SimulatedReplica at, JobQueue queue) {
    if (!queue.hasJob(at.state().reader(), database)) {
      for (int jobs = List.of(1, 1, 1, 1, 3, 12).get(random.nextInt(6)); jobs > 0; jobs--) {
        addJob(at, queue);
      }
    }
  }

  private void addJob(SimulatedReplica at, JobQueue queue) {
    String job = JobLedger.JOB + ++numbers;
    if (queue == JobQueue.STREAM) {
      at.write(JobQueue.createGroup(database), outcome -> {});
    }
    at.write(
        queue.add(job, numbers, database),
        outcome -> {
          if (outcome instanceof Outcome.Done done
              && done.answer() instanceof Answer.Replied replied
              && !(replied.reply() instanceof Reply.Failure)) {
            ledger.added(job);
          }
        });
  }

  // ---------------------------------------------------------------- workers

  private void beginWait(SimulatedReplica at) {
    long id = ++numbers;
    String mark = Worker.mark(id);
    int ms = List.of(0, 0, 50, 1000).get(random.nextInt(4));
    String timeout = BigDecimal.valueOf(ms, 3).toString();
    List<String> request =
        switch (random.nextInt(7)) {
          case 0 -> List.of("bzpopmin", SORTED, mark, timeout);
          case 1 -> List.of("bzmpop", timeout, "2", SORTED, mark, "MAX", "COUNT", "2");
          case 2 -> List.of("blmpop", timeout, "3", URGENT, NORMAL, mark, "RIGHT", "COUNT", "2");
          case 3 -> List.of("blpop", URGENT, NORMAL, mark, timeout);
          case 4 ->
              List.of(
                  "xreadgroup",
                  "group",
                  JobQueue.GROUP,
                  mark,
                  "count",
                  "2",
                  "block",
                  "" + ms,
                  "streams",
                  STREAM,
                  ">");
          default -> List.of("brpop", NORMAL, mark, timeout);
        };
    List<JobQueue> queues =
        Stream.of(JobQueue.values()).filter(queue -> request.contains(queue.key())).toList();
    Worker worker = new Worker(id, roomOf(at), queues, this::answered);
    List<Bytes> arguments = bytes(request);
    Wait wait =
        RedisCommands.find(new Arguments(arguments))
            .flatMap(command -> Wait.of(command.usage(), arguments, database))
            .orElseThrow();
    busy.add(worker);
    ledger.began(worker);
    world.log(() -> worker + " sends " + request);
    if (random.nextInt(10) == 0) {
      become(worker, Presence.LEAVING);
    }
    worker.room().post(role -> admit(worker, wait, role));
  }

  /** A server checks the rights of each request before it runs. */
  private static void admit(Worker worker, Wait wait, Waiters role) {
    if (worker.isDenied()) {
      worker.answer(Worker.NO_RIGHT.error());
    } else {
      role.begin(worker, wait);
    }
  }

  private WaitingRoom roomOf(SimulatedReplica at) {
    WaitingRoom room = rooms.get(at.self());
    if (room == null || !room.isOpen()) {
      room = new WaitingRoom(at, timeline, database);
      room.start();
      rooms.put(at.self(), room);
    }
    return room;
  }

  private void disturb(Worker worker) {
    switch (random.nextInt(4)) {
      case 0 -> deleteUser(worker.room(), worker.queues().get(0));
      case 1 -> {
        become(worker, Presence.SILENT);
        timeline.in(random.nextLong(1_500_000), () -> become(worker, Presence.PRESENT));
      }
      case 2 -> {
        worker.unblock();
        worker.room().post(role -> role.unblock(worker.id(), false));
      }
      default -> become(worker, Presence.GONE);
    }
  }

  /** The role hears of a job before it hears of the user, as if both came in one turn. */
  private void deleteUser(WaitingRoom room, JobQueue queue) {
    world.log(() -> "the workers for " + queue + " at " + room.self() + " lose their right");
    busy.stream()
        .filter(worker -> worker.room() == room && worker.queues().contains(queue))
        .forEach(Worker::loseRight);
    addJob(world.replica(room.self()), queue);
    timeline.in(random.nextLong(100_000), () -> room.post(Waiters::rightsChanged));
  }

  private void become(Worker worker, Presence presence) {
    worker.become(presence);
    world.log(() -> worker + " is " + worker.presence());
  }

  /** The reply is written a little later, unless the connection has been closed by then. */
  private void answered(Worker worker) {
    Reply reply = worker.reply().orElseThrow();
    world.log(() -> worker + " is answered " + reply);
    if (WaitingCommands.isNothing(reply) && worker.hasWaitedToTheEnd()) {
      ledger.timedOut(worker);
    }
    if (random.nextInt(5) == 0) {
      become(worker, Presence.GONE);
    }
    timeline.in(
        random.nextLong(20_000),
        () ->
            worker
                .room()
                .post(
                    role -> {
                      busy.remove(worker);
                      boolean isDelivered = worker.presence() != Presence.GONE;
                      if (isDelivered) {
                        ledger.delivered(worker, reply);
                      }
                      if (!worker.queues().contains(JobQueue.STREAM)) {
                        worker.room().sent(worker, isDelivered);
                      }
                    }));
  }

  // ---------------------------------------------------------------- the end

  /** The faults have ended. Closes all connections, and counts the jobs. */
  public void check() {
    if (!world.settings().is(Knob.WAITERS)) {
      return;
    }
    timeline.run(timeline.now() + QUIET);
    busy.forEach(worker -> become(worker, Presence.GONE));
    long limit = timeline.now() + SETTLED_WITHIN;
    do {
      Invariant.check(timeline.now() < limit, "W2: jobs stay held: %s", newestState().holdings());
      timeline.run(timeline.now() + QUIET);
    } while (!rooms.values().stream().allMatch(room -> room.isQuietFor(QUIET))
        || newestState().heldPops() > 0);
    Optional<Worker> unanswered =
        busy.stream().filter(one -> one.room().isOpen() && one.reply().isEmpty()).findFirst();
    Invariant.check(unanswered.isEmpty(), "W3: the wait never ends: %s", unanswered);
    ledger.check(newestState());
  }

  private StoreReader newestState() {
    return world.alive().stream()
        .map(SimulatedReplica::state)
        .max(Comparator.comparingLong(State::applied))
        .orElseThrow()
        .reader();
  }

  private static List<Bytes> bytes(List<String> arguments) {
    return arguments.stream().map(Bytes::utf8).toList();
  }
}
