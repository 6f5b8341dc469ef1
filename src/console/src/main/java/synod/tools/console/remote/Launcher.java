package synod.tools.console.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import synod.base.UserText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * Runs the launcher, which starts and kills the processes of this machine: {@code run-cluster.sh},
 * or {@code synod.jar} where there is no {@code sh}.
 */
public record Launcher(Path script, Screen screen) {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** The script of a console that was given a URL: the processes here may be another cluster. */
  public static final Path NONE = Path.of("");

  /** How the user has started the launcher, for advice that can be typed in a shell. */
  public static String asTyped() {
    String called = System.getProperty("synod.called", "./run-cluster.sh");
    return called.startsWith("java -jar ") ? called : UserText.quoteForShell(called);
  }

  /** Runs a command for one replica, and prints its output. */
  public void run(String command, Address replica) throws ConsoleCommand.Failed {
    run(List.of(command, String.valueOf(replica.id())));
  }

  /** Runs a command, and prints its output. */
  public void run(List<String> arguments) throws ConsoleCommand.Failed {
    if (script.equals(NONE)) {
      throw new ConsoleCommand.Failed(
          "'" + arguments.get(0) + "' acts on this machine, so it needs a console without a URL");
    }
    List<String> command = new ArrayList<>();
    if (script.toString().endsWith(".jar")) {
      command.addAll(List.of(JAVA.toString(), "-XX:TieredStopAtLevel=1", "-jar"));
    }
    command.add(script.toString());
    command.addAll(arguments);
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      process.inputReader().lines().forEach(screen::print);
      int code = process.waitFor();
      if (code != 0) {
        throw new ConsoleCommand.Failed(
            script.getFileName() + " " + arguments.get(0) + " ended with code " + code);
      }
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(script + " cannot be run: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConsoleCommand.Failed("interrupted");
    }
  }
}
