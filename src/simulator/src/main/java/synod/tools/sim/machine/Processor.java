package synod.tools.sim.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import synod.base.Invariant;
import synod.tools.sim.world.Timeline;

/** Runs the timers and threads of one process, one at a time. Times are in microseconds. */
final class Processor {
  /** A thread starts within this time, so threads overtake each other. */
  private static final int MAX_START_DELAY = 50;

  /** A test that waits for longer would wait for ever. */
  private static final long MAX_WAIT_OF_A_TEST = 300_000_000;

  private final Timeline timeline;
  private final SplittableRandom random;
  private final List<Strand> strands = new ArrayList<>();

  /** The steps that became due during a pause, in their order. */
  private final Deque<Runnable> due = new ArrayDeque<>();

  private long pausedUntil;
  private long asleepUntil;
  private long slept;
  private boolean isInStep;
  private boolean hasEnded;

  Processor(Timeline timeline, SplittableRandom random) {
    this.timeline = timeline;
    this.random = random;
  }

  long monotonicTime() {
    return Math.max(timeline.now(), asleepUntil) - slept;
  }

  /** The time since the last pause or sleep. */
  long awake() {
    return timeline.now() - pausedUntil;
  }

  // ---------------------------------------------------------------- steps

  void after(long micros, Runnable step) {
    long time = monotonicTime() + micros;
    timeline.in(micros, () -> run(() -> runAt(time, step)));
  }

  private void runAt(long time, Runnable step) {
    if (monotonicTime() < time) {
      after(time - monotonicTime(), step);
    } else {
      step.run();
    }
  }

  /** Runs the step now, or after the pause. */
  void run(Runnable step) {
    due.add(step);
    runDue();
  }

  private void runDue() {
    while (!hasEnded && awake() >= 0 && !due.isEmpty()) {
      isInStep = true;
      try {
        due.remove().run();
        wakeThreads();
      } finally {
        isInStep = false;
      }
    }
  }

  // ---------------------------------------------------------------- threads

  void start(Runnable task) {
    after(
        random.nextInt(MAX_START_DELAY),
        () ->
            strands.stream()
                .filter(Strand::isIdle)
                .findFirst()
                .orElseGet(this::newStrand)
                .begin(task));
  }

  private Strand newStrand() {
    Strand strand = new Strand(this::fail);
    strands.add(strand);
    strand.start();
    return strand;
  }

  private void wakeThreads() {
    for (boolean hasWoken = true; hasWoken; ) {
      hasWoken = false;
      for (Strand strand : strands) {
        if (strand.canProceed()) {
          strand.proceed();
          hasWoken = true;
        }
      }
    }
  }

  /** On the thread of a test, it lets the time of the world pass. */
  void await(BooleanSupplier condition) throws InterruptedException {
    if (Thread.currentThread() instanceof Strand strand) {
      strand.await(condition);
      return;
    }
    Invariant.check(!isInStep, "L7: the thread of a timer or of a socket blocks");
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    after(0, () -> {}); // the test may have ended the wait of another thread
    boolean ends = timeline.runUntil(condition, timeline.now() + MAX_WAIT_OF_A_TEST);
    Invariant.check(ends, "L7: a wait never ends");
  }

  /** Throws on the thread of the simulator, where neither the client nor a future catches it. */
  void fail(Throwable failure) {
    if (!hasEnded) {
      timeline.in(
          0,
          () -> {
            throw failure instanceof Error error ? error : new AssertionError(failure);
          });
    }
  }

  // ---------------------------------------------------------------- faults

  void pause(long micros) {
    pausedUntil = Math.max(pausedUntil, timeline.now() + micros);
    timeline.at(pausedUntil, this::runDue);
  }

  void sleep(long micros) {
    asleepUntil = Math.max(asleepUntil, timeline.now()) + micros;
    slept += micros;
    pause(asleepUntil - timeline.now());
  }

  void end() {
    hasEnded = true;
    strands.forEach(Strand::end);
    strands.clear();
  }

  boolean hasEnded() {
    return hasEnded;
  }
}
