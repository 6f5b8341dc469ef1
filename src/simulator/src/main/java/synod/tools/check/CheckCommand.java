package synod.tools.check;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Checks a recorded history. Exit codes: 0 linearizable, 1 not linearizable, 2 unreadable file, 3
 * undecided.
 */
public final class CheckCommand {
  private static final int VIOLATED = 1;
  private static final int UNREADABLE = 2;
  private static final int UNDECIDED = 3;

  private CheckCommand() {}

  /** Returns the exit code. */
  public static int run(Path file, PrintStream out, PrintStream err) {
    try {
      KeyValues model = new KeyValues();
      CheckResult verdict = new Checker<>(model).check(HistoryFile.read(file, model));
      out.println(verdict);
      return verdict instanceof CheckResult.Linearizable
          ? 0
          : verdict instanceof CheckResult.Undecided ? UNDECIDED : VIOLATED;
    } catch (NoSuchFileException e) {
      err.println("synod: there is no file " + file);
      return UNREADABLE;
    } catch (IOException | HistoryFile.BadHistory e) {
      err.println("synod: " + e.getMessage());
      return UNREADABLE;
    }
  }
}
