package synod.tools.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jline.terminal.Terminal;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.diagnostics.Fact;
import synod.tools.console.cluster.CacheCommand;
import synod.tools.console.cluster.LeasesCommand;
import synod.tools.console.cluster.MemberCommands;
import synod.tools.console.cluster.RepairCommand;
import synod.tools.console.cluster.ReplicaCommands;
import synod.tools.console.cluster.SettingsCommands;
import synod.tools.console.cluster.UpgradeCommand;
import synod.tools.console.explain.ExplainCommands;
import synod.tools.console.keys.PrefixCommands;
import synod.tools.console.load.BenchCommand;
import synod.tools.console.load.LoadCommand;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.EventStream;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.top.TopCommand;
import synod.tools.console.trace.TraceCommand;

/** All commands, by name. State: whether {@code exit} was called. */
public final class Commands {
  /** At the end of a line, outside quotes: prints the output as JSON. */
  private static final String JSON = "--json";

  /** Commands without an end, which therefore cannot print one JSON document. */
  private static final List<String> ENDLESS = List.of("events", "demo", "top");

  /** Commands that write keys of their own, which are always in database 0. */
  private static final List<String> LOADS = List.of("load", "bench", "demo");

  private static final Map<String, String> REDIS_NAMES =
      Map.of("set", "put", "del", "delete", "dbsize", "count", "monitor", "events");

  /** {@code help} prints a longer usage on a line of its own. */
  private static final int USAGE_WIDTH = 22;

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;
  private final Map<String, ConsoleCommand> commands = new LinkedHashMap<>();
  private final TopCommand top;
  private final Transfers transfers;
  private ConsoleCommand.Waiter waiter = CountDownLatch::await;
  private Question question = Question.NOBODY;
  private boolean ended;
  boolean stopsOnError;

  /**
   * The files of an installation that a console needs.
   *
   * @param script starts and stops replicas; {@link Launcher#NONE} if they run elsewhere
   * @param run the directory for the command history and for pictures
   */
  public record Locations(Path script, Path run) {}

  public Commands(
      ClusterClient client, Screen screen, Locations locations, Transfers.Factory transfers) {
    Path run = locations.run();
    this.client = client;
    this.screen = screen;
    this.launcher = new Launcher(locations.script(), screen);
    this.top = new TopCommand(client, screen, launcher);
    this.transfers = transfers.of(client, screen, launcher, this::ask);
    new DataCommands(client, screen, launcher).all().forEach(this::add);
    new PrefixCommands(client, screen, this::ask).all().forEach(this::add);
    this.transfers.commands().forEach(this::add);
    new ReplicaCommands(client, screen, launcher, this.transfers::printUnfinished)
        .all()
        .forEach(this::add);
    new MemberCommands(client, screen).all().forEach(this::add);
    add(
        new RepairCommand(client, screen, launcher, run, arguments -> find("member").run(arguments))
            .command());
    new SettingsCommands(client, screen).all().forEach(this::add);
    add(new CacheCommand(client, screen).command());
    add(new LeasesCommand(client, screen).command());
    add(new UpgradeCommand(client, screen).command());
    add(
        "events",
        List.of("[REPLICA|all]"),
        "follow events, 'all' with every slot; Enter ends",
        this::events);
    add("use", List.of("REPLICA"), "talk to that replica only; 'any' undoes it", this::use);
    new ExplainCommands(client, screen).all().forEach(this::add);
    add(top.command());
    add(new LoadCommand(client, screen, run, done -> waiter.await(done)).command());
    add(new BenchCommand(client, screen, run).command());
    add(new TraceCommand(client, screen, done -> waiter.await(done)).command());
    add("demo", List.of(), "crashes and failover under load, in a minute", arguments -> demo());
    add("help", List.of("[COMMAND]"), "this list, or what a command does", this::help);
    add(
        "exit",
        List.of(),
        "leave the console; the replicas keep running",
        arguments -> ended = true);
  }

