package synod.client.resp;

import java.io.ByteArrayOutputStream;
import java.util.List;

/** Writes requests, which are arrays of strings. */
public final class RespWriter {
  /** A type, the ten digits of an int, and the end of the line. */
  private static final int MAX_HEADER = 13;

  private static final int LINE_END = MAX_HEADER - 2;

  private RespWriter() {}

  public static void write(List<byte[]> arguments, ByteArrayOutputStream to) {
    byte[] line = new byte[MAX_HEADER];
    line[LINE_END] = '\r';
    line[LINE_END + 1] = '\n';
    writeHeader('*', arguments.size(), line, to);
    for (byte[] argument : arguments) {
      writeHeader('$', argument.length, line, to);
      to.writeBytes(argument);
      to.write(line, LINE_END, 2);
    }
  }

  /** Fills the line backwards from its end. */
  private static void writeHeader(char type, int length, byte[] line, ByteArrayOutputStream to) {
    int at = LINE_END;
    int rest = length;
    do {
      line[--at] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
    line[--at] = (byte) type;
    to.write(line, at, MAX_HEADER - at);
  }
}
