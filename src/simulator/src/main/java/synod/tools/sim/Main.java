package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import synod.tools.check.CheckCommand;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.sim.world.ReplicaLog;

/** Runs the launcher's commands that need the jar of the simulator. */
public final class Main {
  private static final int WRONG_USE = 2;

  private Main() {}

  /** Takes the name of a command, and then its arguments. */
  public static void main(String[] line) {
    ReplicaLog.showOnlyWarningsOfOthers();
    PrintStream out = new PrintStream(System.out, false, UTF_8);
    int code = run(line[0], List.of(line).subList(1, line.length), out, System.err);
    out.flush();
    System.exit(code);
  }

  /** Returns the exit code. */
  static int run(String command, List<String> args, PrintStream out, PrintStream err) {
    try {
      return switch (command) {
        case "simulate" -> new SimulateCommand(out).run(SimulateOptions.parse(args));
        case "compare" -> new CompareCommand(args).run(out, err);
        case "check" -> CheckCommand.run(Path.of(args.get(0)), out, err);
        default -> throw new IllegalArgumentException("say simulate, compare or check first");
      };
    } catch (WrongUse e) {
      String usage = "usage: " + HelpTable.synopsis(command);
      err.println(command + ": " + e.getMessage().replace("; " + usage, "") + "\n" + usage);
    } catch (IllegalArgumentException | UncheckedIOException e) {
      out.flush();
      err.println(command + ": " + e.getMessage());
    }
    return WRONG_USE;
  }
}
