package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.fixtures.Shell;
import synod.fixtures.Tools;

/** {@code mvn clean} deletes the launcher, and the replicas keep running. */
@Tag("full")
@Tag("tools")
class StopAfterCleanIT {
  @Test
  void mavenBuildsTheLauncherAgainAndStopsThem(@TempDir Path copy) throws Exception {
    Tools.need("mvn", "maven");
    String member = "id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d";
    Files.writeString(
        copy.resolve("one.conf"),
        "replicas = [{" + member.formatted(FreePorts.find(3).toArray()) + "}]");
    String setUp =
        "unset MAVEN_BASEDIR; copy='"
            + copy
            + "'; export SYNOD_NO_ARCHIVE=1 SYNOD_CONF=\"$copy/one.conf\" SYNOD_RUN=\"$copy/run\"; ";
    String launcher = setUp + "java -jar target/synod.jar ";
    Shell.run(setUp + "tar --exclude=target -cf - pom.xml .mvn src | tar -C \"$copy\" -xf -");
    try {
      assertEquals(0, Shell.run(launcher + "start").exitCode());

      Shell stop = Shell.run(setUp + "cd \"$copy\" && mvn -B -Pstop");

      assertEquals(0, stop.exitCode(), stop.output());
      assertTrue(stop.output().contains("stopped: 1 process"), stop.output());
    } finally {
      Shell.run(launcher + "stop");
    }
  }
}
