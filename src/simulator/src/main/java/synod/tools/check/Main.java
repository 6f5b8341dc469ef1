package synod.tools.check;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Checks a recorded history. Exit codes: 0 linearizable, 1 not linearizable, 2 unreadable file, 3
 * undecided.
 */
public final class Main {
  private static final int VIOLATED = 1;
  private static final int UNREADABLE = 2;
  private static final int UNDECIDED = 3;

  private Main() {}

  public static void main(String[] arguments) {
    if (arguments.length != 1) {
      System.err.println("usage: check FILE");
      System.exit(UNREADABLE);
    }
    System.exit(check(Path.of(arguments[0])));
  }

  private static int check(Path file) {
    try {
      KeyValues model = new KeyValues();
      CheckResult verdict = new Checker<>(model).check(HistoryFile.read(file, model));
      System.out.println(verdict);
      return verdict instanceof CheckResult.Linearizable
          ? 0
          : verdict instanceof CheckResult.Undecided ? UNDECIDED : VIOLATED;
    } catch (NoSuchFileException e) {
      System.err.println("synod: there is no file " + file);
      return UNREADABLE;
    } catch (IOException | HistoryFile.BadHistory e) {
      System.err.println("synod: " + e.getMessage());
      return UNREADABLE;
    }
  }
}
