package synod.tools.launcher;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.LookAlikes;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Syntax;
import synod.tools.console.shell.Typos;

/**
 * A command line of the launcher that fits the synopsis in {@link HelpTable}. Parsing changes
 * nothing, and each request for help becomes the command {@code help} (rule 38).
 *
 * @param command empty for a line without words
 * @param arguments the words after the command, for a program that the launcher starts
 */
record CommandLine(String command, List<String> arguments, Options options) {
  static final String JSON = "--json";

  static final String QUOTES =
      "each argument of exec is a command; quote its words: exec 'put a 1'";

  /** Commands without arguments or a paragraph. Synod's own scripts use the named ones. */
  private static final List<String> UNLISTED = List.of("", "archives", "runs", "train");

  private static final String TARGET = " [--url URL] [-u URL] [-h HOST] [-p PORT]";

  /** The commands that work in one database, and so take -n. */
  private static final List<String> IN_A_DATABASE = List.of("console", "exec", "explain", "import");

  /**
   * Parses the words after the name of the program.
   *
   * @param program that name, for the advice in an error
   */
  static CommandLine parse(List<String> typed, String program) throws WrongUse {
    try {
      return parseInOrder(withCommandFirst(typed), program);
    } catch (WrongUse refused) {
      throw lookAlike(typed)
          .map(found -> refused.getMessage() + ". Note: " + found)
          .map(WrongUse::new)
          .orElse(refused);
    }
  }

  private static Optional<String> lookAlike(List<String> typed) {
    String line = String.join(" ", typed);
    return LookAlikes.describeFirst(line)
        .filter(found -> Endpoint.hidePasswords(line).equals(line))
        .map(found -> "after the program's name, " + found);
  }

  private static CommandLine parseInOrder(List<String> words, String program) throws WrongUse {
    String command = words.get(0);
    requireCommand(words, program);
    List<String> arguments = withNamedUrl(command, words.subList(1, words.size()));
    Syntax syntax = syntax(command, program);
    if (arguments.equals(List.of("--help")) || syntax.asksForHelp(arguments)) {
      // "-h HOST" is no request for help, whatever else is wrong with the line.
      if (arguments.contains("--help") || !namesAHost(arguments)) {
        return help(command, program);
      }
    }
    if (!takesUrl(command)
        && (arguments.contains("--url") || arguments.stream().anyMatch(Endpoint::isUrl))) {
      throw new WrongUse(
          "only the commands of a console take a URL: console, exec, status, import and the like");
    }
    Options options = syntax.parse(arguments);
    if (command.equals("exec")) {
      requireWholeCommands(options.operands());
    }
    return new CommandLine(command, arguments, options);
  }

  /**
   * A script goes on after an error. So {@code exec flushdb 3} and {@code exec help flushall} would
   * delete keys, and {@code exec HOST:PORT ...} would write to the configured cluster.
   */
  private static void requireWholeCommands(List<String> lines) throws WrongUse {
    String before = "";
    for (String line : lines) {
      if (line.matches("\\w+://\\S*|\\S+:\\d+(/\\d+)?")
          && (before.isEmpty() || before.contains(" "))) {
        throw new WrongUse("the address of the replicas follows --url");
      } else if (line.matches("\\d+|\\S*:\\S*")
          || (before.matches("(?i)help|\\?") && line.matches("\\S+"))) {
        throw new WrongUse(QUOTES);
      }
      before = line;
    }
  }

  private static CommandLine help(String topic, String program) throws WrongUse {
    return new CommandLine("help", List.of(topic), syntax("help", program).parse(List.of(topic)));
  }

  /** Whether a word follows {@code -h} that is no option, id of a replica or console command. */
  private static boolean namesAHost(List<String> arguments) {
    int next = arguments.indexOf("-h") + 1;
    return next < arguments.size() && !arguments.get(next).matches("-.*|\\d+|leader|.* .*");
  }

  /** The options of the target may stand before the command, which then defaults to the console. */
  private static List<String> withCommandFirst(List<String> typed) {
    List<String> words = new ArrayList<>(typed.isEmpty() ? List.of("") : typed);
    String first = words.get(0);
    boolean hasOnlyATopic =
        words.size() == 1 || (words.size() == 2 && HelpTable.topics().contains(words.get(1)));
    if (first.equals("--help") || (first.equals("-h") && hasOnlyATopic)) {
      words.set(0, "help");
    } else if (first.equals("--version")) {
      words.set(0, "version");
    }
    int at = 0;
    while (at < words.size() && namesTarget(words.get(at))) {
      at += words.get(at).contains("=") ? 1 : 2;
    }
    boolean hasCommand = at == 0 || (at < words.size() && !words.get(at).startsWith("-"));
    List<String> line = new ArrayList<>(List.of(hasCommand ? words.remove(at) : "console"));
    line.addAll(words.subList(Math.min(at, words.size()), words.size()));
    line.addAll(words.subList(0, Math.min(at, words.size())));
    return line;
  }

