package synod.client.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bar stands for CRLF. */
final class RespReaderTest {
  private static final int MAX_BYTES = 12;
  private static final RespReader.Values<String> AS_TEXT =
      new RespReader.Values<>(
          bytes -> "<" + new String(bytes, UTF_8).replace("\r\n", "|") + ">",
          error -> "error " + error,
          Long::toString,
          List::toString,
          items -> "push " + items,
          "nil");

  private static byte[] bytes(String wire) {
    return wire.replace("|", "\r\n").getBytes(UTF_8);
  }

  private static RespReader of(String wire) {
    return new RespReader(new ReadBuffer(new ByteArrayInputStream(bytes(wire)), 64), MAX_BYTES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "+caf\u00e9|; <caf\u00e9>",
        "-ERR \u00e9|; error ERR \u00e9",
        ":-1|; -1",
        "$0||; <>",
        "$12|abcde|fghij|; <abcde|fghij>",
        "*3|$-1|*-1|_|; [nil, nil, nil]",
        "~4|#t|#f|,1.5|(12|; [1, 0, <1.5>, <12>]",
        "%1|+a|*0|; [<a>, []]",
        ">1|=5|txt:a|; push [<a>]"
      })
  void readsAValueToItsEndAndNoticesEachCut(String wire, String value) throws IOException {
    ByteArrayInputStream in = new ByteArrayInputStream(bytes(wire + "x"));
    RespReader reader = new RespReader(in, MAX_BYTES);

    assertEquals(value, reader.read(AS_TEXT));
    assertEquals(bytes(wire).length, reader.position());
    assertEquals('x', in.read());
    for (int length = 0; length < bytes(wire).length; length++) {
      RespReader cut = new RespReader(new ByteArrayInputStream(bytes(wire), 0, length), MAX_BYTES);
      assertThrows(EOFException.class, () -> cut.read(AS_TEXT));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"|", "?|", ":x|", "$-2|", "*4294967296|", "$1|ab|", "+a\rb|", "+twelve bytes|"})
  void refusesWhatIsNotResp(String wire) {
    assertThrowsExactly(IOException.class, () -> of(wire).read(AS_TEXT));
  }

  @Test
  void aLineMayHaveALowerBoundThanAString() throws IOException {
    var reader = new RespReader(new ByteArrayInputStream(bytes("$5|hello|+hello|")), 4, MAX_BYTES);

    assertEquals("<hello>", reader.read(AS_TEXT));
    assertThrowsExactly(IOException.class, () -> reader.read(AS_TEXT));
  }

  @Test
  void aStringThatIsTooLongCanBeSkipped() throws IOException {
    String wire = "$13|thirteen long|";
    assertThrows(RespReader.LongString.class, () -> of(wire).read(AS_TEXT));

    RespReader reader = of(wire + "\n:1|");
    reader.skipString(reader.header().length());

    assertEquals(bytes(wire).length, reader.position());
    assertEquals("", reader.line());
    assertEquals("1", reader.read(AS_TEXT));
  }

  @Test
  void readsWhatTheWriterWrites() throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    RespWriter.write(List.of(bytes("SET"), bytes(""), bytes("a|b")), request);

    assertEquals("[<SET>, <>, <a|b>]", of(request.toString(UTF_8)).read(AS_TEXT));
  }
}
