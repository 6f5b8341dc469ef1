package synod.tools.transfer;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import synod.base.DatabaseKey;
import synod.base.StoreException;
import synod.client.Endpoint;
import synod.store.HeapTooSmall;
import synod.tools.console.keys.KeySelection;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.Times;
import synod.tools.offline.backups.DeletedKeys;
import synod.tools.offline.replay.Catalog;
import synod.tools.offline.replay.HeapAdvice;
import synod.tools.offline.replay.PastState;
import synod.tools.offline.replay.RestoreTarget;
import synod.tools.transfer.copy.BackupKeys;
import synod.tools.transfer.copy.ExportCommand;
import synod.tools.transfer.copy.MissingOnly;

/**
 * {@code export FILE BACKUP [OPTION...]} in a JVM of its own, which has the memory for all keys.
 * The backup is a file, or a backup directory. Exit codes: 0, 1 if the file was not written, and 2
 * for a wrong command line.
 */
public final class BackupExport {
  private static final int NOT_WRITTEN = 1;
  private static final int WRONG_USE = 2;
  private static final String USAGE = HelpTable.synopsis("export");

  private BackupExport() {}

  /** Returns the exit code. */
  public static int run(List<String> arguments, PrintStream out, PrintStream errors) {
    try {
      export(
          HelpTable.options("export", arguments), new Screen(out, 0, Screen.Style.PLAIN), errors);
      return 0;
    } catch (WrongUse e) {
      errors.println("error: " + Endpoint.hidePasswords(String.valueOf(e.getMessage())));
      return WRONG_USE;
    } catch (HeapTooSmall | OutOfMemoryError e) {
      errors.println("error: " + HeapAdvice.of(e));
      return NOT_WRITTEN;
    } catch (ConsoleCommand.Failed | StoreException e) {
      errors.println("error: " + e.getMessage());
      return NOT_WRITTEN;
    }
  }

  private static void export(Options options, Screen screen, PrintStream errors)
      throws WrongUse, ConsoleCommand.Failed {
    KeySelection keys = KeySelection.of(options);
    RestoreTarget target = RestoreTarget.of(options, Times.ofMachine());
    boolean isMissing = options.flag("--missing");
    OptionalLong write = options.number("--deleted-by", Integer.MAX_VALUE);
    List<String> rest = options.operands();
    if (rest.size() != 2) {
      throw new WrongUse("usage: " + USAGE);
    }
    String file = RawText.encode(rest.get(0));
    Path backup = RawText.absolutePath(RawText.encode(rest.get(1)));
    if (write.isPresent() && !(target instanceof RestoreTarget.Slot && Files.isDirectory(backup))) {
      throw new WrongUse("--deleted-by needs a backup directory and --until-slot");
    }
    ExportCommand.requireNew(file);
    Optional<MissingOnly> missing =
        isMissing ? Optional.of(new MissingOnly(key -> true)) : Optional.empty();
    if (write.isPresent()) {
      // A replay of its own, so that only one state is in memory at a time.
      Set<DatabaseKey> deleted =
          DeletedKeys.after(
              PastState.at(target, Catalog.of(backup, Times.ofMachine()), errors::println),
              (int) write.getAsLong(),
              keys);
      missing = Optional.of(new MissingOnly(deleted::contains));
    }
    ExportCommand.export(
        ExportCommand.Wanted.of(open(backup, target, errors), keys, missing), file, screen);
  }

  private static BackupKeys open(Path backup, RestoreTarget target, PrintStream errors)
      throws WrongUse, ConsoleCommand.Failed {
    if (Files.isRegularFile(backup) && !(target instanceof RestoreTarget.Newest)) {
      throw new WrongUse(RestoreTarget.NEEDS_DIRECTORY);
    }
    if (target instanceof RestoreTarget.Newest && !Files.isDirectory(backup)) {
      return BackupKeys.open(backup);
    }
    Times times = Times.ofMachine();
    PastState past = PastState.at(target, Catalog.of(backup, times), errors::println);
    errors.println(past.describe(times));
    return new BackupKeys(past.read());
  }
}
