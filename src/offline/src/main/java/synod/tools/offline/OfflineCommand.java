package synod.tools.offline;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.store.HeapTooSmall;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.replay.HeapAdvice;

/** Runs a command on data directories or backups, and gives each failure its exit code. */
public final class OfflineCommand {
  private static final int WRONG_USE = 2;
  private static final int UNUSABLE_DATA = 3;

  /** Does the work of the command. */
  public interface Action {
    void run(Settings settings, List<String> arguments) throws WrongUse;
  }

  /** Returns an exit code. */
  public interface Task {
    int run() throws BadSettings, WrongUse;
  }

  private OfflineCommand() {}

  /** Takes the highest fencing token that the operator knows. */
  public static OptionalLong above(Options options) throws WrongUse {
    try {
      return options.text("--above").stream().mapToLong(BackupRestore.Known::parseToken).findAny();
    } catch (IllegalArgumentException e) {
      throw new WrongUse(String.valueOf(e.getMessage()));
    }
  }

  /** {@code commandLine}: the configuration file, then the arguments of the user. */
  public static int run(List<String> commandLine, Action action) {
    return exitCode(
        System.err,
        () -> {
          Settings settings = Settings.loadForTool(Path.of(commandLine.get(0)), System.getenv());
          action.run(settings, commandLine.subList(1, commandLine.size()));
          return 0;
        });
  }

  public static int exitCode(PrintStream errors, Task task) {
    try {
      return task.run();
    } catch (BadSettings | WrongUse e) {
      errors.println("synod: " + e.getMessage());
      return WRONG_USE;
    } catch (HeapTooSmall | OutOfMemoryError e) {
      errors.println("synod: " + HeapAdvice.of(e));
      return UNUSABLE_DATA;
    } catch (StoreException e) {
      errors.println("synod: " + e.getMessage());
      return e instanceof RunningReplicas.Found ? RunningReplicas.EXIT_CODE : UNUSABLE_DATA;
    }
  }
}
