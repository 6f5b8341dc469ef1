package synod.tools.offline;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.OptionalLong;
import synod.storage.BackupRestore;

/**
 * What a command sees of its machine, apart from the configuration.
 *
 * @param directory where the paths of the command line begin
 * @param errors gets warnings and progress
 */
public record Surroundings(
    Path directory, Clock clock, RunningReplicas running, PrintStream out, PrintStream errors) {

  public static Surroundings ofProcess() {
    return new Surroundings(Path.of(""), Clock.systemUTC(), new Ports(), System.out, System.err);
  }

  /** The absolute path for an argument. */
  public Path path(String argument) {
    return directory.resolve(argument).toAbsolutePath().normalize();
  }

  /** The clock, and the value of {@code --above}. */
  public BackupRestore.Known known(OptionalLong above) {
    return new BackupRestore.Known(clock.millis(), above, 0);
  }
}
