package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;
import synod.tools.transfer.follow.ProgramWrites.Change;
import synod.tools.transfer.follow.Translator.Effect;
import synod.tools.transfer.follow.Translator.Rest;

/**
 * Applies the changes of all masters, in as few transactions as the store takes. The keys of a
 * change that it refuses become {@link UnverifiedKeys}.
 */
final class ChangeApplier {
  static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int MAX_REASONS = 50;

  private final Source source;
  private final Target target;
  private final UnverifiedKeys unverified;
  private final ImportReport report;
  private final Set<String> reasons = new HashSet<>();
  private long count;
  private long writtenAt = System.nanoTime();
  private String lastWrite = "";
  private boolean examinesDeletions;

  ChangeApplier(Source source, Target target, UnverifiedKeys unverified, ImportReport report) {
    this.source = source;
    this.target = target;
    this.unverified = unverified;
    this.report = report;
  }

  long count() {
    return count;
  }

  /** When the last write of a program was read, in ns. */
  long writtenAt() {
    return writtenAt;
  }

  String lastWrite() {
    return lastWrite;
  }

  /** From now on a deletion counts as a write unless it is an expiry. That costs a read. */
  void examineDeletions() {
    examinesDeletions = true;
  }

  /** Applies what has arrived from a server, up to one batch. Returns false if nothing has. */
  boolean applySome(Upstream server) throws ConsoleCommand.Failed {
    Interruption.check();
    List<Change> batch = new ArrayList<>();
    try {
      for (Received command : server.stream().batch()) {
        batch.add(new Change(command, translatorOf(server).translate(command)));
        prepare(batch.getLast());
      }
    } catch (IOException e) {
      source.drop(server, e);
      return false;
    }
    if (!batch.isEmpty()) {
      noteWriteOfProgram(batch);
      write(batch);
      server.applied();
    }
    return !batch.isEmpty();
  }

  /** Applies all that the masters have done until now. Returns false if one is out of reach. */
  boolean catchUp() throws ConsoleCommand.Failed {
    for (Upstream server : source.links()) {
      OptionalLong end = source.isStreaming() ? server.measure() : OptionalLong.empty();
      while (source.isStreaming() && server.stream().position().offset() < end.orElse(0)) {
        if (!applySome(server)) {
          LockSupport.parkNanos(POLL_NS);
        }
      }
      if (end.isEmpty()) {
        return false;
      }
    }
    return source.isStreaming();
  }

  Translator translatorOf(Upstream server) {
    return new Translator(
        target.scope(),
        target.state().databases(),
        new ClockShift(server.times().clockShift()),
        source.masters().isCluster());
  }

  /** The doubts are saved with the change, or before it. */
  private void prepare(Change change) throws ConsoleCommand.Failed {
    Effect effect = change.effect();
    for (SourceKey key : effect.writes().isEmpty() ? List.<SourceKey>of() : effect.keys()) {
      target.take(target.scope().target(key.database()));
    }
    if (effect.rest() == Rest.SWAP) {
      for (String database : change.command().arguments().subList(1, 3)) {
        target.take(Integer.parseInt(database));
      }
    }
    count += effect.writes().isEmpty() ? 0 : 1;
    if (effect.rest() == Rest.ALL) {
      tell(change, "Synod cannot repeat it");
    }
    unverified.changed(change.command(), effect);
  }

  private void noteWriteOfProgram(List<Change> batch) throws ConsoleCommand.Failed {
    Optional<Received> write =
        examinesDeletions
            ? ProgramWrites.any(batch, target)
            : ProgramWrites.lastBesideDeletions(batch);
    if (write.isPresent()) {
      writtenAt = System.nanoTime();
      lastWrite = write.get().describe();
    }
  }

  /** A step is refused whole, so its halves are tried until the refused change is alone. */
  private void write(List<Change> changes) throws ConsoleCommand.Failed {
    StreamPosition after = changes.getLast().command().after();
    List<Write> writes = changes.stream().flatMap(it -> it.effect().writes().stream()).toList();
    Optional<RespReply.Failure> refused = target.fence().commit(writes, after.note());
    if (refused.isEmpty()) {
      return;
    }
    if (writes.isEmpty()) {
      throw FencedStore.refusal(refused.get());
    }
    if (changes.size() > 1) {
      write(changes.subList(0, changes.size() / 2));
      write(changes.subList(changes.size() / 2, changes.size()));
      return;
    }
    tell(changes.get(0), refused.get().display());
    unverified.refused(changes.get(0).command(), changes.get(0).effect());
    write(List.of(new Change(changes.get(0).command(), Translator.NOTHING)));
  }

  /** Once for each kind of reason. Numbers and quoted names would make a kind of each. */
  private void tell(Change change, String reason) {
    String kind = change.command().name() + reason.replaceAll("'.*'|\\d+", "");
    if (reasons.size() < MAX_REASONS && reasons.add(kind)) {
      report.event(
          "not applied, so its keys are copied again: "
              + change.command().describe()
              + ": "
              + reason);
    }
  }
}
