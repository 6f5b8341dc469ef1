package synod.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;

/**
 * Sends signals to processes.
 *
 * <p>Windows has none, and Java can only kill a process there. For an orderly stop, the sender
 * creates a file in the run directory, which the process {@linkplain #acceptTermination polls}.
 */
public final class Signals {
  /** The exit code of a JVM after SIGTERM. */
  public static final int TERMINATED = 143;

  private static final long POLL_MS = 200;

  private Signals() {}

  /** A signal was not sent. The message is one sentence for the user. */
  public static final class NotSent extends IOException {
    private static final long serialVersionUID = 1;

    private NotSent(String message) {
      super(message);
    }
  }

  public static void pause(ProcessHandle process) throws IOException {
    require("Windows cannot pause a process: try 'cut' or 'kill' instead");
    send("STOP", process);
  }

  public static void resume(ProcessHandle process) throws IOException {
    require("Windows cannot pause a process, so there is nothing to resume");
    send("CONT", process);
  }

  public static void hangUp(ProcessHandle process) throws IOException {
    requireHangUp();
    send("HUP", process);
  }

  /** Throws if {@link #hangUp} cannot work on this system. */
  public static void requireHangUp() throws NotSent {
    require("Windows has no SIGHUP: use 'reload' without --pid");
  }

  private static void require(String refusal) throws NotSent {
    if (OperatingSystem.IS_WINDOWS) {
      throw new NotSent(refusal);
    }
  }

  private static void send(String name, ProcessHandle process) throws IOException {
    Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
    try {
      if (kill.waitFor() != 0) {
        throw new NotSent(new String(kill.getErrorStream().readAllBytes(), UTF_8).strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while sending SIG" + name);
    }
  }

  /** Asks a process to stop in order. {@code run} is its {@code SYNOD_RUN}. */
  public static void terminate(ProcessHandle process, Path run) throws IOException {
    if (!OperatingSystem.IS_WINDOWS) {
      process.destroy();
      // A paused process ends only once it goes on.
      if (ProcessTable.isPaused(process)) {
        resume(process);
      }
    } else if (process.isAlive()) {
      PrivateFiles.open(stopFile(process, run)).close();
    }
  }

  /** Makes this process run its shutdown hooks and exit after {@link #terminate}. */
  public static void acceptTermination() {
    String run = System.getenv("SYNOD_RUN");
    if (OperatingSystem.IS_WINDOWS && run != null) {
      Path file = stopFile(ProcessHandle.current(), Path.of(run));
      Thread watch = new Thread(() -> exitAfter(file), "synod-stop-file");
      watch.setDaemon(true);
      watch.start();
    }
  }

  private static void exitAfter(Path stopFile) {
    while (!stopFile.toFile().delete()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
    }
    LoggerFactory.getLogger(Signals.class).info("stops on request");
    System.exit(TERMINATED);
  }

  /** The start time keeps a forgotten file from stopping a later process with the same id. */
  private static Path stopFile(ProcessHandle process, Path run) {
    long started = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    return run.resolve("stop-" + process.pid() + "-" + started);
  }
}
