package synod.tools.console;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.Screen;

/** The commands of a console whose screen is a string. */
public abstract class ConsoleFixture {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  public final Screen screen =
      new Screen(new PrintStream(output, true, StandardCharsets.UTF_8), 0, Screen.Style.PLAIN);

  public final Commands commands(Address... replicas) {
    return commands(screen, Path.of("target"), replicas);
  }

  public static Commands commands(Screen on, Path run, Address... replicas) {
    Launcher launcher = new Launcher(Path.of("run-cluster.sh"), on);
    return new Commands(new ClusterClient(List.of(replicas)), on, launcher, run);
  }

  public final String output() {
    return output.toString(StandardCharsets.UTF_8).strip();
  }

  public final List<String> outputLines() {
    return output().lines().toList();
  }
}
