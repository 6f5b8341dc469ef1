package synod.system;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Awkward;

final class TextLinesTest {
  @TempDir Path directory = Path.of("");

  private List<String> read(byte[] file) throws IOException {
    return TextLines.of(Files.write(directory.resolve("text"), file));
  }

  @Test
  void readsUtf8AndUtf16WithEachLineEnd() throws IOException {
    for (Named<byte[]> file : Awkward.files("put ä 🐀\n\nget \ufffd\n")) {
      assertEquals(List.of("put ä 🐀", "", "get \ufffd"), read(file.getPayload()), file::getName);
    }
  }

  @Test
  void readsFilesThatWereJoined() throws IOException {
    assertEquals(List.of("a", "b"), read("\ufeffa\n\ufeffb".getBytes(UTF_8)));
  }

  @Test
  void readsFilesThatAreShorterThanAMark() throws IOException {
    assertEquals(List.of(), read(new byte[0]));
    assertEquals(List.of("a"), read(new byte[] {'a'}));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ISO-8859-1",
        "UTF-16LE",
        "UTF-16BE",
        "UTF-32LE",
        "UTF-32BE",
        "X-UTF-32LE-BOM",
        "X-UTF-32BE-BOM"
      })
  void refusesAnotherEncodingWithoutQuotingIt(String encoding) {
    assertRefused("auth Grüße\n".getBytes(Charset.forName(encoding)));
  }

  @Test
  void refusesAPartInUtf16AndHalfOfALetter() {
    assertRefused("put a 1\np\0u\0t\0".getBytes(UTF_8));
    assertRefused(Arrays.copyOf("aä".getBytes(UTF_8), 2));
    assertRefused(Arrays.copyOf("ab".getBytes(UTF_16), 5));
  }

  private void assertRefused(byte[] file) {
    assertEquals(
        "the text is not in UTF-8, nor in UTF-16 with a byte order mark: save it as UTF-8",
        assertThrows(TextLines.NotText.class, () -> read(file)).getMessage());
  }
}
