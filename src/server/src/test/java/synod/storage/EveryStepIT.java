package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Seed;
import synod.paxos.Acceptance;
import synod.paxos.DiskStatus;
import synod.paxos.Journal;
import synod.storage.disk.Strace;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;

/**
 * Kills a {@link ShortRun}, or lets its disk fail, at a system call that syncs, renames, creates or
 * deletes a file. Everything that the run has reported must still hold, and the next run must
 * succeed. The test tries every {@code steps.each}-th call, from one on that the {@link Seed}
 * chooses; with 1 all calls.
 */
@Tag("full")
@Tag("soak")
@Tag("fresh")
class EveryStepIT {
  private static final int EACH = Integer.getInteger("steps.each", 20);

  private Path data;
  private Path other;
  private Strace strace;

  /** Checks what a directory must hold after an interrupted {@link ShortRun}. */
  static final class DirectoryState {
    private final DataDirectory data;
    private final List<String> reported;

    private DirectoryState(DataDirectory data, List<String> reported) {
      this.data = data;
      this.reported = reported;
    }

    /** Checks the directory, and that the next run succeeds. */
    static void check(Path path, ShortRun.Offer offer, List<String> reported) {
      try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
        new DirectoryState(data, reported).check();
        ShortRun.run(data, offer, any -> {});
      }
    }

    private void check() {
      Journal journal = data.journal();
      assertTrue(data.incarnation().number() > last("incarnation"));
      assertTrue(journal.promised().round() >= last("promised"));
      assertTrue(journal.truncated() >= last("truncated"));
      DiskStatus.Kind kind = journal.diskStatus().kind();
      assertEquals(DiskStatus.of(kind), journal.diskStatus());
      assertFalse(last("voting") == 1 && kind == DiskStatus.Kind.FRESH);
      for (long slot = journal.truncated() + 1; slot <= last("accepted"); slot++) {
        Optional<Acceptance> accepted = journal.accepted(slot);
        assertEquals(Optional.of(ShortRun.batch(slot)), accepted.map(Acceptance::batch));
      }
      KvStateMachine machine = data.machine();
      StateSummary summary = machine.summary();
      assertEquals(summary, machine.audit().counted());
      assertTrue(summary.applied() >= Math.max(journal.truncated(), last("installed")));
      assertEquals(List.of(), data.notes());
    }

    /** The last number that the run has reported for this key; 0 if there is none. */
    private long last(String key) {
      return reported.stream()
          .filter(line -> line.startsWith(key + " "))
          .mapToLong(line -> Long.parseLong(line.substring(key.length() + 1)))
          .reduce(0, (earlier, later) -> later);
    }
  }

  @BeforeEach
  void offer(@TempDir Path fresh) {
    String unavailable = Strace.unavailable();
    assumeTrue(unavailable.isEmpty(), "strace(1) is not available: " + unavailable);
    data = fresh.resolve("data");
    other = fresh.resolve("other");
    ShortRun.Offer.make(other);
    strace = new Strace(ShortRun.class, List.of(data.toString(), other.toString()), fresh);
  }

  @Test
  void aKillAtAnyStepLosesNothingThatWasReported() {
    List<Strace.Step> killedAt = new ArrayList<>();
    inject(
        "signal=SIGKILL",
        (step, run) -> {
          assertTrue(run.exitCode() == 0 || run.injected());
          if (run.injected()) {
            killedAt.add(step);
          }
        });
    assertFalse(killedAt.isEmpty());
  }

  @Test
  void anErrorAtAnyStepEndsTheProcessWithTheReason() {
    fails("EIO", "Input/output error");
  }

  @Test
  void aFullDiskAtAnyStepEndsTheProcessWithTheReason() {
    fails("ENOSPC", "No space left on device");
  }

  private void fails(String error, String reason) {
    List<Strace.Step> endedAt = new ArrayList<>();
    inject(
        "error=" + error,
        (step, run) -> {
          if (run.exitCode() == 1) {
            endedAt.add(step);
            assertTrue(run.output().stream().anyMatch(line -> isEnd(line, reason)));
            assertTrue(
                !isOfTheLog(step) || onlyEnds(run.outputAfter()),
                "it reported more after the error");
          } else {
            assertEquals(0, run.exitCode());
            assertTrue(
                !run.injected() || mayHaveNoEffect(error, step, run), "the error had no effect");
          }
        });
    assertFalse(endedAt.isEmpty());
  }

  /**
   * Snapshots are written in the background. One that finds no room is left out, since the log
   * still has everything. Other errors are ignored only while the directory is being closed.
   */
  private boolean mayHaveNoEffect(String error, Strace.Step step, Strace.Run run) {
    boolean isLeftOut = error.equals("ENOSPC") || run.outputAfter().isEmpty();
    return step.mayFail() || (!isOfTheLog(step) && isLeftOut);
  }

  private static boolean isEnd(String line, String reason) {
    return line.startsWith("ended ") && line.contains(reason);
  }

  /**
   * Only errors of the log must stop the votes at once: snapshots are written in the background.
   */
  private boolean isOfTheLog(Strace.Step step) {
    return step.path().startsWith(data.resolve("log"))
        || step.path().getFileName().toString().startsWith("fence");
  }

  private static boolean onlyEnds(List<String> words) {
    return words.stream().allMatch("ended"::equals);
  }

  /** Includes a step of the log: the others may all be of snapshots, whose errors end nothing. */
  private Set<Strace.Step> sample(List<Strace.Step> all) {
    Set<Strace.Step> chosen = new LinkedHashSet<>();
    chosen.add(
        all.stream().filter(step -> isOfTheLog(step) && !step.mayFail()).findFirst().orElseThrow());
    for (int i = new SplittableRandom(Seed.ofThisRun().value()).nextInt(EACH);
        i < all.size();
        i += EACH) {
      chosen.add(all.get(i));
    }
    return chosen;
  }

  /** Runs once for each chosen step, each time on a new directory. */
  private void inject(String how, BiConsumer<Strace.Step, Strace.Run> check) {
    List<Strace.Step> all = strace.steps(data);
    Directories.delete(data);
    for (Strace.Step step : sample(all)) {
      Strace.Run run = strace.runWith(how, step);
      try {
        check.accept(step, run);
        DirectoryState.check(data, ShortRun.Offer.in(other), run.output());
      } catch (RuntimeException | AssertionError e) {
        String where = how + " at " + step + " (" + Seed.ofThisRun().howToRepeat() + ")";
        throw new AssertionError(where + ": " + run + ": " + e.getMessage(), e);
      }
      Directories.delete(data);
    }
  }
}
