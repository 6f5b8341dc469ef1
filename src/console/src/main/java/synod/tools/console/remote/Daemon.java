package synod.tools.console.remote;

import java.util.function.BooleanSupplier;

/** Creates threads that do not keep the console running. */
public final class Daemon {
  private static final long PAUSE_MS = 200;

  private Daemon() {}

  public static Thread start(String name, Runnable task) {
    Thread thread = create(name, task);
    thread.start();
    return thread;
  }

  /** Work that ends when its connection fails. */
  public interface Task {
    void run() throws InterruptedException;
  }

  /** Starts a thread that runs a task again and again, with a pause after each run. */
  public static void repeat(String name, BooleanSupplier goesOn, Task task) {
    start(
        name,
        () -> {
          try {
            while (goesOn.getAsBoolean()) {
              task.run();
              Thread.sleep(PAUSE_MS);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  public static Thread create(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
