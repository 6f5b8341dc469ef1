package synod.client.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Reads RESP2 and RESP3: a whole value with {@link #read}, or its parts, for a caller that skips
 * strings. It never reads ahead, so the caller may go on with the stream in another format. Long
 * replies should come from a {@link ReadBuffer}.
 *
 * <p>The end of the stream is an {@link EOFException}. After any exception the reader may be in the
 * middle of a value, and the stream must be closed.
 */
public final class RespReader {
  private static final int SHOWN_CHARACTERS = 200;

  private final InputStream in;
  private final int maxLine;
  private final int maxBytes;
  private long position;

  /**
   * Makes the caller's values. A map is a list of alternating keys and values, a boolean is 0 or 1,
   * and a double or a big number is a string.
   */
  public record Values<T>(
      Function<byte[], T> string,
      Function<String, T> error,
      LongFunction<T> integer,
      Function<List<T>, T> list,
      Function<List<T>, T> push,
      T nil) {}

  /** The first line of a value. {@code rest} has one char for each byte after the type. */
  public record Header(char type, String rest) {
    /** The rest as UTF-8. */
    public String text() {
      return new String(rest.getBytes(ISO_8859_1), UTF_8);
    }

    /** In RESP2, a string or an array of the length -1 stands for no value. */
    public boolean isNil() {
      return type == '_' || ((type == '$' || type == '*') && rest.equals("-1"));
    }

    /** The bytes of a string, or the items of an array. */
    public long length() throws IOException {
      long length = number();
      if (length < 0 || length >= 1L << 32) {
        throw unexpected();
      }
      return length;
    }

    private long number() throws IOException {
      try {
        return Long.parseLong(rest);
      } catch (NumberFormatException e) {
        throw unexpected();
      }
    }

    /** The error for a line that may not stand here. */
    public IOException unexpected() {
      String line = type + rest.substring(0, Math.min(rest.length(), SHOWN_CHARACTERS));
      return new IOException("not the expected RESP: '" + line.replaceAll("[^ -~]", "?") + "'");
    }
  }

  /** A string of a value is too long to be read. */
  public static final class LongString extends IOException {
    private static final long serialVersionUID = 1;

    private LongString(int maxBytes) {
      super("a string is longer than " + (maxBytes >> 20) + " MiB");
    }
  }

  /** {@code maxBytes}: the bound of a line, and of each string that {@link #read} returns. */
  public RespReader(InputStream in, int maxBytes) {
    this(in, maxBytes, maxBytes);
  }

  /** The same with a bound of its own for a line. */
  public RespReader(InputStream in, int maxLine, int maxBytes) {
    this.in = in;
    this.maxLine = maxLine;
    this.maxBytes = maxBytes;
  }

  /** The number of bytes that this reader has taken from the stream. */
  public long position() {
    return position;
  }

  public <T> T read(Values<T> values) throws IOException {
    Header header = header();
    if (header.isNil()) {
      return values.nil();
    }
    return switch (header.type()) {
      case '+', ',', '(' -> values.string().apply(header.rest().getBytes(ISO_8859_1));
      case '-' -> values.error().apply(header.text());
      case ':' -> values.integer().apply(header.number());
      case '#' -> values.integer().apply(header.rest().equals("t") ? 1 : 0);
      case '$' -> values.string().apply(boundedString(header.length()));
      case '=' -> values.string().apply(withoutFormat(boundedString(header.length())));
      case '*', '~' -> values.list().apply(items(header.length(), values));
      case '%' -> values.list().apply(items(2 * header.length(), values));
      case '>' -> values.push().apply(items(header.length(), values));
      default -> throw header.unexpected();
    };
  }

  /** A verbatim string begins with its format, such as {@code txt:}. */
  private static byte[] withoutFormat(byte[] verbatim) {
    return Arrays.copyOfRange(
        verbatim, Math.min("txt:".length(), verbatim.length), verbatim.length);
  }

  private byte[] boundedString(long length) throws IOException {
    if (length > maxBytes) {
      throw new LongString(maxBytes);
    }
    return string((int) length);
  }

  private <T> List<T> items(long count, Values<T> values) throws IOException {
    List<T> items = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      items.add(read(values));
    }
    return items;
  }

  // ---------------------------------------------------------------- the parts of a value

  public Header header() throws IOException {
    StringBuilder line = readLine();
    return line.isEmpty() ? new Header(' ', "") : new Header(line.charAt(0), line.substring(1));
  }

  /** Reads the string whose header had this length. */
  public byte[] string(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    position += bytes.length;
    expect('\r');
    expect('\n');
    return bytes;
  }

  /** Skips the string whose header had this length. */
  public void skipString(long length) throws IOException {
    long end = position + length;
    while (position < end) {
      // Unlike skip, a read fills the buffer of the stream, and notices its end.
      next();
      position += in.skip(end - position);
    }
    expect('\r');
    expect('\n');
  }

  /**
   * Returns one char for each byte of a line, without its end. A newline alone ends a line too: a
   * server sends these to a replica that waits for its data.
   */
  public String line() throws IOException {
    return readLine().toString();
  }

  private StringBuilder readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = next(); next != '\n'; next = next()) {
      if (next == '\r') {
        expect('\n');
        break;
      }
      if (line.length() == maxLine) {
        throw new IOException("not the expected RESP: a line has no end");
      }
      line.append((char) next);
    }
    return line;
  }

  private void expect(char end) throws IOException {
    if (next() != end) {
      throw new IOException("not the expected RESP: a line or a string does not end with CRLF");
    }
  }

  private int next() throws IOException {
    int next = in.read();
    if (next < 0) {
      throw new EOFException("the connection closed");
    }
    position++;
    return next;
  }
}
