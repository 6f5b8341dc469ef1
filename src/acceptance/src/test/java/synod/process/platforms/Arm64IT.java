package synod.process.platforms;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.fixtures.Tools;

/** A replica on another processor must compute the same state. QEMU runs Debian's JDK for arm64. */
@Tag("full")
@Tag("platforms")
class Arm64IT {
  @Test
  void theNewestRecordedLevelReplays() throws Exception {
    Tools.need("qemu-aarch64", "qemu-user");
    Path root = Workspace.jvm("arm64");

    String output =
        new Workspace(Workspace.HOME, Map.of())
            .succeed(
                List.of(
                    "qemu-aarch64",
                    "-L",
                    root.toString(),
                    root + "/usr/lib/jvm/java-25-openjdk-arm64/bin/java",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    QuickTests.class.getName(),
                    "synod.store.recorded.RecordedLogsTest#theNewestRecordedLevelHasItsAnswersChargesAndChecksums"));

    assertTrue(output.contains("aarch64: 1 of 1 tests pass"), output);
  }
}
