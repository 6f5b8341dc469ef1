package synod.tools.console.store;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * The server's table of commands, for help and completion. It is read on first use, over a
 * connection of its own, so that it also works inside a transaction.
 */
public final class StoreTable {
  public static final Set<String> HELP = Set.of("--help", "-h");

  /** These have no keys or channels, but take any text. */
  private static final Set<String> TAKE_TEXT =
      Set.of("echo", "ping", "auth", "keys", "scan", "synod do");

  /** The fields of {@code COMMAND INFO}. */
  private static final int NAME = 0;

  private static final int ARITY = 1;
  private static final int FLAGS = 2;
  private static final int FIRST_KEY = 3;
  private static final int SUBCOMMANDS = 9;

  private final Connector connector;
  private final Map<String, Shape> shapes = new TreeMap<>();

  /** {@code arity} counts the name too. A negative one is a minimum. */
  private record Shape(String name, int arity, int firstKey, boolean takesData) {
    int nameLength() {
      return name.contains(" ") ? 2 : 1;
    }

    boolean accepts(int words) {
      return arity < 0 ? words >= -arity : words == arity;
    }

    String describeArguments() {
      int count = Math.abs(arity) - nameLength();
      return "It takes "
          + count
          + (count == 1 ? " argument" : " arguments")
          + (arity < 0 ? " or more." : ".")
          + (firstKey == nameLength() ? " The first is a key." : "");
    }
  }

  StoreTable(Connector connector) {
    this.connector = connector;
  }

  /** The commands without their subcommands. */
  public List<String> names() throws ConsoleCommand.Failed {
    return load().keySet().stream().filter(name -> !name.contains(" ")).toList();
  }

  /** The commands or subcommands that may follow some words; none if the store cannot be asked. */
  public List<String> next(List<String> words) {
    String start = words.isEmpty() ? "" : String.join(" ", words).toLowerCase(Locale.ROOT) + " ";
    try {
      return load().keySet().stream()
          .filter(name -> name.startsWith(start))
          .map(name -> name.substring(start.length()))
          .filter(rest -> !rest.contains(" "))
          .toList();
    } catch (ConsoleCommand.Failed e) {
      return List.of();
    }
  }

  /**
   * Whether a line has {@code --help} or {@code -h} where that is no key or value.
   *
   * @param isLiteral whether it may be a key even if it is the only argument
   */
  public boolean asksForHelp(Words line, boolean isLiteral) throws ConsoleCommand.Failed {
    if (line.arguments().stream().noneMatch(HELP::contains)) {
      return false;
    }
    int size = line.all().size();
    return find(line)
        .filter(shape -> shape.takesData() && shape.accepts(size))
        .filter(shape -> isLiteral || (size > shape.nameLength() + 1 && !line.is("del", "unlink")))
        .isEmpty();
  }

  /** The lines that explain a command; none if the store has no such command. */
  public List<String> help(Words command) throws ConsoleCommand.Failed {
    Optional<Shape> found = find(command);
    if (found.isEmpty()) {
      return List.of();
    }
    String name = found.get().name();
    if (load().containsKey(command.name() + " help")) {
      return ask(command.name(), "HELP").stream()
          .map(line -> RawText.decode(line.raw()))
          .filter(line -> line.startsWith(name + " "))
          .toList();
    }
    String summary = ask("COMMAND", "DOCS", name).get(1).items().get(1).raw();
    return List.of(name + " - " + RawText.decode(summary), found.get().describeArguments());
  }

  private Optional<Shape> find(Words line) throws ConsoleCommand.Failed {
    return Optional.ofNullable(
        load().get(load().containsKey(line.subcommand()) ? line.subcommand() : line.name()));
  }

  private Map<String, Shape> load() throws ConsoleCommand.Failed {
    if (shapes.isEmpty()) {
      ask("COMMAND").forEach(this::add);
    }
    return shapes;
  }

  private void add(RespReply info) {
    List<RespReply> fields = info.items();
    if (fields.size() <= SUBCOMMANDS) {
      return;
    }
    String name = fields.get(NAME).raw().replace('|', ' ');
    int firstKey = (int) fields.get(FIRST_KEY).number();
    List<String> flags = fields.get(FLAGS).items().stream().map(RespReply::raw).toList();
    boolean takesData =
        firstKey > 0
            || flags.contains("movablekeys")
            || flags.contains("pubsub")
            || TAKE_TEXT.contains(name);
    shapes.put(name, new Shape(name, (int) fields.get(ARITY).number(), firstKey, takesData));
    fields.get(SUBCOMMANDS).items().forEach(this::add);
  }

  private List<RespReply> ask(String... question) throws ConsoleCommand.Failed {
    String failure = "the store does not list its commands: ";
    try (RespConnection connection = connector.open()) {
      RespReply reply = connection.callWithin(List.of(question), RespConnection.COMMAND_TIMEOUT_MS);
      if (reply instanceof RespReply.Failure error) {
        throw new ConsoleCommand.Failed(failure + Advice.on(error));
      }
      return reply.items();
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(failure + Advice.on(e));
    }
  }
}
