package synod.tools.sim.machine;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A thread that runs only while the thread of the simulator waits for it. It runs one task after
 * the other.
 */
final class Strand extends Thread {
  private final Semaphore resumed = new Semaphore(0);
  private final Semaphore parked = new Semaphore(0);
  private final Consumer<Throwable> onFailure;
  private Optional<Runnable> task = Optional.empty();
  private BooleanSupplier condition = () -> false;

  /** The JVM hides the flag of a thread while it waits for a semaphore. */
  private boolean hasPendingInterrupt;

  private boolean isEnding;

  /** Unwinds the stack of a thread whose process has ended. */
  static final class End extends Error {
    private static final long serialVersionUID = 1;

    End() {
      super("the process has ended", null, false, false);
    }
  }

  Strand(Consumer<Throwable> onFailure) {
    super("simulated-application");
    this.onFailure = onFailure;
    setDaemon(true);
  }

  // ---------------------------------------------------------------- for the simulator

  boolean isIdle() {
    return task.isEmpty();
  }

  /** Returns when the task has ended or waits. */
  void begin(Runnable next) {
    task = Optional.of(next);
    hasPendingInterrupt = false;
    proceed();
  }

  boolean canProceed() {
    return !isIdle() && (hasPendingInterrupt || condition.getAsBoolean());
  }

  void proceed() {
    resumed.release();
    parked.acquireUninterruptibly();
  }

  void end() {
    isEnding = true;
    proceed();
  }

  @Override
  public void interrupt() {
    if (equals(currentThread())) {
      super.interrupt();
    } else {
      hasPendingInterrupt = true;
    }
  }

  // ---------------------------------------------------------------- on this thread

  @Override
  public void run() {
    for (boolean isLast = false; !isLast; parked.release()) {
      resumed.acquireUninterruptibly();
      task.ifPresent(this::runSafely);
      task = Optional.empty();
      isLast = isEnding;
    }
  }

  private void runSafely(Runnable next) {
    try {
      next.run();
    } catch (RuntimeException | Error failure) {
      if (!isEnding) {
        onFailure.accept(failure);
      }
    }
    Thread.interrupted();
  }

  void await(BooleanSupplier until) throws InterruptedException {
    hasPendingInterrupt = Thread.interrupted();
    if (!isEnding && !hasPendingInterrupt) {
      condition = until;
      parked.release();
      resumed.acquireUninterruptibly();
    }
    if (isEnding) {
      throw new End();
    }
    if (hasPendingInterrupt) {
      hasPendingInterrupt = false;
      throw new InterruptedException();
    }
  }
}
