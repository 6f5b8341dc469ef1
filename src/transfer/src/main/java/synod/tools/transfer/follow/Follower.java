package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.copy.RdbSurvey;

/**
 * Keeps the store equal to a source, over one link after the other, until the user finishes, the
 * source is idle, and the comparison is settled. Each link begins at the position that the store
 * has, so nothing that was only received matters.
 */
final class Follower {
  private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(2);

  /** For so long no program may have written before the import finishes. */
  private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long REMINDER_NS = TimeUnit.SECONDS.toNanos(5);

  /** So many copies of a master in a row may be in vain, because the store never catches up. */
  private static final int MAX_COPIES = 4;

  private final Source source;
  private final Target target;
  private final ImportReport report;
  private final UnverifiedKeys unverified;
  private final ChangeApplier changes;
  private final KeyComparison comparison;

  private int copies;
  private boolean hasCaughtUp;
  private boolean isFinishing;
  private long askedAt;
  private long remindedAt;
  private long sampledAt = System.nanoTime() - SAMPLE_NS;
  private long refreshedAt = System.nanoTime();

  /**
   * How the user ends the import.
   *
   * @param isWanted tells, without waiting, whether the user wants to finish
   * @param howTo a sentence
   */
  record Finish(BooleanSupplier isWanted, String howTo) {}

  Follower(Source source, Target target, ImportReport report) {
    this.source = source;
    this.target = target;
    this.report = report;
    this.unverified = new UnverifiedKeys(target.fence());
    this.changes = new ChangeApplier(source, target, unverified, report);
    this.comparison = new KeyComparison(source, target, changes, unverified);
  }

  /** Follows, and then switches over. Fails unless the store has all that the source has. */
  void run(Finish finish, Screen screen) throws ConsoleCommand.Failed {
    while (!isDone()) {
      Interruption.check();
      boolean hasWork = takeWhatHasArrived();
      measure(finish);
      if (isClose()) {
        hasWork |= comparison.step(isFinishing && isQuiet());
        announce(finish);
      }
      report.progress(describe());
      if (!hasWork) {
        LockSupport.parkNanos(ChangeApplier.POLL_NS);
      }
    }
    announce(finish);
    new Switchover(source, target, report, screen).run(comparison, unverified, changes);
  }

  private boolean takeWhatHasArrived() throws ConsoleCommand.Failed {
    source.connect(target.reader(), target.state().positions());
    boolean hasWork = false;
    for (Upstream server : source.links()) {
      try {
        Optional<StreamPosition> start =
            server.isStreaming() ? Optional.empty() : server.link().start();
        if (start.isPresent()) {
          begin(server, start.get());
        }
        hasWork |= server.isStreaming() && changes.applySome(server);
      } catch (IOException e) {
        source.drop(server, e);
      }
    }
    return hasWork;
  }

  // ---------------------------------------------------------------- a new link

  private void begin(Upstream server, StreamPosition start)
      throws IOException, ConsoleCommand.Failed {
    StreamPosition at = start;
    if (start.isCopying()) {
      at = copy(server, start);
    } else {
      report.event("continuing at offset " + start.offset() + " of " + source.nameOf(server));
    }
    save(server, at);
    server.streamFrom(at);
    target.consent().useFor(server);
    comparison.restart();
    hasCaughtUp = false;
  }

  private StreamPosition copy(Upstream server, StreamPosition start)
      throws IOException, ConsoleCommand.Failed {
    if (++copies > MAX_COPIES * source.masters().all().size()) {
      throw new ConsoleCommand.Failed(
          MAX_COPIES
              + " full copies in a row were too old to resume from. Raise repl-backlog-size at the"
              + " source, or import when it has fewer writes");
    }
    FullCopy copy = new FullCopy(source, server, target, report);
    RdbSurvey survey = copy.survey();
    copy.checkAllowed(survey, start);
    report.event(
        server
            .from()
            .filter(from -> !from.isCopying())
            .map(from ->
                "copying again: "
                    + source.nameOf(server)
                    + " no longer has the changes after offset "
                    + from.offset()
                    + " (repl-backlog-size)")
            .orElse("copying " + source.nameOf(server)));
    unverified.doubtAll();
    save(server, start);
    return copy.load(survey, start);
  }

