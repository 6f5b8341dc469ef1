package synod.storage.files;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The long tasks of a data directory, for the status and the log of its replica. Thread-safe. */
public final class Progress {
  /** A task is logged once in so many ms, so a short one never is. */
  static final long LOG_MS = 5_000;

  /** A peer may leave a transfer without a word. */
  public static final long SILENCE_MS = 10_000;

  private final LongSupplier clock;
  private final Consumer<String> log;
  private final List<Task> tasks = new CopyOnWriteArrayList<>();

  /** {@code clock} tells the elapsed time in ms. */
  public Progress(LongSupplier clock, Consumer<String> log) {
    this.clock = clock;
    this.log = log;
  }

  /** For a directory whose progress nobody reads. */
  public static Progress unseen() {
    return new Progress(() -> 0, line -> {});
  }

  /**
   * Begins a task, which is shown from its first step until it is closed.
   *
   * @param what such as {@code loads a snapshot}
   */
  public Task begin(String what, long bytes) {
    return begin(what, bytes, 1);
  }

  /** The same for a task that passes over its bytes several times. */
  public Task begin(String what, long bytes, int passes) {
    return new Task(what, bytes >> 20, Math.max(1, passes * bytes));
  }

  /** One line for each task that has advanced lately. */
  public List<String> lines() {
    long now = clock.getAsLong();
    tasks.stream().filter(task -> task.isSilent(now)).forEach(Task::close);
    return tasks.stream().map(Task::line).toList();
  }

  public final class Task implements AutoCloseable {
    private final String what;
    private final long mebibytes;
    private final long total;
    private long done;
    private long advancedAt = clock.getAsLong();
    private long loggedAt = advancedAt;

    private Task(String what, long mebibytes, long total) {
      this.mebibytes = mebibytes;
      this.what = what;
      this.total = total;
    }

    public synchronized void advance(long bytes) {
      reach(done + bytes);
    }

    public synchronized void reach(long bytes) {
      done = Math.min(total, bytes);
      advancedAt = clock.getAsLong();
      if (!tasks.contains(this)) {
        tasks.add(this);
      }
      if (advancedAt - loggedAt >= LOG_MS) {
        loggedAt = advancedAt;
        log.accept(line());
      }
    }

    /** Follows a pass of this job. */
    public Job of(Job job) {
      return new Job() {
        @Override
        public boolean isCancelled() {
          return job.isCancelled();
        }

        @Override
        public void passed(long bytes) {
          advance(bytes);
          job.passed(bytes);
        }
      };
    }

    private synchronized boolean isSilent(long now) {
      return now - advancedAt > SILENCE_MS;
    }

    private synchronized String line() {
      return String.format(Locale.ROOT, "%s: %d %% of %d MiB", what, 100 * done / total, mebibytes);
    }

    @Override
    public void close() {
      tasks.remove(this);
    }
  }
}
