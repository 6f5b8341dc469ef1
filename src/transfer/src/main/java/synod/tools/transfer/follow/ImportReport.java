package synod.tools.transfer.follow;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import synod.tools.console.remote.Daemon;
import synod.tools.console.shell.Screen;

/**
 * The output of an import that runs for hours. A thread shows the line of progress, so that no
 * phase is silent: a terminal has one such line, which is overwritten, and a log gets one every 3
 * s.
 */
final class ImportReport implements AutoCloseable {
  private static final long TERMINAL_MS = 500;
  private static final long LOG_MS = 3000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss  ", Locale.ROOT);

  private final Screen screen;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile String progress = "connecting";

  ImportReport(Screen screen) {
    this.screen = screen;
    if (!screen.isJson()) {
      Daemon.start("import-progress", this::repeat);
    }
  }

  /** A line that stays. */
  synchronized void event(String line) {
    clear();
    screen.print(LocalTime.now(ZoneId.systemDefault()).format(TIME) + line);
  }

  /** What the import does now. */
  void progress(String line) {
    progress = line;
  }

  /** Shows nothing until the next {@link #progress}, so that the user can be asked a question. */
  synchronized void pause() {
    progress = "";
    clear();
  }

  private void repeat() {
    try {
      while (!closed.await(screen.isTerminal() ? TERMINAL_MS : LOG_MS, TimeUnit.MILLISECONDS)) {
        show();
      }
    } catch (InterruptedException e) {
      // The process ends.
    }
  }

  private synchronized void show() {
    if (closed.getCount() == 0 || progress.isEmpty()) {
      return;
    }
    if (screen.isTerminal()) {
      screen.overwrite(progress);
    } else {
      event(progress);
    }
  }

  private void clear() {
    if (screen.isTerminal()) {
      screen.overwrite("");
    }
  }

  /** Ends the progress. Events can still be printed. */
  @Override
  public synchronized void close() {
    closed.countDown();
    clear();
  }

  static String bytes(long bytes) {
    return bytes < 10 << 10
        ? bytes + " bytes"
        : bytes < 10 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
  }

  static String seconds(long ns) {
    return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
  }
}
