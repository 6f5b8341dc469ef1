package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.StoreReader;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Follows each job from its producer to its worker.
 *
 * <ol>
 *   <li>W2: each job that a producer has added reaches a worker, or is in its queue at the end. It
 *       comes again only if the log has had no report on its pop in time.
 *   <li>W4: the log has the report on a worker's job before it gives that worker the next one. Only
 *       a gateway that refuses the report can change this order.
 *   <li>W5: a timeout ends a wait only if its queues were empty at some moment of it.
 * </ol>
 */
final class JobLedger implements Observer {
  /** Begins the name of each job. Its number follows. */
  static final String JOB = "job-";

  private final World world;
  private final int database;
  private final Map<Bytes, Worker> workers = new TreeMap<>();
  private final Set<String> added = new TreeSet<>();

  /** By job, the workers whose sockets have taken it. */
  private final Map<String, List<Worker>> receivers = new TreeMap<>();

  /** The pops in the log, by session and number. */
  private final Map<String, Take> takes = new TreeMap<>();

  /** By worker, its last pop. */
  private final Map<Long, Take> lastTakes = new TreeMap<>();

  /** The workers whose last pop was reported, either way, before it could be an orphan. */
  private final Set<Long> reported = new TreeSet<>();

  /** The workers that have begun after the faults. */
  private final Set<Long> withoutFaults = new TreeSet<>();

  /** The workers whose queues have not been empty since they began to wait. */
  private final List<Worker> besideJobs = new ArrayList<>();

  private final Set<JobQueue> filled = EnumSet.noneOf(JobQueue.class);
  private long lastSlot;

  /** {@code time}: of the log. */
  private record Take(Worker worker, long number, long time) {}

  JobLedger(World world, int database) {
    this.world = world;
    this.database = database;
  }

  void added(String job) {
    added.add(job);
  }

  void began(Worker worker) {
    workers.put(Bytes.utf8(Worker.mark(worker.id())), worker);
    if (world.isCalm()) {
      withoutFaults.add(worker.id());
    }
    if (worker.queues().stream().anyMatch(filled::contains)) {
      besideJobs.add(worker);
    }
  }

  /** The wait has ended with nil, and its worker has neither left nor been unblocked. */
  void timedOut(Worker worker) {
    Invariant.check(!besideJobs.contains(worker), "W5: %s gets nil beside a job", worker);
  }

  /** The socket of the worker has taken this reply. */
  void delivered(Worker worker, Reply reply) {
    for (String job : jobsIn(reply)) {
      receivers.computeIfAbsent(job, first -> new ArrayList<>()).add(worker);
    }
  }

  private static List<String> jobsIn(Reply reply) {
    if (reply instanceof Reply.Bulk bulk) {
      return bulk.bytes().utf8().startsWith(JOB) ? List.of(bulk.bytes().utf8()) : List.of();
    }
    return Reply.itemsOf(reply).stream().flatMap(item -> jobsIn(item).stream()).toList();
  }

  // ---------------------------------------------------------------- the log

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastSlot) {
      return;
    }
    if (slot != lastSlot + 1) { // the only replica that applied a slot died at that moment
      besideJobs.clear();
    }
    lastSlot = slot;
    for (Command.Numbered command : CommandCodec.decode(batch.commands())) {
      answerTo(command, results)
          .ifPresent(reply -> ran(command, reply, at.state().reader().time()));
    }
    filled.clear();
    for (JobQueue queue : JobQueue.values()) {
      if (queue.hasJob(at.state().reader(), database)) {
        filled.add(queue);
      }
    }
    besideJobs.removeIf(worker -> worker.queues().stream().noneMatch(filled::contains));
  }

  /** Empty if the command has had no effect. */
  private static Optional<Answer> answerTo(Command.Numbered command, List<CommandResult> results) {
    return results.stream()
        .filter(result -> result.session() == command.id().session())
        .filter(result -> result.number() == command.id().number() && !result.wasDeferred())
        .map(result -> AnswerCodec.decode(result.answer()))
        .filter(answer -> !(answer instanceof Answer.SessionAnswer))
        .findFirst();
  }

  private void ran(Command.Numbered numbered, Answer answer, long time) {
    String session = numbered.id().session() + " ";
    Optional<Worker> worker = Worker.namedIn(numbered.command(), workers);
    if (worker.isPresent() && answer.equals(new Answer.Replied(Reply.NO_ARRAY))) {
      besideJobs.remove(worker.get()); // its queues were empty within the slot
    } else if (worker.isPresent() && numbered.command() instanceof Command.OfPops.Take take) {
      Take taken = new Take(worker.get(), take.number(), time);
      if (takes.putIfAbsent(session + take.number(), taken) == null) {
        taken.worker().predecessor().ifPresent(this::checkIsReported);
        lastTakes.put(taken.worker().id(), taken);
        reported.remove(taken.worker().id());
      }
    } else if (numbered.command() instanceof Command.OfPops.Report report) {
      Stream.concat(report.delivered().stream(), report.undelivered().stream())
          .map(number -> takes.get(session + number))
          .filter(take -> take != null && take.equals(lastTakes.get(take.worker().id())))
          .filter(take -> time - take.time() <= Holder.LAPSE_MS)
          .forEach(take -> reported.add(take.worker().id()));
    }
  }

  private void checkIsReported(Worker earlier) {
    Invariant.check(
        reported.contains(earlier.id()) || !withoutFaults.contains(earlier.id()),
        "W4: the next pop of %s precedes the report on its job",
        earlier);
  }

  // ---------------------------------------------------------------- the end

  /** Nothing is held in this state, and no reply is on its way. */
  void check(StoreReader state) {
    List<String> queued = new ArrayList<>();
    for (JobQueue queue : JobQueue.values()) {
      for (String job : jobsIn(queue.jobs(state, database))) {
        if (queue == JobQueue.STREAM && receivers.containsKey(job)) {
          checkIsPending(job, state);
        } else {
          queued.add(job);
        }
      }
    }
    Set<String> found = new TreeSet<>(queued);
    Invariant.check(found.size() == queued.size(), "W2: a job is queued twice: %s", queued);
    receivers.forEach((job, all) -> {
      List<Worker> known = all.stream().filter(one -> reported.contains(one.id())).toList();
      int copies = known.size() + (found.add(job) ? 0 : 1);
      Invariant.check(copies <= 1, "W2: %s has come again after %s", job, known);
    });
    added.forEach(job -> Invariant.check(found.contains(job), "W2: %s is lost", job));
  }

  private void checkIsPending(String job, StoreReader state) {
    List<String> got =
        receivers.getOrDefault(job, List.of()).stream().map(one -> Worker.mark(one.id())).toList();
    Optional<String> consumer = JobQueue.consumerOf(job.substring(JOB.length()), state, database);
    Invariant.check(
        got.equals(consumer.stream().toList()),
        "W2: %s has reached %s, and is pending for %s",
        job,
        got,
        consumer);
  }
}
