package synod.tools.console;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.LookAlikes;
import synod.tools.console.shell.Quoting;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.store.StoreCommands;
import synod.tools.console.store.Words;

/** Checks a line, and passes it to the console's command or to the store (rule 38). */
final class Dispatcher {
  /** At the end of a line, outside quotes: prints the output as JSON. */
  private static final String JSON = "--json";

  /** Commands without an end, which therefore cannot print one JSON document. */
  private static final Set<String> ENDLESS = Set.of("events", "demo", "top");

  private final ClusterClient client;
  private final Screen screen;
  private final CommandTable table;
  private final StoreCommands store;
  private final Help help;
  private Optional<ScriptRules> rules = Optional.empty();

  Dispatcher(ClusterClient client, Screen screen, CommandTable table, StoreCommands store) {
    this.client = client;
    this.screen = screen;
    this.table = table;
    this.store = store;
    this.help = new Help(screen, table, store.table());
  }

  Help help() {
    return help;
  }

  void beginScript() {
    rules = Optional.of(new ScriptRules(client));
  }

  /** Returns false and prints the reason if the line fails. */
  boolean run(String line) {
    String stripped = line.stripTrailing();
    return stripped.endsWith(" " + JSON)
        ? asJson(() -> parseAndRun(stripped.substring(0, stripped.length() - JSON.length())))
        : parseAndRun(line);
  }

  /** Like {@link #run(String)}, for words that a shell has split. */
  boolean run(List<String> words) {
    int last = words.size() - 1;
    return (last > 0 && words.get(last).equals(JSON))
        ? asJson(() -> runWords(words.subList(0, last), Optional.empty()))
        : runWords(words, Optional.empty());
  }

  private boolean asJson(BooleanSupplier command) {
    screen.beginJson();
    try {
      return command.getAsBoolean();
    } finally {
      screen.endJson();
    }
  }

  private boolean parseAndRun(String text) {
    Quoting.Line line = split(text);
    Optional<String> lookAlike =
        LookAlikes.describeFirst(text).filter(found -> !Prompt.hasPassword(text));
    if (line.error().isPresent()) {
      var refusal = new ConsoleCommand.Failed(describe(line.error().get(), text));
      fail(commandOf(text), refusal, lookAlike);
      return false;
    }
    line.note().ifPresent(note -> System.err.println("note: " + describe(note, text)));
    return runWords(line.words(), lookAlike);
  }

  /** Splits a line by the rules of its receiver. */
  Quoting.Line split(String text) {
    Request rough = table.resolve(roughWords(text), store.isInTransaction());
    if (rough.own().isEmpty() && rough.words().is("exists", "expire")) {
      // By the console's rules, "exists a\ b" has one key, and is no form of Redis.
      Quoting.Line own = Quoting.CONSOLE.split(text);
      if (own.error().isEmpty()
          && table.resolve(new Words(own.words()), store.isInTransaction()).own().isPresent()) {
        return own;
      }
    }
    return rough.quoting().split(text);
  }

  private static String describe(Quoting.Remark remark, String line) {
    return Prompt.hasPassword(line) ? remark.withoutExample() : remark.withExample();
  }

  /** Enough to tell the command, whatever its rules for quotes are. */
  private static Words roughWords(String text) {
    Quoting.Line line = Quoting.STORE.split(text);
    return line.error().isEmpty()
        ? new Words(line.words())
        : Words.of(RawText.encode(text.strip()).split("\\s+", -1));
  }

  /** The words of a line without {@code redis} in front, also if its quotes are wrong. */
  static Words commandOf(String line) {
    Words words = roughWords(line);
    return words.is(CommandTable.REDIS) ? new Words(words.arguments()) : words;
  }

  /** {@code lookAlike} becomes a part of the console's error, or else a note. */
  private boolean runWords(List<String> words, Optional<String> lookAlike) {
    client.forgetMembers();
    Request request = table.resolve(new Words(words), store.isInTransaction());
    try {
      boolean isDone = words.isEmpty() || help.answers(request) || execute(request);
      lookAlike.ifPresent(
          found -> System.err.println("note: " + found + ", or put the word in quotes to keep it"));
      return isDone;
    } catch (ConsoleCommand.Failed e) {
      // The store's commands name their own cause, and may use another login.
      fail(request.words(), request.own().isPresent() ? client.causeOf(e) : e, lookAlike);
      return false;
    }
  }

  private boolean execute(Request request) throws ConsoleCommand.Failed {
    Words line = request.words();
    check(request);
    if (request.own().isPresent()) {
      request.own().get().run(line.arguments());
    } else if (!send(line)) {
      rules.ifPresent(script -> script.failed(line));
      return false;
    }
    rules.ifPresent(script -> script.succeeded(line));
    return true;
  }

  private void check(Request request) throws ConsoleCommand.Failed {
    if (request.own().isPresent()) {
      checkSyntax(request.own().get(), request.words());
      checkContext(request);
    } else if (!request.isLiteral()) {
      Hints.refuseIfForeign(request.words());
    }
    if (rules.isPresent()) {
      rules.get().check(request, store.isInTransaction());
    }
  }

  private static void checkSyntax(ConsoleCommand command, Words line) throws ConsoleCommand.Failed {
    try {
      command.parse(line.arguments());
    } catch (ConsoleCommand.Failed e) {
      throw new ConsoleCommand.Failed(
          e.getMessage() + Hints.onWrongArguments(line).map(hint -> "; " + hint).orElse(""));
    }
  }

  private void checkContext(Request request) throws ConsoleCommand.Failed {
    Words line = request.words();
    String name = "'" + line.name() + "'";
    if (screen.isJson() && line.isIn(ENDLESS)) {
      throw new ConsoleCommand.Failed(name + " runs until it is ended; " + JSON + " needs an end");
    }
    if (client.database() != 0 && line.isIn(Request.LOADS)) {
      throw new ConsoleCommand.Failed(name + " uses database 0: 'select 0' first");
    }
    if (store.isInTransaction() && request.usesDatabase()) {
      throw new ConsoleCommand.Failed(
          name
              + " is a command of the console, and cannot be queued: 'discard' the transaction,"
              + " and use the store's commands, such as 'set' and 'del'");
    }
  }

  private boolean send(Words line) throws ConsoleCommand.Failed {
    StoreCommands.Result result;
    try {
      result = store.run(line);
    } catch (ConsoleCommand.Failed e) {
      throw help.withoutStore(line, e);
    }
    if (result == StoreCommands.Result.NO_SUCH_COMMAND) {
      throw help.noSuchCommand(line);
    }
    return result == StoreCommands.Result.DONE;
  }

  private void fail(Words line, ConsoleCommand.Failed failure, Optional<String> lookAlike) {
    store.lineFailed(line);
    rules.ifPresent(script -> script.failed(line));
    String message =
        Endpoint.hidePasswords(failure.getMessage())
            + lookAlike.map(found -> ". Note: " + found).orElse("");
    if (failure.isBesideData()) {
      System.err.println("error: " + UserText.inLine(message));
    } else {
      screen.printError(message);
    }
  }
}
