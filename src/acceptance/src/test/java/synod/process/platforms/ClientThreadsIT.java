package synod.process.platforms;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.testing.TestStore;
import synod.threads.BusyVirtualThreads;

/** The Java client with the threads of other JDKs and of larger machines. */
@Tag("full")
@Tag("platforms")
class ClientThreadsIT {
  private static void run(boolean onJdk25, int processors, Class<?> program, String argument)
      throws Exception {
    Path home = onJdk25 ? Workspace.jvm("25") : Path.of(System.getProperty("java.home"));
    new Workspace(Workspace.HOME, Map.of())
        .succeed(
            List.of(
                home + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=" + processors,
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                argument));
  }

  @ParameterizedTest
  @CsvSource({"false, 2", "false, 16", "true, 2", "true, 16"})
  void theContractsHold(boolean onJdk25, int processors) throws Exception {
    run(onJdk25, processors, QuickTests.class, "synod.threads");
  }

  @Test
  void busyVirtualThreadsCostNoLock() throws Exception {
    try (TestStore store = TestStore.start(1)) {
      run(true, 2, BusyVirtualThreads.class, store.addresses().get(0));
    }
  }
}
