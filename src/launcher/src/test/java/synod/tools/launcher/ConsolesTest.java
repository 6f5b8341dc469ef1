package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsolesTest {
  @Test
  void aScriptFileIsCheckedToItsEndBeforeItRuns(@TempDir Path directory)
      throws IOException, Refused {
    String script = "put a 1\n".repeat(5000) + "put b Grüße\n";
    Path file = directory.resolve("script");

    Consoles.requireText(Files.writeString(file, script, UTF_16));

    Files.writeString(file, script, ISO_8859_1);
    assertEquals(
        file
            + ": the text is not in UTF-8, nor in UTF-16 with a byte order mark: save it as UTF-8."
            + " No line has run",
        assertThrows(Refused.class, () -> Consoles.requireText(file)).getMessage());
  }
}
