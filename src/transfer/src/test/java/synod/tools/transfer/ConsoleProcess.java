package synod.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleSession;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.Screen;

/** A console without the launcher, for replicas on this machine. */
public final class ConsoleProcess {
  private ConsoleProcess() {}

  /** Takes {@code ID@PORT,... LAUNCHER DIRECTORY MODE [ARGUMENT...]}. */
  public static void main(String[] line) throws IOException {
    ConsoleSession console = of(line[0], line[1], line[2], System.out);
    System.exit(console.run(line[3], List.of(line).subList(4, line.length)));
  }

  /** Runs in this process, with one replica. Returns the exit code. */
  public static int run(int port, String mode, String... arguments) throws IOException {
    return of("1@" + port, "run-cluster.sh", "run", System.out).run(mode, List.of(arguments));
  }

  /** A console in this process. The texts are the first three arguments of {@link #main}. */
  public static ConsoleSession of(
      String replicas, String launcher, String directory, OutputStream output) {
    List<Address> addresses =
        Stream.of(replicas.split(","))
            .map(one -> one.split("@"))
            .map(at -> new Address(Integer.parseInt(at[0]), "127.0.0.1", Integer.parseInt(at[1])))
            .toList();
    Screen screen = new Screen(new PrintStream(output, false, UTF_8), 0, Screen.Style.PLAIN);
    var locations = new Commands.Locations(Path.of(launcher), Path.of(directory));
    return new ConsoleSession(
        new ClusterClient(addresses), screen, locations, TransferCommands::new);
  }
}
