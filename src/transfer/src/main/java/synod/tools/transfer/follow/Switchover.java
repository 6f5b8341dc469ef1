package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;
import synod.tools.transfer.copy.ImportTally;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;
import synod.tools.transfer.follow.ProgramWrites.Change;

/** The end of an import whose source is idle. Its databases are released only if all is equal. */
record Switchover(Source source, Target target, ImportReport report, Screen screen) {
  private static final int NAMED = 5;

  void run(KeyComparison comparison, UnverifiedKeys unverified, ChangeApplier changes)
      throws ConsoleCommand.Failed {
    report.close();
    print(comparison, unverified);
    if (!unverified.areNone() || !comparison.otherLibraries().isEmpty()) {
      throw different(unverified);
    }
    target.fence().end();
    report.event("all is equal: start the programs with Synod now");
    for (Upstream server : source.links()) {
      Optional<String> late = lateWrite(server, changes.translatorOf(server));
      if (late.isPresent()) {
        screen.print(late.get());
        throw new ConsoleCommand.Failed("writes may be missing in Synod: see above");
      }
    }
  }

  private void print(KeyComparison comparison, UnverifiedKeys unverified) {
    if (unverified.hasComparedAll()) {
      long keys = Long.parseLong(target.state().note(UnverifiedKeys.COMPARED));
      screen.print("compared", keys, "compared: " + keys);
    }
    long copied = comparison.copiedAgain();
    screen.print("copied_again", copied, "copied again: " + copied);
    long different = unverified.failed().size() + (long) comparison.otherLibraries().size();
    screen.print("different", different, "different: " + different);
    if (!unverified.failed().isEmpty()) {
      screen.print(table(unverified.failed()));
    }
    comparison.otherLibraries().forEach(screen::print);
  }

  private static TextTable table(Map<SourceKey, String> failed) {
    Map<String, List<SourceKey>> byReason = new TreeMap<>();
    failed.forEach((key, why) -> byReason.computeIfAbsent(why, any -> new ArrayList<>()).add(key));
    TextTable table = new TextTable("difference", "keys", "such as");
    byReason.forEach((why, keys) -> {
      List<String> names = keys.stream().limit(NAMED).map(Switchover::shown).toList();
      table.add(List.of(why, String.valueOf(keys.size()), String.join("  ", names)));
    });
    return table;
  }

  private static String shown(SourceKey key) {
    return ImportTally.shown(key.name())
        + (key.database() == 0 ? "" : " (db" + key.database() + ")");
  }

  private ConsoleCommand.Failed different(UnverifiedKeys unverified) {
    String keys =
        (unverified.hasComparedAll() ? "" : "at least ")
            + KeyText.counted(unverified.failed().size());
    return new ConsoleCommand.Failed(
        (unverified.failed().isEmpty() ? "libraries" : keys)
            + " could not be copied, so the import is not finished and its databases take no"
            + " writes. Remove the cause and finish again, or end it with what it has: 'import"
            + " --follow --abandon'");
  }

  /** A line if a program has stayed with the source. A source that is gone takes no writes. */
  private Optional<String> lateWrite(Upstream server, Translator translator)
      throws ConsoleCommand.Failed {
    OptionalLong end = server.measure();
    try {
      while (server.stream().position().offset() < end.orElse(0)) {
        List<Change> batch =
            server.stream().batch().stream()
                .map(command -> new Change(command, translator.translate(command)))
                .toList();
        Optional<Received> write = ProgramWrites.any(batch, target);
        if (write.isPresent()) {
          return Optional.of("A program still writes to the source: " + write.get().describe());
        }
        LockSupport.parkNanos(ChangeApplier.POLL_NS / 10);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("The source does not tell what it has done since the switch.");
    }
  }
}
