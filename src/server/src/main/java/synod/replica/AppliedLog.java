package synod.replica;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import synod.diagnostics.LogLine;
import synod.paxos.Batch;
import synod.paxos.JournalView;
import synod.store.KvStateMachine;
import synod.store.log.CommandCodec;

/** Shows the slots that are applied here and still in the log. */
public final class AppliedLog {
  private static final int MAX_TEXT = 100;

  private final JournalView journal;
  private final KvStateMachine machine;

  public AppliedLog(JournalView journal, KvStateMachine machine) {
    this.journal = journal;
    this.machine = machine;
  }

  /** The batch of an applied slot, if the log still holds it. */
  public Optional<Batch> batch(long slot) {
    boolean inLog = slot <= machine.applied() && slot > journal.truncated();
    return inLog ? journal.applied(slot, 0).stream().findFirst() : Optional.empty();
  }

  /**
   * Describes at most {@code count} applied slots. It begins at slot {@code from}, or at the first
   * slot in the log if {@code from} has been truncated.
   */
  public List<LogLine> lines(long from, int count) {
    return LongStream.rangeClosed(Math.max(from, journal.truncated() + 1), machine.applied())
        .boxed()
        .flatMap(slot -> batch(slot).map(batch -> line(slot, batch)).stream())
        .limit(count)
        .toList();
  }

  private static LogLine line(long slot, Batch batch) {
    return new LogLine(
        slot,
        batch.timeOfDay(),
        CommandCodec.count(batch.commands()),
        CommandCodec.describe(batch.commands(), MAX_TEXT));
  }
}
