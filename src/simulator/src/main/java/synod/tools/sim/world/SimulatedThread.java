package synod.tools.sim.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A thread beside the event loop. It runs its tasks in their order, each after a delay. */
final class SimulatedThread {
  /** How often a task that needs a hung disk looks at it again, in microseconds. */
  private static final long RETRY = 20_000;

  private final Scheduler scheduler;
  private final BooleanSupplier diskHangs;
  private final LongSupplier diskQueue;
  private final Deque<Task> tasks = new ArrayDeque<>();

  private record Task(long due, boolean needsDisk, Runnable step) {}

  /** {@code diskQueue} tells how long the disk needs for the writes so far, in microseconds. */
  SimulatedThread(Scheduler scheduler, BooleanSupplier diskHangs, LongSupplier diskQueue) {
    this.diskQueue = diskQueue;
    this.scheduler = scheduler;
    this.diskHangs = diskHangs;
  }

  void add(long micros, Runnable step) {
    add(new Task(scheduler.now() + micros, false, step));
  }

  /** While the disk hangs, this task and all later ones wait. */
  void addForDisk(long micros, Runnable step) {
    add(new Task(scheduler.now() + micros, true, step));
  }

  private void add(Task task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      planNext();
    }
  }

  private void planNext() {
    Task next = tasks.element();
    long queue = next.needsDisk() ? diskQueue.getAsLong() : 0;
    scheduler.in(Math.max(1, next.due() - scheduler.now()) + queue, this::runNext);
  }

  private void runNext() {
    if (tasks.element().needsDisk() && diskHangs.getAsBoolean()) {
      scheduler.in(RETRY, this::runNext);
      return;
    }
    tasks.element().step().run();
    tasks.remove();
    if (!tasks.isEmpty()) {
      planNext();
    }
  }
}
