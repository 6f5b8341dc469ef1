package synod.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files with the keys of earlier versions. */
final class RenamedKeysTest {
  private static final String ONE =
      "replicas = [{ id = 1, host = localhost, artery-port = 1, link-port = 3, door-port = 2 }]\n";

  @TempDir Path directory = Path.of("");

  private static Settings parse(String text) throws BadSettings {
    return Settings.parse(text, Map.of());
  }

  private static String refusal(String text) {
    return assertThrows(BadSettings.class, () -> parse(text)).getMessage();
  }

  @Test
  void formerNamesHaveTheSameEffect() throws BadSettings {
    String values =
        """
         { max-key = 1 KiB, max-value = 2 MiB, max-in-flight = 5 MiB, max-memory = 9 MiB
           max-connections = 7, tcp-keepalive = 3 s, slowlog-slower-than = 5 ms, monitor = true
           requirepass = first, rescue = last }
        """;

    Settings former = parse(ONE + "door" + values);

    assertEquals(parse(ONE.replace("door-port", "client-port") + "clients" + values), former);
    assertEquals(7, former.live().maxConnections());
    assertEquals(List.of(), former.warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "door.max-key = 1 TiB | :2: door.max-key = \"1 TiB\"; allowed",
        "door.max-key = null | door.max-key = null; allowed",
        "door.max-kee = 1 B | :2: door.max-kee is no key; allowed: one of clients.max-key,",
        "door.rescue = 7 | :2: door.rescue is no password",
        "door.rescue = a#b | :2: door.rescue ends at a #",
        "door.max-in-flight = 20 MiB | :2: links.max-mailbox = 16 MiB with door.max-in-flight",
        "door.max-memory = 1 MiB | :2: door.max-memory = 1 MiB with clients.max-in-flight",
        "clients.max-key = 1 B, door.max-key = x | :2: door.max-key = \"x\"; allowed",
        "clients.max-key = x, door.max-key = 1 B | :2: clients.max-key = \"x\"; allowed",
      })
  void anErrorNamesTheKeyAsItIsWritten(String line, String error) {
    String refusal = refusal(ONE + line);

    assertTrue(refusal.contains(error), refusal);
    assertEquals(1, refusal.lines().count(), refusal);
  }

  @Test
  void anErrorNamesThePortAsItIsWritten() {
    String refusal = refusal(ONE.replace("door-port = 2", "door-port = 1"));

    assertTrue(refusal.contains("replicas[0].door-port = 1 is taken"), refusal);
  }

  @Test
  void bothNamesMayHaveTheSameValue() throws BadSettings {
    Settings settings = parse(ONE + "door.max-key = 1024 B, clients.max-key = 1 KiB");

    assertEquals(1024, settings.server().maxKey());
  }

  @Test
  void differentValuesUnderBothNamesAreRefused() {
    assertEquals(
        "(text):3: clients.max-key differs from door.max-key at (text):2, which is its former"
            + " name; allowed: one of them",
        refusal(ONE + "door.max-key = 1 KiB\nclients.max-key = 2 KiB"));
    String ports = refusal(ONE.replace("door-port", "client-port = 4, door-port"));
    assertTrue(ports.contains("[0].client-port differs from replicas[0].door-port"), ports);
  }

  @Test
  void aLaterLineThatReturnsToTheDefaultIsNotIgnored() {
    assertTrue(refusal(ONE + "door.monitor = true\nclients.monitor = false").contains("differs"));
    assertTrue(refusal(ONE + "clients.monitor = true\ndoor.monitor = false").contains("differs"));
  }

  @Test
  void differentPasswordsAreNotShown() {
    String refusal = refusal(ONE + "door.requirepass = s3cret1\nclients.requirepass = s3cret2");

    assertTrue(refusal.contains("clients.requirepass differs from door.requirepass"), refusal);
    assertFalse(refusal.contains("s3cret"), refusal);
  }

  @ParameterizedTest
  @CsvSource({
    "conf/synod.conf, door",
    "src/server/src/test/resources/released/9c92186-synod.conf, clients"
  })
  void aShippedFileCanBeIncludedOrExtended(Path shipped, String group) throws Exception {
    String line = group + ".max-value = 2 MiB\n";
    String text = Files.readString(shipped);
    write("own.conf", line);

    for (String file :
        List.of(
            "include \"" + shipped.toAbsolutePath().toString().replace('\\', '/') + "\"\n" + line,
            text + line,
            text + "include \"own.conf\"\n")) {
      assertEquals(2 << 20, Settings.load(write("synod.conf", file), Map.of()).server().maxValue());
    }
  }

  @Test
  void anErrorInAnIncludedFileNamesThatFile() throws IOException {
    Path own = write("own.conf", "\n\ndoor.max-key = x\n");
    Path file = write("synod.conf", ONE + "include \"own.conf\"\n");

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));

    assertTrue(bad.getMessage().startsWith(own + ":3: door.max-key"), bad::getMessage);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }
}
