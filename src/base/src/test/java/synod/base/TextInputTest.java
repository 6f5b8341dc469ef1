package synod.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import synod.fixtures.Awkward;

final class TextInputTest {
  @Test
  void readsEveryEncodingOfUnicode() throws TextInput.NotText {
    for (Named<byte[]> file : Awkward.files("put ä 🐀\n\nget \ufffd\n")) {
      assertEquals(
          List.of("put ä 🐀", "", "get \ufffd"), TextInput.lines(file.getPayload()), file::getName);
    }
  }

  @Test
  void readsFilesThatWereJoined() throws TextInput.NotText {
    assertEquals(List.of("a", "b"), TextInput.lines("\ufeffa\n\ufeffb".getBytes(UTF_8)));
    assertEquals(List.of(), TextInput.lines(new byte[0]));
  }

  @Test
  void namesTheFirstLineInAnotherEncodingThatIsNoComment() {
    assertEquals(
        "line 3 has a letter in another encoding, such as Latin-1: save the text as UTF-8",
        refusal("# Grüße\r\nput a 1\r\nput b Maß"));
    assertEquals(
        "line 2 has a zero byte, as binary data or a part in UTF-16 has: save the text as UTF-8",
        refusal("put a 1\np\0u\0t\0"));
  }

  @Test
  void aValueLosesOnlyItsMarkAndItsLineEnds() {
    assertEquals(" a\nb ", TextInput.withoutLineEnd("\ufeff a\nb \r\n\n"));
  }

  private static String refusal(String latin1) {
    return assertThrows(TextInput.NotText.class, () -> TextInput.lines(latin1.getBytes(ISO_8859_1)))
        .getMessage();
  }
}
