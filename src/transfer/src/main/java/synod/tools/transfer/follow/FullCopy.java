package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.List;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.copy.ImportTally;
import synod.tools.transfer.copy.RdbLoader;
import synod.tools.transfer.copy.RdbSurvey;

/**
 * Replaces the keys that the store has of one server by those of the RDB that it has sent. The
 * store may have all that is left of the data, so nothing changes before the RDB was read to its
 * end, and only the keys that it lacks are deleted.
 */
final class FullCopy {
  private final Source source;
  private final Upstream server;
  private final Target target;
  private final ImportReport report;

  FullCopy(Source source, Upstream server, Target target, ImportReport report) {
    this.source = source;
    this.server = server;
    this.target = target;
    this.report = report;
  }

  /** Reads the RDB, and changes nothing. */
  RdbSurvey survey() throws IOException, ConsoleCommand.Failed {
    return RdbSurvey.of(
        server.link().rdb().open(), target.reader(), target.scope()::target, progress("checking"));
  }

  /**
   * Without consent, a copy replaces keys only if it results from the changes that the store has
   * missed, and if these have left most keys.
   */
  void checkAllowed(RdbSurvey survey, StreamPosition copy) throws ConsoleCommand.Failed {
    if (target.consent().allowsCopyOf(server)) {
      return;
    }
    long[] lost = {0};
    long keys = visitLeftovers(survey, (store, names) -> lost[0] += names.size());
    boolean continues = server.continuesWith(copy);
    if (keys > 0 && !(continues && 2 * lost[0] <= keys)) {
      throw new ConsoleCommand.Failed(
          reason(continues)
              + ", so a full copy would replace the "
              + KeyText.counted(keys)
              + " that the store has of it, and delete "
              + lost[0]
              + " of them. Nothing was replaced: '--follow --delete' allows that, and '--follow"
              + " --abandon' keeps the keys and ends the import");
    }
  }

  private String reason(boolean continues) {
    if (continues) {
      return "the source has lost most of its keys";
    }
    return target.state().note(ImportState.SOURCE).equals(RawText.encode(source.name()))
        ? source.nameOf(server) + " has lost its history, and may have lost data"
        : "this is another source";
  }

  /** Returns the position at the end of the copy. */
  StreamPosition load(RdbSurvey survey, StreamPosition copy)
      throws IOException, ConsoleCommand.Failed {
    long began = System.nanoTime();
    for (int database : target.consent().databases()) {
      target.take(database);
    }
    for (int database : survey.databases()) {
      target.take(database);
    }
    visitLeftovers(survey, CommandSender::delete);
    DatabaseMapping scope = target.scope();
    // The loader itself lists the keys of databases that the store does not have.
    RdbLoader.Options options =
        new RdbLoader.Options(
            database -> scope.isWhole() ? database : scope.target(database),
            server.times().clockShift(),
            true);
    ImportTally tally = new ImportTally();
    RdbLoader.Loaded loaded =
        new RdbLoader(target.in(scope.home()), options, tally)
            .load(server.link().rdb().open(), progress("copying"));
    loaded.notes().forEach(report::event);
    String keys = KeyText.counted(tally.copied() + tally.same());
    report.event("copied " + keys + " in " + ImportReport.seconds(System.nanoTime() - began));
    tally
        .refused()
        .forEach(
            (why, its) -> report.event("not copied: " + KeyText.counted(its.count()) + ": " + why));
    // A source that is a replica passes on the stream of its master, without a SELECT of its own.
    String selected = loaded.aux().getOrDefault("repl-stream-db", "");
    return copy.in(selected.matches("[0-9]{1,9}") ? Integer.parseInt(selected) : 0);
  }

  private interface Leftovers {
    void accept(CommandSender database, List<String> names) throws ConsoleCommand.Failed;
  }

  /** Returns how many keys of this server the store has. */
  private long visitLeftovers(RdbSurvey survey, Leftovers visitor) throws ConsoleCommand.Failed {
    long[] keys = {0};
    for (int database : target.state().databases()) {
      CommandSender store = target.in(database);
      store.scan(
          "",
          names -> {
            Interruption.check();
            List<String> own = names.stream().filter(it -> source.owns(server, it)).toList();
            keys[0] += own.size();
            report.progress("looking for deleted keys: " + keys[0]);
            visitor.accept(store, survey.names().missing(database, own));
          });
    }
    return keys[0];
  }

  private RdbLoader.Progress progress(String phase) {
    long size = Math.max(1, server.link().rdb().size());
    return (keys, bytes) -> {
      Interruption.check();
      report.progress(phase + ": " + KeyText.counted(keys) + ", " + 100 * bytes / size + "%");
    };
  }
}
