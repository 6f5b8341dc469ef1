package synod.process.platforms;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.testing.TestStore;
import synod.threads.BusyVirtualThreads;

/** The Java client with the threads of small and large machines. */
@Tag("full")
@Tag("platforms")
class ClientThreadsIT {
  private static void run(int processors, Class<?> program, String argument) throws Exception {
    new Workspace(Workspace.HOME, Map.of())
        .succeed(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=" + processors,
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                argument));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 16})
  void theContractsHold(int processors) throws Exception {
    run(processors, QuickTests.class, "synod.threads");
  }

  @Test
  void busyVirtualThreadsCostNoLock() throws Exception {
    try (TestStore store = TestStore.start(1)) {
      run(2, BusyVirtualThreads.class, store.addresses().get(0));
    }
  }
}
