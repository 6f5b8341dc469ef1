package synod.tools.transfer.follow;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.copy.ImportCommand;
import synod.tools.transfer.copy.ImportFile;
import synod.tools.transfer.copy.ImportSource;
import synod.tools.transfer.copy.Preflight;

/**
 * {@code import SOURCE --follow}: copies a Redis, and applies its changes until the programs switch
 * over.
 */
public final class FollowCommand {
  private static final String FOLLOW = "--follow";
  private static final String FINISH = "--finish";
  private static final String ABANDON = "--abandon";

  private final ClusterClient client;
  private final Screen screen;
  private final Question question;
  private final Map<String, String> environment;
  private Optional<BooleanSupplier> enter = Optional.empty();

  /** {@code environment}: see {@link ImportSource#open}. */
  public FollowCommand(
      ClusterClient client, Screen screen, Question question, Map<String, String> environment) {
    this.client = client;
    this.screen = screen;
    this.question = question;
    this.environment = environment;
  }

  /** {@code wasPressed} tells without waiting whether the user has pressed Enter. */
  public void finishOnEnter(BooleanSupplier wasPressed) {
    enter = Optional.of(wasPressed);
  }

  /** The command {@code import}. Without {@code --follow}, {@link ImportCommand} does the work. */
  public ConsoleCommand command() {
    return ConsoleCommand.ofLauncher(
        "import", "copy a Redis (HOST:PORT) or its dump.rdb", this::run);
  }

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    Options options = command().parse(arguments);
    boolean follows = options.flag(FOLLOW);
    boolean finishes = options.flag(FINISH);
    boolean abandons = options.flag(ABANDON);
    var deletion = new ImportCommand.Deletion(options.flag("--delete"), options.flag(Question.YES));
    List<String> sources = options.operands();
    if (!follows) {
      new ImportCommand(client, screen, question, environment).run(sources.get(0), deletion);
    } else if (abandons) {
      abandon();
    } else {
      if (ImportFile.of(sources.get(0)).isPresent()) {
        throw new ConsoleCommand.Failed(
            "a file has no changes to follow: import it without " + FOLLOW);
      }
      try (ImportReport report = new ImportReport(screen);
          Source source = new Source(RawText.decode(sources.get(0)), environment, report)) {
        follow(source, report, new Consent(deletion.isWanted(), deletion.isConfirmed()), finishes);
      }
    }
  }

  private void follow(Source source, ImportReport report, Consent consent, boolean finishes)
      throws ConsoleCommand.Failed {
    try (StoreWriter reader = new StoreWriter(client);
        StoreWriter writer = new StoreWriter(client)) {
      Preflight.checkFollowing(reader);
      DatabaseMapping scope = DatabaseMapping.of(source.onlyDatabase(), client.database(), reader);
      OldImport.requireNone(reader, scope);
      SortedSet<Integer> wanted = wanted(source, scope);
      // A mistaken command must end no other run, so all checks come before this one takes over.
      Set<Integer> own = ownDatabases(scope, wanted, reader);
      report.pause();
      consent.ask(reader, wanted, own, question);
      if (own.isEmpty()) {
        consent.askForLibraries(reader, source.libraries(), question);
      }
      report.progress("connecting");
      Target target = new Target(scope, FencedStore.takeOver(writer, scope), reader, consent);
      try {
        begin(target, source, wanted);
        new Follower(source, target, report).run(finish(finishes), screen);
      } catch (ConsoleCommand.Failed e) {
        endIfUnused(target.fence());
        throw e;
      }
    }
  }

  /** The databases of the store for which the source has keys; at least one. */
  private static SortedSet<Integer> wanted(Source source, DatabaseMapping scope)
      throws ConsoleCommand.Failed {
    SortedSet<Integer> wanted = new TreeSet<>();
    source.inspect().forEach(database -> wanted.add(scope.target(database)));
    wanted.remove(DatabaseMapping.NONE);
    return wanted.isEmpty() ? new TreeSet<>(List.of(scope.home())) : wanted;
  }

  /** The databases that earlier runs of this import have filled. Fails if another is in the way. */
  private static Set<Integer> ownDatabases(
      DatabaseMapping scope, Set<Integer> wanted, CommandSender store)
      throws ConsoleCommand.Failed {
    Set<Integer> own = new TreeSet<>();
    for (ImportState other : ImportState.all(store, ImportState.SCOPE)) {
      String its = other.note(ImportState.SCOPE);
      boolean hasSameName = other.name().equals(scope.importName());
      if (hasSameName && (its.isEmpty() || its.equals(scope.name()))) {
        own.addAll(other.databases());
      } else if (hasSameName || other.databases().stream().anyMatch(wanted::contains)) {
        throw unfinished(its, other.databases().toString());
      }
    }
    return own;
  }

  private static ConsoleCommand.Failed unfinished(String scope, String into) {
    return new ConsoleCommand.Failed(
        "an import of "
            + (scope.equals(DatabaseMapping.ALL)
                ? "all databases"
                : "database " + RawText.display(scope) + " into " + into.replaceAll("[\\[\\]]", ""))
            + " is not finished. Continue it, or use '--follow --abandon'");
  }

  /** A database with keys that the user has given up waits until its replacement is readable. */
  private static void begin(Target target, Source source, Set<Integer> wanted)
      throws ConsoleCommand.Failed {
    target.fence().note(ImportState.SCOPE, target.scope().name());
    if (target.state().note(ImportState.SOURCE).isEmpty()) {
      target.fence().note(ImportState.SOURCE, RawText.encode(source.name()));
    }
    for (int database : wanted) {
      if (!target.consent().databases().contains(database)) {
        target.take(database);
      }
    }
  }

  /** An import that fails before its first copy leaves nothing in the store. */
  private static void endIfUnused(FencedStore fence) {
    try {
      if (fence.state().positions().isEmpty()) {
        fence.end();
      }
    } catch (ConsoleCommand.Failed secondary) {
      // The first error is the one to show.
    }
  }

  private Follower.Finish finish(boolean atOnce) {
    if (atOnce) {
      return new Follower.Finish(() -> true, "");
    }
    return new Follower.Finish(
        enter.orElse(() -> false),
        "To switch over, stop the programs and "
            + (enter.isPresent() ? "press Enter" : "run this command again with " + FINISH));
  }

  // ---------------------------------------------------------------- --abandon

  /** Needs no source, which may be lost. */
  private void abandon() throws ConsoleCommand.Failed {
    try (StoreWriter store = new StoreWriter(client)) {
      Optional<ImportState> state = selected(store);
      Optional<OldImport> old = OldImport.covering(store, client.database());
      if (state.isEmpty() && old.isEmpty()) {
        throw new ConsoleCommand.Failed(
            "no import follows a source into database " + client.database());
      }
      List<StreamPosition> positions = List.of();
      if (state.isPresent()) {
        store.callSure("SYNOD", "IMPORT", "END", state.get().name());
        positions = state.get().positions();
      }
      if (old.isPresent()) {
        OldImport last = old.get().takeOver(store);
        try (ImportReport report = new ImportReport(screen)) {
          last.release(store, report);
        }
        positions = positions.isEmpty() ? last.positions() : positions;
      }
      screen.print("ok: the store keeps " + kept(positions));
      state.filter(any -> old.isEmpty()).ifPresent(this::warnOfDoubts);
    }
  }

  /** The import into the database of the console, or else that of all databases. */
  private Optional<ImportState> selected(CommandSender store) throws ConsoleCommand.Failed {
    Optional<ImportState> one =
        ImportState.find(
            store, new DatabaseMapping(Optional.of(0), client.database(), 0).importName());
    return one.isPresent() ? one : ImportState.find(store, DatabaseMapping.ALL);
  }

  private static String kept(List<StreamPosition> positions) {
    if (positions.isEmpty() || positions.stream().anyMatch(StreamPosition::isCopying)) {
      return "a part of the keys, since the copy was not complete";
    }
    return positions.size() == 1
        ? "the keys that the source had at offset " + positions.get(0).offset()
        : "the keys that it has got from " + positions.size() + " masters";
  }

  private void warnOfDoubts(ImportState state) {
    int doubted = state.notesWith(UnverifiedKeys.NOTE).size();
    if (state.note(UnverifiedKeys.COMPARED).isEmpty()) {
      screen.print("warning: not all keys were compared with the source, so some may be missing");
    } else if (doubted > 0) {
      screen.print("warning: " + KeyText.counted(doubted) + " may differ from the source");
    }
  }
}
