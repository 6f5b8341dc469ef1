package synod.tools.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.cluster.RollingRestart;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.store.StoreCommands;

/**
 * One run of the console, for the launcher.
 *
 * <p>Exit codes: 0 if all commands succeeded, 1 if one failed. {@code status} has its own: 0 if all
 * replicas are up and the store serves, 1 if it serves and some are down, do not vote, are paused
 * or refuse to store more, 2 if it does not serve, 3 if no replica runs, 4 if the console cannot
 * log in.
 */
public final class ConsoleSession {
  private static final int DEGRADED = 1;
  private static final int NOT_SERVING = 2;
  private static final int NONE_RUNS = 3;
  private static final int CANNOT_LOG_IN = 4;

  private final Screen screen;
  private final Path directory;
  private final Commands commands;
  private boolean stopsOnError;

  /** Makes a console that has not connected yet. */
  public ConsoleSession(
      ClusterClient client,
      Screen screen,
      Commands.Locations locations,
      Transfers.Factory transfers) {
    this.screen = screen;
    this.directory = locations.run();
    this.commands = new Commands(client, screen, locations, transfers);
  }

  /** Measures the terminal of this process, in columns. */
  public static int terminalWidth() {
    return Prompt.width();
  }

  /** Makes the first command that fails end a script. Returns this session. */
  public ConsoleSession stoppingOnError() {
    stopsOnError = true;
    return this;
  }

  /** A person has typed the commands, so a flush asks, or needs --yes if it cannot ask. */
  public void requireConsent() {
    commands.askWith(Question.NOBODY);
  }

  /**
   * Returns the exit code.
   *
   * @param mode {@code console}, {@code script} (reads commands from standard input), {@code exec},
   *     {@code status}, {@code train}, {@code rolling}, or a command of the console
   */
  public int run(String mode, List<String> arguments) throws IOException {
    if (!arguments.stream().allMatch(commands::isText)) {
      return 1;
    }
    return switch (mode) {
      case "exec" -> execute(arguments);
      case "status" -> status(arguments.contains("--json"));
      case "train" ->
          execute(List.of("status", "put a 1", "get a", "type a", "delete a", "log", "help"))
              + Prompt.train(commands);
      case "script" -> new Script(commands, screen, stopsOnError).run(takeInput()) ? 0 : 1;
      case "rolling" -> restartAll();
      case "console" -> {
        takeInput();
        yield Prompt.run(commands, directory);
      }
      default -> {
        List<String> words =
            Stream.concat(Stream.of(mode), arguments.stream()).map(RawText::encode).toList();
        yield runOne(mode, () -> commands.run(words)) ? 0 : 1;
      }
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
    Script.Runner runner =
        line -> runOne(Dispatcher.commandOf(line).name(), () -> commands.run(line));
    return new Script(commands, screen, stopsOnError).run(lines, runner) ? 0 : 1;
  }

  /** These draw on the terminal, ask there, or tidy up after Ctrl-C. */
  private boolean runOne(String name, BooleanSupplier command) throws IOException {
    boolean needsTerminal =
        List.of("top", "demo", "delete", "import").contains(name)
            || StoreCommands.FLUSHES.contains(name);
    return (needsTerminal && screen.width() > 0)
        ? Prompt.runOne(commands, command)
        : command.getAsBoolean();
  }

  /** For the launcher, which has checked that all replicas run on this machine. */
  private int restartAll() {
    try {
      new RollingRestart(commands.client(), screen, commands.launcher()).run();
      return 0;
    } catch (ConsoleCommand.Failed e) {
      screen.printError(commands.client().causeOf(e).getMessage());
      return 1;
    }
  }

  private int status(boolean asJson) {
    ClusterStatus status = ClusterStatus.querySettled(commands.client().replicas());
    if (asJson) {
      screen.beginJson();
    }
    boolean holdsWrites = status.printTo(screen, commands.transfers()::printUnfinished);
    screen.endJson();
    if (status.areAllDown()) {
      return NONE_RUNS;
    }
    return switch (status.verdict().service()) {
      case WHOLE -> holdsWrites ? DEGRADED : 0;
      case DEGRADED -> DEGRADED;
      case ELECTING, NO_QUORUM -> NOT_SERVING;
      case UNKNOWN -> CANNOT_LOG_IN;
    };
  }
}