  private void add(
      String name, List<String> parameters, String summary, ConsoleCommand.Action action) {
    add(new ConsoleCommand(name, parameters, summary, action));
  }

  private void add(ConsoleCommand command) {
    commands.put(command.name(), command);
  }

  List<String> names() {
    return List.copyOf(commands.keySet());
  }

  ClusterClient client() {
    return client;
  }

  Launcher launcher() {
    return launcher;
  }

  Transfers transfers() {
    return transfers;
  }

  boolean ended() {
    return ended;
  }

  /** Replaces how long commands wait for their end or for the user. */
  public void waitWith(ConsoleCommand.Waiter other) {
    waiter = other;
  }

  /** Enables the live view on a terminal. */
  void useTerminal(Terminal terminal) {
    top.useTerminal(terminal);
    transfers.finishOnEnter(() -> Prompt.hasEnter(terminal));
    askWith(text -> Prompt.ask(terminal, text));
  }

  /** Replaces how the user is asked. */
  public void askWith(Question other) {
    question = other;
  }

  private boolean ask(String text) throws ConsoleCommand.Failed {
    return (screen.isJson() ? Question.NOBODY : question).ask(text);
  }

  // ---------------------------------------------------------------- running a line

  /** Runs one line. Returns false and prints the reason if it fails. */
  public boolean run(String line) {
    String stripped = line.stripTrailing();
    return stripped.endsWith(" " + JSON)
        ? runAsJson(
            () -> RawText.parseWords(stripped.substring(0, stripped.length() - JSON.length())))
        : runCommand(() -> RawText.parseWords(line));
  }

  /** Runs the lines of a script up to {@code exit}. Returns false if one of them fails. */
  boolean runScript(InputStream in) throws IOException {
    ScriptInput script = new ScriptInput(in);
    boolean succeeded = true;
    try {
      for (List<String> lines = script.next(); !lines.isEmpty(); lines = script.next()) {
        for (String line : lines) {
          succeeded &= run(line);
          if (ended || (stopsOnError && !succeeded)) {
            return succeeded;
          }
        }
      }
      return succeeded;
    } catch (ConsoleCommand.Failed e) {
      screen.printError(e.getMessage());
      return false;
    }
  }

  /**
   * Whether Java could decode what was typed at the prompt or on the command line. Otherwise it has
   * replaced some bytes, and this prints the reason.
   */
  boolean isText(String typed) {
    boolean isText = typed.indexOf('\ufffd') < 0;
    if (!isText) {
      screen.printError(
          "a letter is not in the encoding of the locale: use a terminal and a locale in UTF-8, or"
              + " write its bytes as \\xHH");
    }
    return isText;
  }

  /** Runs a command whose arguments are known, as from a command line. */
  boolean run(List<String> arguments) {
    boolean isJson = arguments.size() > 1 && arguments.get(arguments.size() - 1).equals(JSON);
    return isJson
        ? runAsJson(() -> arguments.subList(0, arguments.size() - 1))
        : runCommand(() -> arguments);
  }

  private boolean runAsJson(Line line) {
    screen.beginJson();
    try {
      return runCommand(line);
    } finally {
      screen.endJson();
    }
  }

  private interface Line {
    List<String> arguments() throws ConsoleCommand.Failed;
  }

  private boolean runCommand(Line line) {
    client.forgetMembers();
    try {
      List<String> arguments = line.arguments();
      if (!arguments.isEmpty()) {
        ConsoleCommand command = find(arguments.get(0));
        if (screen.isJson() && ENDLESS.contains(command.name())) {
          throw new ConsoleCommand.Failed(
              "'" + command.name() + "' runs until it is ended; " + JSON + " needs an end");
        }
        if (client.database() != 0 && LOADS.contains(command.name())) {
          throw new ConsoleCommand.Failed(
              "'" + command.name() + "' uses database 0: 'select 0' first");
        }
        command.run(arguments.subList(1, arguments.size()));
      }
      return true;
    } catch (ConsoleCommand.Failed failure) {
      ConsoleCommand.Failed e = client.causeOf(failure);
      String message = Endpoint.hidePasswords(String.valueOf(e.getMessage()));
      if (e.isBesideData()) {
        System.err.println("error: " + UserText.inLine(message));
      } else {
        screen.printError(message);
      }
      return false;
    }
  }

