package synod.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.shell.LookAlikes;

/** Lines that were pasted from a web page or a word processor. */
final class LookAlikesTest extends StoreFixture {
  /** Runs a line, and returns its standard error. */
  private String notes(String line) {
    PrintStream before = System.err;
    ByteArrayOutputStream notes = new ByteArrayOutputStream();
    System.setErr(new PrintStream(notes, true, UTF_8));
    try {
      console.run(line);
    } finally {
      System.setErr(before);
    }
    return notes.toString(UTF_8).strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set\u00a0city\u00a0Bern | column 4 has U+00A0 (no-break space), which does not separate",
        "set\u00a0a\u00a01 --json | column 4 has U+00A0 (no-break space)",
        "put city\u202fBern | column 9 has U+202F (narrow no-break space)",
        "\u200bget a | column 1 has U+200B (zero width space), which is invisible",
        "sta\u00adtus | column 4 has U+00AD (soft hyphen), which is invisible",
        "put a \u201cNew York\u201d | column 7 has U+201C (left double quotation mark)",
        "put a \u201eNew York\u201c | column 7 has U+201E (double low-9 quotation mark)",
        "put a \"New York\u201d | the quote \" at column 7 is not closed",
        "delete a \u2013all | column 10 has U+2013 (en dash)",
        "incr a \u22121 | column 8 has U+2212 (minus sign)",
      })
  void anErrorNamesTheCharacter(String line, String error) {
    fails(line, error);
  }

  @Test
  void aLineThatReachesTheStoreIsSentAsTypedWithANote() {
    assertEquals(
        "note: column 7 has U+2018 (left single quotation mark), which does not quote:"
            + " type ' or \", or put the word in quotes to keep it",
        notes("set a \u2018Bern\u2019"));
    assertEquals("\u2018Bern\u2019", ok("get a"));
    assertFalse(notes("set city\u00a0Bern").isEmpty());
    assertFalse(notes("get a\u200b").isEmpty());
  }

  @Test
  void aPasswordBehindANoBreakSpaceIsNotRepeated() {
    fails("auth\u00a0hunter2", "column 5 has U+00A0");

    assertFalse(output().contains("hunter2"), this::output);
  }

  @Test
  void findsACharacterBehindALongTextInQuotes() {
    String line = "set \"" + "a\\\"\u00a0".repeat(100_000) + "\" \u2013x";

    String found = LookAlikes.describeFirst(line).orElseThrow();

    assertTrue(found.startsWith("column 400008 has U+2013"), found);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put a '1\u00a0km \u201cfar\u201d'",
        "put a O\u2019Neil",
        "put Z\u00fcrich\u2013Bern \u0434\u0430",
        "put a \ud83d\udc69\u200d\ud83d\udcbb",
        " # set\u00a0a",
        "auth \u201csecret\u201d"
      })
  void ordinaryTextAndPasswordsGetNoNote(String line) {
    assertEquals("", notes(line));
  }
}
