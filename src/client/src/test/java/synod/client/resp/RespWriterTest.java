package synod.client.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RespWriterTest {
  @Test
  void writesShortLengthsBehindLongOnes() {
    String value = "v".repeat(1090);
    List<String> words = List.of("0123456789", value, "", "k");
    ByteArrayOutputStream request = new ByteArrayOutputStream();

    RespWriter.write(words.stream().map(word -> word.getBytes(US_ASCII)).toList(), request);

    assertEquals(
        "*4\r\n$10\r\n0123456789\r\n$1090\r\n" + value + "\r\n$0\r\n\r\n$1\r\nk\r\n",
        request.toString(US_ASCII));
  }
}
