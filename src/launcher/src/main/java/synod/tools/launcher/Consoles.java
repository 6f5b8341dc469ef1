package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.UserText;
import synod.system.OperatingSystem;
import synod.system.Terminal;
import synod.system.TextLines;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleSession;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.TransferCommands;

/** The commands of the launcher that a console runs. Each returns its exit code. */
record Consoles(Installation installation, ConsoleTarget target) {
  int run(CommandLine line) throws Refused, IOException {
    return switch (line.command()) {
      case "console" -> console(line.options());
      case "exec" -> exec(line.options());
      case "status" -> status(line.forConsole());
      default -> session().run(line.command(), line.forConsole());
    };
  }

  /** Runs a mode of {@link ConsoleSession#run} that has no arguments. */
  int run(String mode) throws Refused, IOException {
    return session().run(mode, List.of());
  }

  /** Asks the replicas for the id of their leader. */
  String leader() throws Refused {
    try {
      return String.valueOf(target.client(installation).find("leader").id());
    } catch (ConsoleCommand.Failed e) {
      throw new Refused(Refused.FAILED, e.getMessage());
    }
  }

  /** Asks the replicas whether their quorum needs these. False if they cannot be asked. */
  boolean losesQuorumWithout(List<String> ids) {
    try {
      return ClusterStatus.query(target.client(installation).replicas())
          .verdict()
          .losesQuorumWithout(ids.stream().map(Integer::valueOf).toList());
    } catch (Refused cannotAsk) {
      return false;
    }
  }

  private int console(Options options) throws Refused, IOException {
    String file = options.operands().stream().findFirst().orElse(RawText.STANDARD_STREAM);
    if (!file.equals(RawText.STANDARD_STREAM)) {
      try {
        System.setIn(new FileInputStream(file));
        requireText(Path.of(file));
      } catch (FileNotFoundException e) {
        throw new Refused(
            Refused.WRONG_USE,
            "cannot read the script " + e.getMessage() + "; a host follows -h, a command 'exec'");
      }
    }
    boolean isInteractive = options.operands().isEmpty() && Terminal.isComplete();
    return session(options).run(isInteractive ? "console" : "script", List.of());
  }

  /** A file in another encoding must not run in part. A pipe can be read only once. */
  static void requireText(Path script) throws Refused, IOException {
    if (Files.isRegularFile(script)) {
      try (InputStream in = Files.newInputStream(script)) {
        TextLines text = new TextLines(in);
        while (text.next().isPresent()) {
          // Reading is the check.
        }
      } catch (TextLines.NotText e) {
        throw new Refused(Refused.FAILED, script + ": " + e.getMessage() + ". No line has run");
      }
    }
  }

  private int exec(Options options) throws Refused, IOException {
    List<String> lines = options.operands();
    String json = options.flag(CommandLine.JSON) ? " " + CommandLine.JSON : "";
    List<String> complete =
        lines.stream().map(line -> line.strip().endsWith(json) ? line : line + json).toList();
    ConsoleSession session = session(options);
    if (Terminal.hasKeyboard()) {
      session.requireConsent();
    }
    int exitCode = session.run("exec", complete);
    if (exitCode != 0 && lines.size() > 1 && !lines.get(0).contains(" ")) {
      System.err.println(CommandLine.QUOTES);
    }
    return exitCode;
  }

  private int status(List<String> arguments) throws Refused, IOException {
    int exitCode = session().run("status", arguments);
    if (exitCode != 0 && target.isConfigured() && arguments.isEmpty()) {
      Logs.starts(installation.run().resolve("logs")).forEach(System.out::println);
    }
    return exitCode;
  }

  private ConsoleSession session(Options options) throws Refused {
    return options.flag("--stop-on-error") ? session().stoppingOnError() : session();
  }

  private ConsoleSession session() throws Refused {
    Path launcher = OperatingSystem.hasShell() ? installation.script() : installation.jar();
    Path script = target.isConfigured() ? launcher : Launcher.NONE;
    var locations = new Commands.Locations(script, installation.run());
    return new ConsoleSession(
        target.client(installation), screen(), locations, TransferCommands::new);
  }

  /** Asks a question that is answered with yes or no; empty if no person is there. */
  static Optional<Predicate<String>> person() {
    return Terminal.isComplete() ? Optional.of(Consoles::ask) : Optional.empty();
  }

  private static boolean ask(String question) {
    System.out.print(UserText.inLine(question) + "? [y/N] ");
    System.out.flush();
    try {
      String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
      return answer != null && answer.strip().matches("(?i)y|yes");
    } catch (IOException closed) {
      return false;
    }
  }

  private static Screen screen() {
    return new Screen(
        new PrintStream(System.out, false, Terminal.charset()),
        Terminal.width(ConsoleSession::terminalWidth),
        Terminal.hasColour() ? Screen.Style.COLOUR : Screen.Style.PLAIN);
  }
}
