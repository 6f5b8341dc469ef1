package synod.tools.sim.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Awkward;

final class ScriptReadingTest {
  private static final String TEXT =
      "world seed=5 replicas=3 phase1=2 phase2=2\nat 10 kill 1\nrun 100\n----\nany text\n";

  @TempDir Path directory = Path.of("");

  private Script read(byte[] content) throws IOException {
    return Script.read(Files.write(directory.resolve("script.txt"), content));
  }

  @Test
  void readsAScriptHoweverItWasSaved() throws IOException {
    Script plain = read(TEXT.getBytes(ISO_8859_1));
    for (Named<byte[]> file : Awkward.files(TEXT)) {
      assertEquals(plain.lines(), read(file.getPayload()).lines(), file::getName);
    }
  }

  @Test
  void namesAnotherEncoding() {
    byte[] latin1 = TEXT.replace("kill 1", "put a ä").getBytes(ISO_8859_1);

    Exception refusal = assertThrows(IllegalArgumentException.class, () -> read(latin1));

    assertTrue(String.valueOf(refusal.getMessage()).contains("is not in UTF-8"));
  }
}
