package synod.tools.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.fixtures.Awkward;

final class RawTextTest {

  @Test
  void splitsAtBlanksOutsideQuotes() throws ConsoleCommand.Failed {
    assertEquals(List.of("put", "a", "1"), Quoting.CONSOLE.words("  put\ta   1 "));
    assertEquals(List.of("put", "a b", ""), Quoting.CONSOLE.words("put 'a b' \"\""));
    assertEquals(List.of("a bc d"), Quoting.CONSOLE.words("a' 'b\"c d\""));
  }

  @Test
  void parsesEscapesOutsideSingleQuotes() throws ConsoleCommand.Failed {
    assertEquals(
        List.of("a\n\r\t\u0000\u00ff\\\""),
        Quoting.CONSOLE.words("\"a\\n\\r\\t\\0\\xff\\\\\\\"\""));
    assertEquals(List.of("a b"), Quoting.CONSOLE.words("a\\ b"));
    assertEquals(List.of("a\\n"), Quoting.CONSOLE.words("'a\\n'"));
  }

  @Test
  void textIsUtf8() throws ConsoleCommand.Failed {
    assertEquals(List.of(RawText.encode("Grüße")), Quoting.CONSOLE.words("Grüße"));
    assertEquals("Grüße", RawText.display(RawText.encode("Grüße")));
  }

  @Test
  void blankLinesAndCommentsHaveNoWords() throws ConsoleCommand.Failed {
    assertEquals(List.of(), Quoting.CONSOLE.words("   "));
    assertEquals(List.of(), Quoting.CONSOLE.words("  # put a 1"));
    assertEquals(List.of("a#b"), Quoting.CONSOLE.words("a#b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "put 'a   | the quote ' at column 5 is not closed",
        "put \"a\\\" | the quote \" at column 5 is not closed",
        "a \"\\n\\xg0\" | only some backslashes of a word are escapes",
        "a \"\\n\\x0\"  | only some backslashes of a word are escapes",
      })
  void reportsInvalidLines(String line, String message) {
    ConsoleCommand.Failed failed =
        assertThrows(ConsoleCommand.Failed.class, () -> Quoting.CONSOLE.words(line));

    assertTrue(failed.getMessage().contains(message), failed::getMessage);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "\"quoted\"", "'", "(none)", " a\\b", "a\nb", "\u0000\u00ff", "\u007f"})
  void parsesWhatItQuotes(String raw) throws ConsoleCommand.Failed {
    assertEquals(List.of(raw), Quoting.CONSOLE.words(RawText.display(raw)));
  }

  @Test
  void readsEachQuotedNameAsOneArgument() throws ConsoleCommand.Failed {
    for (Bytes name : Awkward.names()) {
      String raw = RawText.fromBytes(name.array());

      assertEquals(List.of(raw), Quoting.CONSOLE.words(RawText.quote(raw)));
    }
  }

  @Test
  void quotesAmbiguousValues() {
    assertEquals("a b", RawText.display("a b"));
    assertEquals("\"(none)\"", RawText.display("(none)"));
    assertEquals("\"a\\nb\"", RawText.display("a\nb"));
    assertEquals("\"\\xff\"", RawText.display("\u00ff"));
    assertEquals("\"\"", RawText.display(""));
    assertEquals("\" a\"", RawText.display(" a"));
  }

  @Test
  void sendsNoControlSequenceToTheTerminal() throws ConsoleCommand.Failed {
    String key = RawText.encode("ä\u009b31m");

    assertEquals("\"ä\\xc2\\x9b31m\"", RawText.display(key));
    assertEquals(List.of(key), Quoting.CONSOLE.words(RawText.display(key)));
  }
}
