package synod.tools.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class RepliesTest {
  private static Replies of(String wire) {
    return new Replies(new ByteArrayInputStream(wire.getBytes(US_ASCII)), 0);
  }

  /** Delivers one byte with each read. */
  private static Replies slowly(String wire) {
    return new Replies(
        new ByteArrayInputStream(wire.getBytes(US_ASCII)) {
          @Override
          public synchronized int read(byte[] to, int from, int count) {
            return super.read(to, from, 1);
          }
        },
        0);
  }

  @Test
  void everyReplyWithoutAnErrorIsDone() throws IOException {
    String wire = "+OK\r\n$-1\r\n$0\r\n\r\n:12\r\n$4\r\na\r\nb\r\n+OK\r\n";

    for (Replies replies : new Replies[] {of(wire), slowly(wire)}) {
      for (int i = 0; i < 6; i++) {
        assertEquals(Replies.Outcome.DONE, replies.read());
      }
      assertThrows(EOFException.class, replies::read);
    }
  }

  @Test
  void skipsAValueThatIsLargerThanTheBuffer() throws IOException {
    Replies replies = of("$100000\r\n" + "-".repeat(100_000) + "\r\n+OK\r\n");

    assertEquals(Replies.Outcome.DONE, replies.read());
    assertEquals(Replies.Outcome.DONE, replies.read());
    assertThrows(EOFException.class, replies::read);
  }

  @Test
  void aRefusalIsNotAnUnknownOutcome() throws IOException {
    Replies replies = slowly("-BUSY no leader\r\n-UNKNOWN session=1 number=2 late\r\n-ERR no\r\n");

    assertEquals(Replies.Outcome.REFUSED, replies.read());
    assertEquals("BUSY no leader", replies.error());
    assertEquals(Replies.Outcome.UNKNOWN, replies.read());
    assertEquals("UNKNOWN session=1 number=2 late", replies.error());
    assertEquals(Replies.Outcome.REFUSED, replies.read());
  }

  @Test
  void rejectsInvalidReplies() {
    assertThrows(IOException.class, of("*1\r\n:1\r\n")::read);
    assertThrows(IOException.class, of("HTTP/1.1 400\r\n")::read);
    assertThrows(EOFException.class, of("$5\r\nab")::read);
  }
}
