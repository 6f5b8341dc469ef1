package synod.client.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A reader gets the same values and errors from the buffer as from the bare bytes. */
final class ReadBufferTest {
  private static final int MAX_LINE = 8;
  private static final int MAX_BYTES = 12;
  private static final RespReader.Values<String> AS_TEXT =
      new RespReader.Values<>(
          bytes -> new String(bytes, ISO_8859_1),
          error -> "error " + error,
          Long::toString,
          List::toString,
          items -> "push " + items,
          "nil");

  /** The first line and the first string are as long as the limits allow. */
  private static final byte[] REPLIES =
      ("+seven\u00ff\u0080\r\n*3\r\n$12\r\nabcd\u00ff\r\nefghi\r\n$0\r\n\r\n$-1\r\n"
              + "-ERR\r\n>2\r\n:-17\r\n=5\r\ntxt:a\r\n")
          .getBytes(ISO_8859_1);

  private static final String END = "EOFException: the connection closed";

  /** The values, the position of the first error, and that error. */
  private static List<String> readAll(InputStream in) {
    RespReader reader = new RespReader(in, MAX_LINE, MAX_BYTES);
    List<String> results = new ArrayList<>();
    try {
      while (true) {
        results.add(reader.read(AS_TEXT));
      }
    } catch (IOException e) {
      results.add("at " + reader.position());
      results.add(e.getClass().getSimpleName() + ": " + e.getMessage());
      return results;
    }
  }

  /** No read of the stream crosses one of the cuts. */
  private static InputStream split(byte[] bytes, int... cuts) {
    List<InputStream> pieces = new ArrayList<>();
    int from = 0;
    for (int cut : cuts) {
      pieces.add(new ByteArrayInputStream(bytes, from, cut - from));
      from = cut;
    }
    pieces.add(new ByteArrayInputStream(bytes, from, bytes.length - from));
    return new SequenceInputStream(Collections.enumeration(pieces));
  }

  @Test
  void repliesMayBeSplitAtAnyByteForABufferOfAnySize() {
    List<String> expected =
        List.of(
            "seven\u00ff\u0080",
            "[abcd\u00ff\r\nefghi, , nil]",
            "error ERR",
            "push [-17, a]",
            "at " + REPLIES.length,
            END);

    for (int size = 1; size <= REPLIES.length + 1; size++) {
      for (int cut = 0; cut <= REPLIES.length; cut++) {
        assertEquals(
            expected,
            readAll(new ReadBuffer(split(REPLIES, cut), size)),
            "size " + size + ", cut " + cut);
      }
    }
  }

  @Test
  void brokenRepliesFailAtTheSameByteWithTheSameError() {
    byte[] damage = "\r\n$*-039x\u00ff".getBytes(ISO_8859_1);
    Set<String> errors = new TreeSet<>();
    for (int seed = 0; seed < 3000; seed++) {
      Random random = new Random(seed);
      byte[] broken = REPLIES.clone();
      broken[random.nextInt(broken.length)] = damage[random.nextInt(damage.length)];
      broken = Arrays.copyOf(broken, 1 + random.nextInt(broken.length));
      int[] cuts = random.ints(random.nextInt(8), 0, broken.length).sorted().toArray();

      List<String> expected = readAll(new ByteArrayInputStream(broken));
      InputStream buffer = new ReadBuffer(split(broken, cuts), 1 + random.nextInt(40));

      assertEquals(expected, readAll(buffer), "seed " + seed);
      errors.add(expected.getLast());
    }

    for (String error : List.of(END, "LongString", "has no end", "with CRLF", "RESP: '$")) {
      assertTrue(errors.toString().contains(error), error);
    }
  }
}
