package synod.tools.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.commands.table.RedisCommands;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.Typos;
import synod.tools.console.store.StoreTable;
import synod.tools.console.store.Words;

/** Explains the commands of the console and of the store, and finds the one that was mistyped. */
final class Help {
  /** A longer usage gets a line of its own. */
  private static final int USAGE_WIDTH = 22;

  private static final int LINE_WIDTH = 80;

  private static final String ALL = "all";
  private static final String QUOTES = "quotes";

  private static final String OVERVIEW =
      """
      Any other line goes to the store, as in redis-cli: hset user:1 name Ann
      To begin, try: put KEY VALUE, get KEY, status, top, demo

        help GROUP     the commands of a group, such as: help faults
        help COMMAND   one command, also of the store, such as: help hset
        help all       all groups
        help quotes    blanks and bytes in an argument: put 'my key' "a\\nb\\xff"
        --json         at the end of a line, prints one JSON object\
      """;

  private final Screen screen;
  private final CommandTable table;
  private final StoreTable store;

  Help(Screen screen, CommandTable table, StoreTable store) {
    this.screen = screen;
    this.table = table;
    this.store = store;
  }

  /** A line with a command after {@code redis} goes to the store, and never to this action. */
  List<ConsoleCommand> commands() {
    return List.of(
        new ConsoleCommand(
            CommandTable.REDIS,
            List.of("[COMMAND...]"),
            "a command of the store; alone, it lists them",
            arguments -> listStore()),
        new ConsoleCommand(
            "help", List.of("[GROUP|COMMAND...]"), "list or explain commands", this::help));
  }

  /** The words that may follow {@code help}, and are no commands. */
  static List<String> topics() {
    return Stream.concat(Stream.of(HelpGroup.values()).map(HelpGroup::word), Stream.of(ALL, QUOTES))
        .toList();
  }

  /** Prints help if the line asks for it, and returns whether it does. */
  boolean answers(Request request) throws ConsoleCommand.Failed {
    Words line = request.words();
    if (line.isIn(StoreTable.HELP) || line.is("?")) {
      help(line.arguments());
      return true;
    }
    boolean asks =
        request.own().isPresent()
            ? request.own().get().asksForHelp(line.arguments())
            : store.asksForHelp(line, request.isLiteral());
    if (asks) {
      explain(request);
    }
    return asks;
  }

  private void help(List<String> arguments) throws ConsoleCommand.Failed {
    String word = String.join(" ", arguments).toLowerCase(Locale.ROOT);
    Optional<HelpGroup> group = HelpGroup.find(word);
    if (arguments.isEmpty()) {
      listGroups();
    } else if (group.isPresent()) {
      list(group.get());
    } else if (word.equals(ALL)) {
      Stream.of(HelpGroup.values()).forEach(this::list);
    } else if (word.equals(QUOTES)) {
      HelpNotes.QUOTES.lines().forEach(screen::print);
    } else {
      explainCommand(arguments);
    }
  }

  private void explainCommand(List<String> arguments) throws ConsoleCommand.Failed {
    Request topic = table.resolve(new Words(arguments), false);
    // A keyword may follow the name, as in "help member add".
    if (topic
        .own()
        .filter(own -> !own.next(List.of()).containsAll(topic.words().arguments()))
        .isPresent()) {
      throw new ConsoleCommand.Failed(
          "help explains one command, as in: help " + topic.words().name());
    }
    explain(topic);
  }

  private void explain(Request request) throws ConsoleCommand.Failed {
    List<String> lines =
        request.own().isPresent() ? request.own().get().help() : helpOfStore(request.words());
    lines.forEach(screen::print);
    if (request.own().isPresent()) {
      RedisForm.of(request.words()).map(RedisForm::help).ifPresent(screen::print);
      HelpNotes.on(request.words().name()).lines().forEach(screen::print);
    }
  }

  private List<String> helpOfStore(Words command) throws ConsoleCommand.Failed {
    Optional<String> foreign = Hints.onForeign(command);
    if (foreign.isPresent()) {
      return List.of(command.name() + " is no command here; " + foreign.get());
    }
    List<String> lines = store.help(command);
    if (lines.isEmpty()) {
      throw noSuchCommand(command);
    }
    return lines;
  }

  private void listGroups() {
    screen.print("The commands of the console, by group:");
    screen.print("");
    for (HelpGroup group : HelpGroup.values()) {
      String names = commandsOf(group).map(ConsoleCommand::name).collect(Collectors.joining(" "));
      screen.print(String.format(Locale.ROOT, "  %-11s %s", group.word(), names));
    }
    screen.print("");
    OVERVIEW.lines().forEach(screen::print);
  }

  private void list(HelpGroup group) {
    screen.print(group.purpose() + ":");
    for (ConsoleCommand command : commandsOf(group).toList()) {
      String usage = "  " + command.usage();
      boolean fits = command.usage().length() <= USAGE_WIDTH;
      screen.print(fits ? padded(usage) + command.summary() : usage);
      if (!fits) {
        screen.print(padded("") + command.summary());
      }
    }
  }

  private Stream<ConsoleCommand> commandsOf(HelpGroup group) {
    return group.commands().stream().flatMap(name -> table.find(name).stream());
  }

  private static String padded(String text) {
    return text + " ".repeat(USAGE_WIDTH + 2 + 3 - text.length());
  }

  private void listStore() throws ConsoleCommand.Failed {
    StringBuilder line = new StringBuilder();
    for (String name : store.names()) {
      if (line.length() + name.length() > LINE_WIDTH) {
        screen.print(line.toString().strip());
        line.setLength(0);
      }
      line.append(name).append(' ');
    }
    screen.print(line.toString().strip());
  }

  // ---------------------------------------------------------------- typos

  /** The error for a name that the store does not know. */
  ConsoleCommand.Failed noSuchCommand(Words line) {
    List<String> names = new ArrayList<>(table.names());
    names.addAll(store.next(List.of()));
    names.addAll(topics());
    String hint =
        table.find(line.name()).isPresent()
            ? "only the console has it: leave out 'redis'"
            : didYouMean(line, names).orElse("'help' lists them");
    // With no-break spaces, the name is the whole line, which may have a password.
    String name = RawText.decode(line.all().get(0)).replaceFirst("(?s)(\\P{Z}\\p{Z}).+", "$1...");
    return new ConsoleCommand.Failed("there is no command '" + name + "'; " + hint);
  }

  /** Adds a hint to the failure of a line that the store has not seen, and that may be a typo. */
  ConsoleCommand.Failed withoutStore(Words line, ConsoleCommand.Failed failure) {
    return didYouMean(line, table.names())
        .filter(hint -> !isKnownOffline(line))
        .map(hint -> new ConsoleCommand.Failed(failure.getMessage() + ". Or " + hint))
        .orElse(failure);
  }

  private static boolean isKnownOffline(Words line) {
    return line.isIn(CommandTable.SHARED)
        || RedisCommands.all().stream().anyMatch(command -> line.is(command.usage().name()));
  }

  private Optional<String> didYouMean(Words line, List<String> names) {
    return Typos.closest(line.name(), names)
        .map(name -> table.find(name).map(ConsoleCommand::usage).orElse(name))
        .map(usage -> topics().contains(usage) ? "help " + usage : usage)
        .map(usage -> "did you mean '" + usage + "'?");
  }
}
