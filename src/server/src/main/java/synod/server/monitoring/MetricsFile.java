package synod.server.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.system.FilePermissions;
import synod.transport.EventLoop;
import synod.transport.WorkerThread;

/**
 * Writes the metrics of a replica to a file, for the textfile collector of Prometheus' node
 * exporter, which reads all files {@code *.prom} in its directory.
 *
 * <ol>
 *   <li>A reader sees a whole file or none: each text is written beside it, and then renamed.
 *   <li>A replica that stops gracefully removes its file. The file of one that was killed has an
 *       old {@code synod_alive_timestamp_seconds}.
 *   <li>The event loop makes the text, so the file grows old while the loop hangs.
 *   <li>No other thread waits for the disk with the file. A failure is logged once, and the replica
 *       keeps serving.
 * </ol>
 */
public final class MetricsFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsFile.class);
  private static final int PERIOD_SECONDS = 5;
  private static final int MAX_FAREWELL_MS = 500;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(WorkerThread.daemons("metrics"));
  private final Path file;
  private final Path draft;
  private final Metrics metrics;
  private final EventLoop loop;

  /** Whether the log says that the file cannot be written. Only the thread uses it. */
  private boolean isFailing;

  /**
   * @param directory exists already: one that is not mounted must not be mistaken for an empty one
   */
  @SuppressWarnings("FutureReturnValueIgnored") // the task catches everything
  public MetricsFile(Path directory, Metrics metrics, EventLoop loop) {
    this.file = directory.resolve(metrics.name() + ".prom");
    this.draft = directory.resolve(metrics.name() + ".prom.tmp");
    this.metrics = metrics;
    this.loop = loop;
    thread.scheduleWithFixedDelay(this::write, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
  }

  private void write() {
    try {
      Files.writeString(draft, loop.call(metrics::read));
      makeReadable();
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      if (isFailing) {
        LOG.info("writes its metrics to {} again", file);
      }
      isFailing = false;
    } catch (IOException | RuntimeException e) {
      if (!isFailing) {
        LOG.warn("cannot write its metrics (metrics.directory), and will retry: {}", e.toString());
      }
      isFailing = true;
    }
  }

  /** The node exporter runs as another user, and a service may have a strict umask. */
  private void makeReadable() {
    try {
      FilePermissions.set(draft, "rw-r--r--");
    } catch (IOException fixedModes) {
      // Such a volume decides by itself which users may read.
      LOG.debug("cannot set the mode of its metrics: {}", fixedModes.toString());
    }
  }

  private void delete() {
    try {
      Files.deleteIfExists(draft);
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete its metrics: {}", e.toString());
    }
  }

  /** Removes the file, unless its disk hangs. */
  @Override
  public void close() {
    if (thread.isShutdown()) {
      return;
    }
    try {
      thread.submit(this::delete).get(MAX_FAREWELL_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.warn("leaves the file with its metrics behind: {}", file);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.shutdownNow();
  }
}
