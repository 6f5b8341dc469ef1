package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * W2: each job that a producer has added reaches one worker, or is in its queue at the end, once.
 *
 * <p>A job may be lost only as docs/use/queues.md says: it was popped for a worker that did not get
 * it, and that worker's process has ended or has reported a loss.
 */
final class JobLedger implements Observer {
  /** Begins the name of each job. */
  static final String JOB = "job-";

  private final Map<Bytes, Worker> workers = new TreeMap<>();
  private final Set<String> added = new TreeSet<>();
  private final Map<String, String> places = new TreeMap<>();
  private final Map<String, List<Worker>> takers = new TreeMap<>();

  /** The worker of each pop in the log, by session and number. */
  private final Map<String, Worker> pops = new TreeMap<>();

  private long lastSlot;

  /** The only replica that applied some slot died at that moment. */
  private boolean missedSlots;

  void began(Worker worker) {
    workers.put(Bytes.utf8(Worker.mark(worker.id())), worker);
  }

  void added(String job) {
    added.add(job);
  }

  /** The jobs in this reply have come to rest, at a worker or in a queue. */
  void found(Reply reply, String place) {
    for (String job : jobsIn(reply)) {
      String before = places.put(job, place);
      Invariant.check(before == null, "W2: %s is doubled: %s and %s", job, before, place);
    }
  }

  private static List<String> jobsIn(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return array.items().stream().flatMap(item -> jobsIn(item).stream()).toList();
    }
    return reply instanceof Reply.Bulk bulk && bulk.bytes().utf8().startsWith(JOB)
        ? List.of(bulk.bytes().utf8())
        : List.of();
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastSlot || workers.isEmpty()) {
      lastSlot = Math.max(lastSlot, slot);
      return;
    }
    missedSlots |= slot != lastSlot + 1;
    lastSlot = slot;
    CommandCodec.decode(batch.commands()).forEach(this::notePop);
    for (CommandResult result : results) {
      Worker worker = pops.get(result.session() + " " + result.number());
      if (worker != null && AnswerCodec.decode(result.answer()) instanceof Answer.Replied popped) {
        jobsIn(popped.reply())
            .forEach(job -> takers.computeIfAbsent(job, first -> new ArrayList<>()).add(worker));
      }
    }
  }

  private void notePop(Command.Numbered numbered) {
    if (numbered.command() instanceof Command.Call call) {
      String id = numbered.id().session() + " " + numbered.id().number();
      call.arguments().stream()
          .filter(workers::containsKey)
          .forEach(mark -> pops.put(id, workers.get(mark)));
    }
  }

  /** Call it after the queues have been {@link #found}. */
  void checkNoneIsLost() {
    for (String job : added) {
      List<Worker> took = takers.getOrDefault(job, List.of());
      boolean isExcused =
          missedSlots || took.stream().anyMatch(worker -> worker.room().mayHaveLostJobs());
      Invariant.check(
          places.containsKey(job) || isExcused, "W2: %s is lost; it was taken for %s", job, took);
    }
  }
}
