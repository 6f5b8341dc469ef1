package synod.tools.console.transfer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.tools.console.keys.Pipeline;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.Command;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** {@code import}: copies the keys of a running Redis or Valkey, or of an RDB file. */
public final class ImportCommand {
  private static final String DELETE = "--delete";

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

  public Command command() {
    return new Command(
        "import",
        List.of("SOURCE[/DB]", "[" + DELETE + "]", "[" + Question.YES + "]"),
        "copy a Redis (HOST:PORT) or its dump.rdb",
        this::run);
  }

  private void run(List<String> arguments) throws Command.Failed {
    List<String> options = arguments.subList(1, arguments.size());
    for (String option : options) {
      if (!List.of(DELETE, Question.YES).contains(option)) {
        throw new Command.Failed("there is no option '" + RawText.decode(option) + "' of import");
      }
    }
    Optional<ImportFile> file = ImportFile.of(arguments.get(0));
    if (file.isPresent()) {
      importFile(file.get(), options);
    } else {
      importLive(RawText.decode(arguments.get(0)), options);
    }
  }

  private void importFile(ImportFile file, List<String> options) throws Command.Failed {
    try (StoreWriter store = new StoreWriter(client)) {
      Preflight.checkStore(store, options.contains(DELETE), screen);
      FileImport copy = new FileImport(file, store, screen);
      KeyNames names = copy.copy(client.database());
      deleteLeftovers(store, names, file.onlyDatabase().isPresent(), options);
      copy.tally().report(screen);
    }
  }

  private void importLive(String address, List<String> options) throws Command.Failed {
    try (ImportSource source = ImportSource.open(address, environment);
        StoreWriter store = new StoreWriter(client);
        LiveImport copy = new LiveImport(source, store, screen)) {
      Preflight.checkStore(store, options.contains(DELETE), screen);
      copy.prepare(options.contains(DELETE));
      ImportTally tally = copy.copy(client.database());
      deleteLeftovers(store, copy, source.onlyDatabase().isPresent(), options);
      tally.report(screen);
    }
  }

  private void deleteLeftovers(
      Pipeline store, Leftovers.Source source, boolean isOfOneDatabase, List<String> options)
      throws Command.Failed {
    if (options.contains(DELETE)) {
      List<Integer> databases = isOfOneDatabase ? List.of(client.database()) : store.databases();
      new Leftovers(store, screen, question)
          .delete(source, databases, options.contains(Question.YES));
    }
  }
}
