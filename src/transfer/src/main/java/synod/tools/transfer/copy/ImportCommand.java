package synod.tools.transfer.copy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import synod.tools.console.keys.KeyText;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** {@code import}: copies the keys of a running Redis or Valkey, or of an RDB file. */
public final class ImportCommand {
  /** The flags {@code --delete} and {@code --yes}. */
  public record Deletion(boolean isWanted, boolean isConfirmed) {}

  private final ClusterClient client;
  private final Screen screen;
  private final Question question;
  private final Map<String, String> environment;

  /** {@code environment}: see {@link ImportSource#open}. */
  public ImportCommand(
      ClusterClient client, Screen screen, Question question, Map<String, String> environment) {
    this.client = client;
    this.screen = screen;
    this.question = question;
    this.environment = environment;
  }

  public void run(String source, Deletion deletion) throws ConsoleCommand.Failed {
    Optional<ImportFile> file = ImportFile.of(source);
    if (file.isPresent()) {
      importFile(file.get(), deletion);
    } else {
      importLive(RawText.decode(source), deletion);
    }
  }

  private void importFile(ImportFile file, Deletion deletion) throws ConsoleCommand.Failed {
    try (StoreWriter writer = new StoreWriter(client)) {
      Preflight.checkStore(writer, deletion.isWanted(), screen);
      // Two pipes are never known to have the same source.
      String name = file.isRegular() ? file.toString() : UUID.randomUUID().toString();
      GuardedStore store = new GuardedStore(writer, client.database(), tag(name));
      FileImport copy = new FileImport(file, screen, unlessConfirmed(deletion), client.database());
      new Run(store, file.onlyDatabase().isPresent(), deletion).copy(copy);
    }
  }

  private void importLive(String address, Deletion deletion) throws ConsoleCommand.Failed {
    try (ImportSource source = ImportSource.open(address, environment);
        StoreWriter writer = new StoreWriter(client)) {
      Preflight.checkStore(writer, deletion.isWanted(), screen);
      String name = source.name() + source.onlyDatabase();
      GuardedStore store = new GuardedStore(writer, client.database(), tag(name));
      try (LiveImport copy = new LiveImport(source, store, screen, client.database())) {
        copy.prepare(deletion.isWanted(), unlessConfirmed(deletion));
        new Run(store, source.onlyDatabase().isPresent(), deletion).copy(copy);
      }
    }
  }

  private Question unlessConfirmed(Deletion deletion) {
    return deletion.isConfirmed() ? any -> true : question;
  }

  private static String tag(String source) {
    return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8)).toString().substring(24);
  }

  /** One import. It asks before its first write, so that a refusal leaves the store as it was. */
  private final class Run {
    private final GuardedStore store;
    private final boolean isOfOneDatabase;
    private final Deletion deletion;

    private Run(GuardedStore store, boolean isOfOneDatabase, Deletion deletion) {
      this.store = store;
      this.isOfOneDatabase = isOfOneDatabase;
      this.deletion = deletion;
    }

    private void copy(SourcePass source) throws ConsoleCommand.Failed {
      if (deletion.isConfirmed()) {
        store.consent();
      } else if (source.canRepeat() && !isEmpty()) {
        Destination survey = Destination.guarded(store, true);
        List<String> lines = new ArrayList<>();
        SourcePass.Result result = source.read(survey, lines::add);
        Optional<ImportTally.Refused> differing = survey.tally().differing();
        if (differing.isEmpty() && mayHaveDeleted(survey.tally())) {
          askForMissing(survey.tally());
        }
        if (differing.isPresent()) {
          ask(differing.get(), survey.tally());
          store.consent();
        } else if (source.rewritesEqualKeys()) {
          store.consent(); // no value changes
        } else if (!survey.tally().hasWrites()) {
          lines.forEach(screen::print);
          end(result, survey.tally());
          return;
        }
      }
      Destination to = Destination.guarded(store, false);
      end(source.read(to, screen::print), to.tally());
    }

    private List<Integer> databases() throws ConsoleCommand.Failed {
      return isOfOneDatabase ? List.of(client.database()) : store.databases();
    }

    private boolean isEmpty() throws ConsoleCommand.Failed {
      for (int database : databases()) {
        store.select(database);
        if (!store.callOne("DBSIZE").equals(new RespReply.Whole(0))) {
          return false;
        }
      }
      return store.libraries().isEmpty();
    }

    /** An earlier import may have finished, so a missing key may be a job that was done since. */
    private boolean mayHaveDeleted(ImportTally survey) throws ConsoleCommand.Failed {
      return survey.same() > 0 && survey.copied() > 0 && !store.isUnfinished(databases());
    }

    private void askForMissing(ImportTally survey) throws ConsoleCommand.Failed {
      if (!question.ask(
          "copy "
              + KeyText.counted(survey.copied())
              + " that Synod lacks, and that its programs may have deleted since an earlier"
              + " import")) {
        throw new ConsoleCommand.Failed("nothing was imported");
      }
    }

    private void ask(ImportTally.Refused differing, ImportTally survey)
        throws ConsoleCommand.Failed {
      String names = String.join("  ", differing.names().stream().map(ImportTally::shown).toList());
      String others = survey.copied() == 0 ? "" : ", and copy " + survey.copied() + " more";
      if (!question.ask(
          "replace "
              + KeyText.counted(differing.count())
              + " that Synod has with another value, which may be newer ("
              + names
              + (differing.count() > differing.names().size() ? "  ..." : "")
              + ")"
              + others)) {
        throw new ConsoleCommand.Failed("nothing was imported");
      }
    }

    private void end(SourcePass.Result result, ImportTally tally) throws ConsoleCommand.Failed {
      Leftovers leftovers = new Leftovers(store, screen, question, tally);
      long agreed = deletion.isConfirmed() ? Long.MAX_VALUE : 0;
      if (deletion.isWanted()) {
        leftovers.delete(result.keys(), databases(), agreed);
      } else {
        // A job may have left a key since the interruption. However, a source that has lost most
        // of its keys may have left the only copy here.
        long remaining = tally.copied() + tally.same();
        leftovers.delete(leftovers.ofImported(result), databases(), Math.max(agreed, remaining));
      }
      if (result.unsteady().isEmpty()) {
        store.end(databases());
      }
      tally.report(screen);
      if (result.unsteady().isPresent()) {
        throw new ConsoleCommand.Failed(
            result.unsteady().get()
                + " was written during the copy, so a job that has moved between keys may be"
                + " missing or doubled. Stop its programs and import again, or use --follow");
      }
    }
  }
}
