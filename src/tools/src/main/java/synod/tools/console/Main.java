package synod.tools.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import synod.client.Access;
import synod.client.Endpoint;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.cluster.RollingRestart;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.Command;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/**
 * Starts the console. {@code run-cluster.sh} calls it with {@link Options}.
 *
 * <p>Exit codes: 0 if all commands succeeded, 1 if one failed. {@code status} has its own: 0 if all
 * replicas are up and the store serves, 1 if it serves and some are down, do not vote or refuse to
 * store more, 2 if it does not serve, 3 if no replica runs, 4 if the console cannot log in.
 */
public final class Main {
  private static final int DEGRADED = 1;
  private static final int NOT_SERVING = 2;
  private static final int NONE_RUNS = 3;
  private static final int CANNOT_LOG_IN = 4;

  private final Options options;
  private final Screen screen;
  private final Commands commands;

  private Main(Options options) {
    this.options = options;
    PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
    this.screen =
        new Screen(
            out, options.width(), options.colour() ? Screen.Style.COLOUR : Screen.Style.PLAIN);
    this.commands =
        new Commands(
            options.client(), screen, new Launcher(options.launcher(), screen), options.run());
  }

  public static void main(String[] commandLine) throws IOException {
    System.exit(run(System.getenv(), commandLine));
  }

  /** Returns the exit code. The environment may hold the user, the password and certificates. */
  public static int run(Map<String, String> environment, String... commandLine) throws IOException {
    InputStream input = System.in;
    try {
      return new Main(Options.parse(environment, commandLine)).run();
    } finally {
      System.setIn(input);
    }
  }

  private int run() throws IOException {
    if (!options.commands().stream().allMatch(commands::isText)) {
      return 1;
    }
    return switch (options.mode()) {
      case "exec" -> execute(options.commands());
      case "status" -> status();
      case "train" ->
          execute(List.of("status", "put a 1", "get a", "delete a", "log", "help"))
              + Prompt.train(commands);
      case "script" -> commands.runScript(takeInput()) ? 0 : 1;
      case "rolling" -> restartAll();
      case "console" -> {
        takeInput();
        yield Prompt.run(commands, options.run());
      }
      // A command of the console with its arguments, such as: explain leader.
      default -> run(options.mode(), () -> commands.run(options.arguments())) ? 0 : 1;
    };
  }

  /** The standard input has the commands, so none of them may read its data there. */
  private static InputStream takeInput() {
    InputStream commands = System.in;
    System.setIn(
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new IOException(
                "the console reads its commands there; use 'run-cluster.sh import -'");
          }

          @Override
          public int read(byte[] into, int from, int count) throws IOException {
            return read();
          }
        });
    return commands;
  }

  private int execute(List<String> lines) throws IOException {
    boolean succeeded = true;
    for (String line : lines) {
      succeeded &= run(line.strip().split(" ", 2)[0], () -> commands.run(line));
    }
    return succeeded ? 0 : 1;
  }

  /** These draw on the terminal, ask there, or tidy up after Ctrl-C. */
  private boolean run(String name, BooleanSupplier command) throws IOException {
    boolean needsTerminal = List.of("top", "demo", "delete", "import").contains(name);
    return (needsTerminal && options.width() > 0)
        ? Prompt.runOne(commands, command)
        : command.getAsBoolean();
  }

  /** For the launcher, which has checked that all replicas run on this machine. */
  private int restartAll() {
    try {
      new RollingRestart(commands.client(), screen, new Launcher(options.launcher(), screen)).run();
      return 0;
    } catch (Command.Failed e) {
      screen.printError(commands.client().causeOf(e).getMessage());
      return 1;
    }
  }

  private int status() {
    ClusterStatus status = ClusterStatus.querySettled(commands.client().replicas());
    if (options.commands().contains("--json")) {
      screen.beginJson();
    }
    boolean isImporting = status.printTo(screen);
    screen.endJson();
    if (status.areAllDown()) {
      return NONE_RUNS;
    }
    return switch (status.verdict().service()) {
      case WHOLE -> isImporting ? DEGRADED : 0;
      case DEGRADED -> DEGRADED;
      case ELECTING, NO_QUORUM -> NOT_SERVING;
      case UNKNOWN -> CANNOT_LOG_IN;
    };
  }

  /**
   * The command line.
   *
   * @param run the directory for the command history and for pictures
   * @param width of the terminal; 0 if the output goes to a file or a pipe
   * @param mode {@code console}, {@code script} (reads commands from standard input), {@code exec},
   *     {@code status}, {@code train}, {@code rolling}, or a command of the console, whose
   *     arguments follow
   */
  private record Options(
      ClusterClient client,
      Path launcher,
      Path run,
      int width,
      boolean colour,
      String mode,
      List<String> commands) {

    /** The command that {@code mode} begins, in the bytes of {@link RawText}. */
    private List<String> arguments() {
      return Stream.concat(Stream.of(mode), commands.stream()).map(RawText::encode).toList();
    }

    /**
     * Parses {@code --replicas LIST --launcher FILE --run DIRECTORY [--width N] [--colour] MODE
     * [COMMAND...]}. {@code --detours LIST} has further addresses of these replicas, and {@code
     * --url URLS} takes the place of both lists and of the launcher.
     */
    private static Options parse(Map<String, String> environment, String[] commandLine) {
      Access access = Access.of(environment);
      List<Address> replicas = List.of();
      List<Address> detours = List.of();
      List<Endpoint> urls = List.of();
      Path launcher = Path.of("run-cluster.sh");
      Path run = Path.of("run");
      int width = 0;
      boolean colour = false;
      int at = 0;
      while (at < commandLine.length && commandLine[at].startsWith("--")) {
        switch (commandLine[at]) {
          case "--replicas" -> replicas = Address.parseList(commandLine[++at], access);
          case "--detours" -> detours = Address.parseList(commandLine[++at], access);
          case "--url" -> urls = Endpoint.parseList(commandLine[++at]);
          case "--launcher" -> launcher = Path.of(commandLine[++at]);
          case "--run" -> run = Path.of(commandLine[++at]);
          case "--width" -> width = Integer.parseInt(commandLine[++at]);
          case "--colour" -> colour = true;
          default -> throw new IllegalArgumentException("unknown option " + commandLine[at]);
        }
        at++;
      }
      List<String> rest = new ArrayList<>(List.of(commandLine).subList(at, commandLine.length));
      String mode = rest.isEmpty() ? "console" : rest.remove(0);
      ClusterClient client =
          urls.isEmpty()
              ? new ClusterClient(replicas, detours)
              : new ClusterClient(Address.of(urls, access)).inDatabase(Endpoint.database(urls));
      return new Options(
          client, urls.isEmpty() ? launcher : Launcher.NONE, run, width, colour, mode, rest);
    }
  }
}
