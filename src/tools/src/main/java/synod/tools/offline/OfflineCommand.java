package synod.tools.offline;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import synod.backup.replay.HeapAdvice;
import synod.backup.replay.Options;
import synod.backup.replay.Options.WrongUse;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.storage.BackupRestore;
import synod.store.HeapTooSmall;

/** Runs a command that writes data directories, and ends the process if it fails. */
public final class OfflineCommand {
  private static final int WRONG_USE = 2;
  private static final int UNUSABLE_DATA = 3;

  /** Does the work of the command. */
  public interface Action {
    void run(Settings settings, List<String> arguments) throws WrongUse;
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
  public static void run(String[] commandLine, Action action) {
    try {
      action.run(
          Settings.loadForTool(Path.of(commandLine[0]), System.getenv()),
          List.of(commandLine).subList(1, commandLine.length));
    } catch (BadSettings | WrongUse e) {
      end(WRONG_USE, String.valueOf(e.getMessage()));
    } catch (HeapTooSmall | OutOfMemoryError e) {
      end(UNUSABLE_DATA, HeapAdvice.of(e));
    } catch (RunningReplicas.Found e) {
      end(RunningReplicas.EXIT_CODE, String.valueOf(e.getMessage()));
    } catch (StoreException e) {
      end(UNUSABLE_DATA, String.valueOf(e.getMessage()));
    }
  }

  private static void end(int code, String why) {
    System.err.println("synod: " + why);
    System.exit(code);
  }
}
