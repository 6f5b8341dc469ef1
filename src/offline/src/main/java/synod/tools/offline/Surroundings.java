package synod.tools.offline;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import synod.tools.offline.directories.BackupRestore;

/**
 * What a command sees of its machine, apart from the configuration.
 *
 * @param directory where the paths of the command line begin
 * @param errors gets warnings and progress
 * @param heap the bytes that the heap of each replica will have if so many run here
 */
public record Surroundings(
    Path directory,
    Clock clock,
    RunningReplicas running,
    PrintStream out,
    PrintStream errors,
    IntToLongFunction heap) {
  /** A property with the {@link #heap} of several replicas. One has that of this process. */
  public static final String HEAP = "synod.shared-heap";

  public static Surroundings ofProcess() {
    long own = Runtime.getRuntime().maxMemory();
    IntToLongFunction heap = replicas -> replicas == 1 ? own : Long.getLong(HEAP, own);
    return new Surroundings(
        Path.of(""), Clock.systemUTC(), new Ports(), System.out, System.err, heap);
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