  /** The position replaces the one that this server had before. */
  private void save(Upstream server, StreamPosition at) throws ConsoleCommand.Failed {
    FencedStore fence = target.fence();
    List<StreamPosition> replaced =
        source.masters().isCluster() ? server.from().stream().toList() : fence.state().positions();
    replaced.forEach(position -> fence.note(position.noteName(), ""));
    at.note().forEach(fence::note);
    fence.note(ImportState.SOURCE, RawText.encode(source.name()));
    fence.saveNotes();
  }

  // ---------------------------------------------------------------- how far it is

  private void measure(Finish finish) throws ConsoleCommand.Failed {
    long now = System.nanoTime();
    if (now - refreshedAt >= REFRESH_NS) {
      refreshedAt = now;
      checkSlots();
    }
    if (now - sampledAt < SAMPLE_NS) {
      return;
    }
    sampledAt = now;
    for (Upstream server : source.links()) {
      if (server.isStreaming()) {
        server.measure();
      }
    }
    if (!isFinishing && source.isStreaming() && finish.isWanted().getAsBoolean()) {
      isFinishing = true;
      askedAt = now;
      remindedAt = now - REMINDER_NS + 2 * IDLE_NS;
      report.event("finishing once no program has written to the source for a second");
      changes.examineDeletions();
      comparison.prepareTheEnd();
    }
    if (isFinishing && changes.writtenAt() - remindedAt > REMINDER_NS) {
      remindedAt = changes.writtenAt();
      report.event("waiting: writes still arrive, such as " + changes.lastWrite());
    }
  }

  /** The changes of two masters have no order, so a key that moves between them may get lost. */
  private void checkSlots() {
    if (source.refresh()) {
      report.event("the Redis Cluster has other masters or slots: comparing all keys again");
      comparison.restart();
      unverified.doubtAll();
    }
  }

  private boolean isClose() {
    return source.isReachedAsOf(System.nanoTime() - Lag.CLOSE_NS);
  }

  private void announce(Finish finish) {
    copies = 0;
    if (!hasCaughtUp && comparison.hasPassed()) {
      hasCaughtUp = true;
      target.consent().end();
      int failed = unverified.failed().size();
      report.event(
          "caught up"
              + (failed == 0 ? "" : ", but " + KeyText.counted(failed) + " cannot be copied")
              + (isFinishing ? "" : ". " + finish.howTo()));
    }
  }

  /** Whether the programs seem to have stopped. */
  private boolean isQuiet() {
    return System.nanoTime() - changes.writtenAt() > SAMPLE_NS;
  }

  private boolean isDone() throws ConsoleCommand.Failed {
    return isIdleAndSettled() && areSlotsSteady() && changes.catchUp() && isIdleAndSettled();
  }

  private boolean areSlotsSteady() {
    boolean areSteady = source.isSteady();
    if (!areSteady && System.nanoTime() - remindedAt > REMINDER_NS) {
      remindedAt = System.nanoTime();
      report.event("waiting: the Redis Cluster moves slots");
    }
    return areSteady;
  }

  private boolean isIdleAndSettled() {
    return isFinishing
        && source.isReachedAsOf(askedAt + IDLE_NS)
        && source.isReachedAsOf(changes.writtenAt() + IDLE_NS)
        && comparison.isSettled();
  }

  private String describe() {
    if (source.links().size() < source.masters().all().size()) {
      return "no link to the source";
    }
    if (!source.isStreaming()) {
      long bytes = source.links().stream().mapToLong(server -> server.link().rdb().size()).sum();
      return "waiting for the source: " + ImportReport.bytes(bytes) + " received";
    }
    long now = System.nanoTime();
    return "following: "
        + changes.count()
        + (changes.count() == 1 ? " change, " : " changes, ")
        + source.links().stream()
            .map(server -> server.lag().describe(now))
            .distinct()
            .collect(Collectors.joining("; "))
        + comparison.progress().map(keys -> "; comparing: " + KeyText.counted(keys)).orElse("");
  }
}
