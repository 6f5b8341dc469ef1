package synod.tools.console;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/** The commands of a console whose screen is a string. */
public abstract class ConsoleFixture {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  public final Screen screen =
      new Screen(new PrintStream(output, true, StandardCharsets.UTF_8), 0, Screen.Style.PLAIN);

  /** A console without import and export. */
  public static final Transfers.Factory NO_TRANSFERS =
      (client, on, launcher, question) ->
          new Transfers() {
            @Override
            public List<ConsoleCommand> commands() {
              return List.of();
            }

            @Override
            public void finishOnEnter(BooleanSupplier wasPressed) {}

            @Override
            public boolean printUnfinished(Address replica) {
              return false;
            }
          };

  protected Transfers.Factory transfers() {
    return NO_TRANSFERS;
  }

  public final Commands commands(Address... replicas) {
    return commands(screen, Path.of("target"), transfers(), replicas);
  }

  public static Commands commands(Screen on, Path run, Address... replicas) {
    return commands(on, run, NO_TRANSFERS, replicas);
  }

  private static Commands commands(
      Screen on, Path run, Transfers.Factory transfers, Address... replicas) {
    var locations = new Commands.Locations(Path.of("run-cluster.sh"), run);
    return new Commands(new ClusterClient(List.of(replicas)), on, locations, transfers);
  }

  public final String output() {
    return output.toString(StandardCharsets.UTF_8).strip();
  }

  public final List<String> outputLines() {
    return output().lines().toList();
  }
}
