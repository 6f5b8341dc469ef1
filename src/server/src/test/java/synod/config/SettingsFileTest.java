package synod.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SettingsFileTest {
  @TempDir Path directory = Path.of("");

  /** Returns the real name of a new file. */
  private Path write(String name, String cluster) throws IOException {
    String replica = "id = 1, host = 127.0.0.1, artery-port = 1, link-port = 2, client-port = 3";
    String text = "cluster = " + cluster + ", replicas = [{ " + replica + " }]";
    return Files.writeString(directory.resolve(name), text).toRealPath();
  }

  /** Kubernetes updates a mounted ConfigMap in this way. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void aReloadFollowsALinkToItsNewTarget() throws IOException, BadSettings {
    Path old = write("old.conf", "before");
    Path link = Files.createSymbolicLink(directory.resolve("synod.conf"), old);
    SettingsFile file = SettingsFile.open(link, Map.of(Settings.CONF, old.toString()));

    Files.delete(old);
    Files.delete(link);
    Files.createSymbolicLink(link, write("new.conf", "after"));

    assertEquals(List.of("cluster"), file.readAgain().needRestart());
  }

  @Test
  void theVariableWinsOverAnotherFileInAReloadToo() throws IOException, BadSettings {
    Map<String, String> environment = Map.of(Settings.CONF, write("a.conf", "named").toString());
    SettingsFile file = SettingsFile.open(write("b.conf", "other"), environment);

    assertEquals(List.of(), file.readAgain().needRestart());
  }
}
