package synod.tools.transfer.copy;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/** Shows how far an import is: on a terminal in one line, otherwise in a line now and then. */
final class ImportProgress {
  private static final long PROGRESS_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long LINE_NS = TimeUnit.SECONDS.toNanos(3);

  private final Screen screen;
  private final long began = System.nanoTime();
  private long shown = began;

  ImportProgress(Screen screen) {
    this.screen = screen;
  }

  /** Shows the line if it is time. Fails if the user has ended the command. */
  void show(Supplier<String> line) throws ConsoleCommand.Failed {
    if (Thread.interrupted()) {
      throw new ConsoleCommand.Failed("interrupted; import again to copy the rest");
    }
    long now = System.nanoTime();
    if (now - shown > (screen.isTerminal() ? PROGRESS_NS : LINE_NS)) {
      shown = now;
      if (screen.isTerminal()) {
        screen.overwrite(line.get());
      } else if (!screen.isJson()) {
        screen.print(line.get());
      }
    }
  }

  /** Removes the line from a terminal. */
  void end() {
    if (screen.isTerminal()) {
      screen.overwrite("");
    }
  }

  String rate(long keys) {
    double seconds = Math.max(1, System.nanoTime() - began) / 1e9;
    return String.format(
        Locale.ROOT,
        "read %s in %.1f s, %.0f keys/s",
        KeyText.counted(keys),
        seconds,
        keys / seconds);
  }
}