  /** The commands that the help lists. */
  static List<String> commands() {
    return HelpTable.topics().stream().filter(topic -> !topic.equals("environment")).toList();
  }

  private static void requireCommand(List<String> words, String program) throws WrongUse {
    String command = words.get(0);
    if (UNLISTED.contains(command) || commands().contains(command)) {
      return;
    }
    String shown = Endpoint.hidePasswords(command).replaceFirst("^(-[^=]*)=.*", "$1");
    String hint =
        Typos.closest(command, commands()).map(one -> " (did you mean '" + one + "'?)").orElse("");
    throw new WrongUse(
        ("there is no command '" + shown + "'" + hint + ": '" + program + " help' names them all;")
            + (" for the console or the store, type: " + program + asExec(words)));
  }

  /**
   * Rewrites {@code get a -p 7001} as {@code -p 7001 exec 'get a'}. A line with another option is
   * not repeated: that of {@code redis-cli} may be {@code -a PASSWORD}.
   */
  private static String asExec(List<String> words) {
    if (words.stream().anyMatch(word -> word.matches("(?s)-\\D.*") && !namesTarget(word))) {
      return " exec 'COMMAND'";
    }
    StringBuilder target = new StringBuilder();
    List<String> command = new ArrayList<>();
    String before = "";
    for (String word : words) {
      String shown = Endpoint.hidePasswords(word);
      if (namesTarget(word) || ConsoleTarget.OPTIONS.contains(before)) {
        target.append(' ').append(UserText.quoteForShell(shown));
      } else {
        command.add(shown.matches("[^\\s'\"]+") ? shown : UserText.quote(shown));
      }
      before = word;
    }
    return target + " exec " + UserText.quoteForShell(String.join(" ", command));
  }

  private static boolean namesTarget(String word) {
    return ConsoleTarget.OPTIONS.contains(word.split("=", 2)[0]);
  }

  static Syntax syntax(String command, String program) {
    if (UNLISTED.contains(command)) {
      return new Syntax(program + " " + command, "");
    }
    String synopsis = HelpTable.synopsis(command);
    String json = synopsis.contains(HelpTable.JSON) ? HelpTable.JSON : "";
    String database = IN_A_DATABASE.contains(command) ? " [-n DATABASE]" : "";
    String shared = json + database + (takesUrl(command) ? TARGET : "");
    return new Syntax(program + " " + synopsis, "(" + HelpTable.parameters(command) + ")" + shared);
  }

  private static boolean takesUrl(String command) {
    return HelpTable.synopsis(command).contains("--url");
  }

  /** Writes {@code status HOST:PORT} as {@code status --url=HOST:PORT}. */
  private static List<String> withNamedUrl(String command, List<String> arguments) {
    if (!HelpTable.synopsis(command).contains(HelpTable.BARE_URL)) {
      return arguments;
    }
    List<String> named = new ArrayList<>();
    String before = "";
    for (String word : arguments) {
      boolean isOperand = !word.startsWith("-") && !ConsoleTarget.OPTIONS.contains(before);
      boolean isUrl = isOperand && word.contains(":") && !new File(word).isFile();
      named.add(isUrl ? "--url=" + word : word);
      before = word;
    }
    return named;
  }

  /** The replicas that the command talks to; {@code variable} is the value of SYNOD_URL. */
  ConsoleTarget target(String variable) throws WrongUse {
    return takesUrl(command) ? ConsoleTarget.of(options, variable) : ConsoleTarget.CONFIGURED;
  }

  /** The arguments for the console's command of the same name, which expects --json last. */
  List<String> forConsole() {
    List<String> words = new ArrayList<>(options.operands());
    options.names().stream().filter(name -> !isForConsoles(name)).forEach(words::add);
    if (options.flag(JSON)) {
      words.add(JSON);
    }
    return words;
  }

  /** For a form of a command that talks to no replica, and so would ignore these options. */
  void requireNoConsole(String form) throws WrongUse {
    for (String name : options.names()) {
      if (isForConsoles(name)) {
        throw new WrongUse(name + " does not go with " + form);
      }
    }
  }

  private static boolean isForConsoles(String option) {
    return option.equals(JSON) || ConsoleTarget.OPTIONS.contains(option);
  }
}