  private ConsoleCommand find(String name) throws ConsoleCommand.Failed {
    String known = name.equals("quit") ? "exit" : name.toLowerCase(Locale.ROOT);
    ConsoleCommand command = commands.get(known);
    if (command == null) {
      throw new ConsoleCommand.Failed(
          "there is no command '"
              + RawText.decode(name)
              + "'; "
              + similar(known)
                  .map(other -> "did you mean '" + other.usage() + "'?")
                  .orElse("'help' lists them"));
    }
    return command;
  }

  /** The command that a user means who mistypes it, or knows its name in Redis. */
  private Optional<ConsoleCommand> similar(String name) {
    return Optional.ofNullable(commands.get(REDIS_NAMES.getOrDefault(name, "")))
        .or(
            () ->
                commands.values().stream()
                    .filter(command -> typos(name, command.name()) <= (name.length() > 4 ? 2 : 1))
                    .min(Comparator.comparingInt(command -> typos(name, command.name()))));
  }

  /** The letters to insert, delete or replace, and the neighbours to swap (Damerau, 1964). */
  static int typos(String one, String other) {
    int[][] least = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          least[i][j] = i + j;
          continue;
        }
        int same = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        int changed = least[i - 1][j - 1] + same;
        least[i][j] = Math.min(changed, 1 + Math.min(least[i - 1][j], least[i][j - 1]));
        boolean swapped =
            i > 1
                && j > 1
                && one.charAt(i - 1) == other.charAt(j - 2)
                && one.charAt(i - 2) == other.charAt(j - 1);
        if (swapped) {
          least[i][j] = Math.min(least[i][j], least[i - 2][j - 2] + 1);
        }
      }
    }
    return least[one.length()][other.length()];
  }

  // ---------------------------------------------------------------- commands

  private void events(List<String> arguments) throws ConsoleCommand.Failed {
    boolean all = arguments.equals(List.of("all"));
    List<Address> replicas =
        arguments.isEmpty() || all ? client.replicas() : List.of(client.find(arguments.get(0)));
    try (EventStream events =
        new EventStream(
            replicas,
            (id, event) -> {
              if (all || event.severity() != Fact.Severity.DEBUG) {
                screen.print(id + "  " + event.text());
              }
            })) {
      waiter.await(events.ended());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void use(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.get(0).equals("any")) {
      client.useAny();
      screen.print("ok: commands go to any replica that answers");
    } else {
      Address replica = client.find(arguments.get(0));
      client.useOnly(replica);
      screen.print("ok: commands go to " + replica);
    }
  }

  private void demo() throws ConsoleCommand.Failed {
    new Demo(client, screen, launcher).run();
  }

  private void help(List<String> arguments) throws ConsoleCommand.Failed {
    if (!arguments.isEmpty()) {
      ConsoleCommand command = find(arguments.get(0));
      screen.print(command.usage() + ": " + command.summary());
      return;
    }
    for (ConsoleCommand command : commands.values()) {
      String usage = "  " + command.usage();
      boolean fits = command.usage().length() <= USAGE_WIDTH;
      screen.print(fits ? padded(usage) + command.summary() : usage);
      if (!fits) {
        screen.print(padded("") + command.summary());
      }
    }
    screen.print("Add --json to a command to get its output as one JSON object.");
    screen.print("Quote an argument with blanks: put 'my key' \"a\\nb\"; \\xHH is a byte.");
  }

  private static String padded(String text) {
    return text + " ".repeat(USAGE_WIDTH + 2 + 3 - text.length());
  }
}
