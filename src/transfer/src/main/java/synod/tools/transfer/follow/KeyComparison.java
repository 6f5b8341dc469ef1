package synod.tools.transfer.follow;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.copy.KeyCopier;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;

/**
 * Works off the {@link UnverifiedKeys}, a few keys at a time, while the programs still use the
 * source.
 */
final class KeyComparison {
  private static final int KEYS_AT_ONCE = 200;

  /** A large key that keeps changing must not keep both sides busy. */
  private static final int REST_PER_WORK = 4;

  private static final long MIN_REST_NS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Source source;
  private final Target target;
  private final UnverifiedKeys unverified;
  private final Repair repair;
  private Optional<Pass> pass = Optional.empty();
  private List<SourceKey> page = List.of();
  private List<String> otherLibraries = List.of();
  private boolean hasPassed;
  private boolean wantsSample;
  private long restsUntil = System.nanoTime();

  KeyComparison(Source source, Target target, ChangeApplier changes, UnverifiedKeys unverified) {
    this.source = source;
    this.target = target;
    this.unverified = unverified;
    this.repair = new Repair(source, target, changes, unverified);
    this.hasPassed = unverified.hasComparedAll();
  }

  /** A link is new, or slots have moved: the cursor of a pass means nothing any more. */
  void restart() {
    if (pass.isPresent() && !pass.get().isSample()) {
      unverified.doubtAll();
    }
    wantsSample |= pass.filter(Pass::isSample).isPresent();
    pass = Optional.empty();
    page = List.of();
    unverified.retryFailed();
  }

  /**
   * Looks once more at a sample, and at what has failed. A server does not send all changes, such
   * as a consumer that has found no work.
   */
  void prepareTheEnd() throws ConsoleCommand.Failed {
    wantsSample = unverified.hasComparedAll();
    unverified.retryFailed();
    for (int database : target.state().databases()) {
      int there = target.scope().source(database);
      target
          .in(database)
          .scan(
              KeyCopier.UNFINISHED,
              parts -> parts.forEach(name -> unverified.doubt(new SourceKey(there, name))));
    }
  }

  /** Whether all keys were compared once, though some may have stayed in doubt. */
  boolean hasPassed() {
    return hasPassed;
  }

  /** Whether more work would change nothing, as long as the source does not. */
  boolean isSettled() {
    return pass.isEmpty()
        && !unverified.hasNext()
        && !unverified.needsLibraries()
        && (!unverified.failed().isEmpty() || (!unverified.needsPass() && !wantsSample));
  }

  /** How many keys the present pass has compared. */
  Optional<Long> progress() {
    return pass.map(Pass::keys);
  }

  long copiedAgain() {
    return repair.copied();
  }

  /** A line for each library that could not be made equal. */
  List<String> otherLibraries() {
    return otherLibraries;
  }

  /**
   * Does a little of the work. Returns false if there is none, or if it has to wait.
   *
   * @param isUrgent whether the programs wait
   */
  boolean step(boolean isUrgent) throws ConsoleCommand.Failed {
    long began = System.nanoTime();
    boolean mayWork = isUrgent || unverified.areMany() || began - restsUntil >= 0;
    boolean hasPass = pass.isPresent() || unverified.needsPass() || wantsSample;
    try {
      if (unverified.needsLibraries() && mayWork) {
        otherLibraries = new LibraryCopier(source, target).makeEqual();
        unverified.comparedLibraries();
      } else if (unverified.hasNext() && mayWork && (isUrgent || !hasPass || !hasPassed)) {
        return rest(began, repair.settle(unverified.next(KEYS_AT_ONCE)));
      } else if (hasPass && !hasPassed) {
        return continuePass();
      } else if (hasPass && mayWork) {
        return rest(began, continuePass() && repair.settle(unverified.next(KEYS_AT_ONCE)));
      } else {
        return false;
      }
      return true;
    } catch (UncheckedIOException unreachable) {
      restart();
      return false;
    } finally {
      target.fence().saveNotes();
    }
  }

  private boolean rest(long began, boolean result) {
    long now = System.nanoTime();
    restsUntil = now + Math.max(MIN_REST_NS, REST_PER_WORK * (now - began));
    return result;
  }

  private boolean continuePass() throws ConsoleCommand.Failed {
    if (pass.isEmpty()) {
      pass = Optional.of(new Pass(source, target, !unverified.needsPass()));
      unverified.beginPass();
      wantsSample = false;
    }
    Pass present = pass.get();
    page = page.isEmpty() && !present.isOver() ? present.next() : page;
    if (!repair.settle(page)) {
      return false;
    }
    page = List.of();
    if (present.isOver()) {
      pass = Optional.empty();
      if (!present.isSample()) {
        unverified.endPass(present.keys());
        hasPassed = true;
      }
    }
    return true;
  }
}
