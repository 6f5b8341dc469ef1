package synod.tools.launcher;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleSession;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.RawText;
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

  private int console(Options options) throws Refused, IOException {
    String file = options.operands().stream().findFirst().orElse(RawText.STANDARD_STREAM);
    if (!file.equals(RawText.STANDARD_STREAM)) {
      try {
        System.setIn(new FileInputStream(file));
      } catch (FileNotFoundException e) {
        throw new Refused(
            Refused.WRONG_USE,
            "cannot read the script " + e.getMessage() + "; a host follows -h, a command 'exec'");
      }
    }
    boolean isInteractive = options.operands().isEmpty() && Terminal.isComplete();
    return session(options).run(isInteractive ? "console" : "script", List.of());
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
    Path script = target.isConfigured() ? installation.script() : Launcher.NONE;
    var locations = new Commands.Locations(script, installation.run());
    return new ConsoleSession(
        target.client(installation), Terminal.screen(), locations, TransferCommands::new);
  }
}
