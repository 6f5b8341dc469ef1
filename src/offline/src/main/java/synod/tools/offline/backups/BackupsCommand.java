package synod.tools.offline.backups;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;
import synod.tools.offline.OfflineCommand;
import synod.tools.offline.replay.Catalog;

/**
 * {@code backups DIR [OPTION...]}. Without options it lists and verifies; with them it searches.
 *
 * <p>Exit codes: 0; 1 if a file is damaged, cut or missing, the log has a gap, or a search finds
 * nothing; 2 for a wrong command line; 3 if there are no backups, or the heap is too small.
 */
public final class BackupsCommand {
  private static final int INCOMPLETE = 1;

  private BackupsCommand() {}

  /** Returns the exit code. */
  public static int run(List<String> arguments, Times times, PrintStream out, PrintStream errors) {
    return OfflineCommand.exitCode(
        errors, () -> isSuccess(arguments, times, out, errors) ? 0 : INCOMPLETE);
  }

  private static boolean isSuccess(
      List<String> arguments, Times times, PrintStream out, PrintStream errors) throws WrongUse {
    Options options = HelpTable.options("backups", arguments);
    SearchQuery query = SearchQuery.of(options, times);
    Path path = Path.of(options.operands().get(0)).toAbsolutePath().normalize();
    if (arguments.size() == 1) {
      BackupListing listing = new BackupListing(times, out);
      return Files.isRegularFile(path) ? listing.ofFile(path) : listing.of(Catalog.of(path, times));
    }
    query.requireSubject();
    query.times().forEach(time -> times.assumption(time).ifPresent(errors::println));
    Findings findings = new Findings(query, times, out);
    boolean isWhole = new LogSearch(query, findings, errors::println).in(Catalog.of(path, times));
    findings.end();
    return isWhole && !findings.isEmpty();
  }
}
