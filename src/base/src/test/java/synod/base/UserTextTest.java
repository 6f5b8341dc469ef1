package synod.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.fixtures.Awkward;

final class UserTextTest {
  @Test
  void aValueLosesOnlyItsMarkAndItsLineEnds() {
    assertEquals(" a\nb ", UserText.withoutLineEnd("\ufeff a\nb \r\n\n"));
  }

  @Test
  void everyResultIsOneHarmlessLine() {
    for (Bytes name : Awkward.names()) {
      for (String text :
          List.of(
              UserText.show(name),
              UserText.inLine(name),
              UserText.quote(name),
              UserText.quoteForShell(name.utf8()))) {
        Awkward.assertHarmless(text);
        assertFalse(text.contains("\n"), text);
      }
    }
  }

  @Test
  void leavesOrdinaryTextAlone() {
    assertEquals("Grüße, 世界 😀", UserText.show("Grüße, 世界 😀"));
    assertEquals("C:\\new \"a\"", UserText.inLine("C:\\new \"a\""));
    assertEquals("jobs:größe/7", UserText.quote("jobs:größe/7"));
    assertEquals("/var/lib/synod-1", UserText.quoteForShell("/var/lib/synod-1"));
  }

  @Test
  void escapesEachByteOfAHiddenCharacter() {
    assertEquals("\"ä\\xe2\\x80\\xae\\n\\\\\"", UserText.show("ä\u202e\n\\"));
    assertEquals("a\\xc2\\x9b\\x7f", UserText.inLine("a\u009b\u007f"));
    assertEquals("\"M\\xfc\"", UserText.show(Bytes.of(new byte[] {'M', (byte) 0xfc})));
  }

  @Test
  void quotesWhatCouldBeTakenForMoreThanAName() {
    assertEquals("\"job --all\"", UserText.quote("job --all"));
    assertEquals("\"--json\"", UserText.quote("--json"));
    assertEquals("\"o\\x27brien \\$HOME\"", UserText.quote("o'brien $HOME"));
    assertEquals("\"\"", UserText.quote(""));
  }

  @Test
  void cutsNoCharacterInTwo() {
    assertEquals("a", UserText.start(Bytes.utf8("a😀"), 4).utf8());
    assertEquals("a😀", UserText.start(Bytes.utf8("a😀b"), 5).utf8());
  }

  @Test
  @Tag("full")
  void aShellReadsEachNameAsOneArgument() throws IOException {
    String arguments =
        Awkward.TEXTS.stream().map(UserText::quoteForShell).collect(Collectors.joining(" "));
    Process shell = new ProcessBuilder("bash").start();
    try (OutputStream script = shell.getOutputStream()) {
      script.write(("printf '%s\\0' " + arguments).getBytes(UTF_8));
    }

    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);

    assertEquals(Awkward.TEXTS, List.of(output.split("\0")));
  }
}
