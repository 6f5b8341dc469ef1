package synod.tools.transfer.copy;

import java.util.Map;
import java.util.Optional;
import synod.client.ErrorCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeySelection;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.FunctionLibraries;

/**
 * An export that reads one key after another, which needs few rights and little memory. It has the
 * keys of one moment only if nothing is written meanwhile, and fails otherwise.
 */
final class LiveExport {
  private LiveExport() {}

  /** {@code lack}: what a snapshot needs, and this export does not have. */
  static ExportCommand.Wanted of(CommandSender store, String lack) throws ConsoleCommand.Failed {
    SourceChanges changes = new SourceChanges(store, true);
    if (!changes.isKnown()
        || FunctionLibraries.isDenied(store)
        || store.callOne("SYNOD", "HELD").is(ErrorCode.NOPERM)) {
      throw new ConsoleCommand.Failed(
          "the user lacks rights (NOPERM): export needs +@read +@connection +info +function|list");
    }
    ExportCommand.Check isSteady =
        () -> {
          if (changes.hasChanged()) {
            throw new ConsoleCommand.Failed(
                "the store has changed during the export, so a job may be missing or doubled. Stop"
                    + " its programs, or export a snapshot, which needs "
                    + lack);
          }
        };
    return new ExportCommand.Wanted(corrected(store), KeySelection.ALL, Optional.empty(), isSteady);
  }

  /** The clock of one replica may be wrong, so it counts only if this machine agrees. */
  private static CommandSender corrected(CommandSender store) throws ConsoleCommand.Failed {
    Map<String, String> info = ImportSource.fieldsOfInfo(store.callOne("INFO", "server"));
    long now = Long.parseLong(info.getOrDefault("server_time_usec", "0")) / 1000;
    boolean agrees = Math.abs(now - System.currentTimeMillis()) < CorrectedExpiries.TOLERANCE_MS;
    return agrees ? CorrectedExpiries.ofRunning(store, now) : store;
  }
}
