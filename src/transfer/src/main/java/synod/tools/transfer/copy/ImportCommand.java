package synod.tools.transfer.copy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ClusterClient;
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
    try (StoreWriter store = new StoreWriter(client)) {
      Preflight.checkStore(store, deletion.isWanted(), screen);
      FileImport copy = new FileImport(file, store, screen);
      KeyNames names = copy.copy(client.database());
      deleteLeftovers(store, names, file.onlyDatabase().isPresent(), deletion);
      copy.tally().report(screen);
    }
  }

  private void importLive(String address, Deletion deletion) throws ConsoleCommand.Failed {
    try (ImportSource source = ImportSource.open(address, environment);
        StoreWriter store = new StoreWriter(client);
        LiveImport copy = new LiveImport(source, store, screen)) {
      Preflight.checkStore(store, deletion.isWanted(), screen);
      copy.prepare(deletion.isWanted());
      ImportTally tally = copy.copy(client.database());
      deleteLeftovers(store, copy, source.onlyDatabase().isPresent(), deletion);
      tally.report(screen);
    }
  }

  private void deleteLeftovers(
      CommandSender store, Leftovers.Source source, boolean isOfOneDatabase, Deletion deletion)
      throws ConsoleCommand.Failed {
    if (deletion.isWanted()) {
      List<Integer> databases = isOfOneDatabase ? List.of(client.database()) : store.databases();
      new Leftovers(store, screen, question).delete(source, databases, deletion.isConfirmed());
    }
  }
}
