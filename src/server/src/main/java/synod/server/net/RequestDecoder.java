package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Tokenizes the input of a client, as Redis does (networking.c), and passes the pieces to an {@link
 * Assembler}. The decoder of netty-codec-redis is stricter: it refuses arrays of less than -1
 * elements, which Redis ignores, and lines that end with LF alone, which nc sends.
 */
final class RequestDecoder {
  private static final int MAX_INLINE = 64 * 1024;

  /** The type, a sign, 18 digits and CRLF. */
  private static final int MAX_NUMBER = 22;

  /** The limit of Redis. {@link RequestReader} enforces lower ones. */
  private static final int MAX_STRING = 512 * 1024 * 1024;

  private static final int NONE = -1;
  private static final byte[] NOTHING = {};

  /** The first byte of a TLS handshake. A hostile web server can put commands into a handshake. */
  private static final byte TLS = 0x16;

  /** Invalid RESP: the start of the next request is unknown, so the connection must close. */
  static final class ProtocolError extends DecoderException {
    private static final long serialVersionUID = 1;

    private final boolean http;

    ProtocolError(String reason) {
      this(reason, false);
    }

    private ProtocolError(String reason, boolean http) {
      super(reason);
      this.http = http;
    }

    static ProtocolError http() {
      return new ProtocolError("this is no web server", true);
    }

    boolean isHttp() {
      return http;
    }
  }

  /** Takes the pieces of requests. Each method may throw a {@link ProtocolError}. */
  interface Assembler {
    void beginRequest(long length);

    void beginArgument(int length);

    /** Appends bytes to the current argument. Returns false, and takes none, if it must wait. */
    boolean readContent(byte[] content, int from, int length);

    void endArgument();

    void readInline(String line);

    /** Whether it has all that it wants for now. */
    boolean isComplete();
  }

  private final Assembler reader;
  private byte[] in = NOTHING;
  private int position;

  /** The missing bytes of the current bulk string, or {@link #NONE} between strings. */
  private int missing = NONE;

  RequestDecoder(Assembler reader) {
    this.reader = reader;
  }

  /** Returns a decoder that goes on from the same place, and leaves this one unchanged. */
  RequestDecoder fork(Assembler other) {
    RequestDecoder fork = new RequestDecoder(other);
    fork.in = in;
    fork.position = position;
    fork.missing = missing;
    return fork;
  }

  /**
   * Reads until the assembler is complete. Returns false if the bytes end before that.
   *
   * @throws ProtocolError if the input is invalid; decoding cannot continue
   */
  boolean decode() {
    boolean goesOn = true;
    while (goesOn && position < in.length) {
      goesOn = missing == NONE ? decodeLine() : decodeString();
      if (reader.isComplete()) {
        return true;
      }
    }
    return false;
  }

  /** Copies and releases the buffer. An array is much cheaper to parse. */
  void append(ByteBuf bytes) {
    int rest = in.length - position;
    in = Arrays.copyOfRange(in, position, in.length + bytes.readableBytes());
    position = 0;
    bytes.getBytes(bytes.readerIndex(), in, rest, in.length - rest).release();
  }

  boolean isEmpty() {
    return position == in.length;
  }

  /** Frees the input if all of it is parsed. Returns the bytes still held. */
  int trim() {
    if (isEmpty()) {
      clear();
    }
    return in.length;
  }

  void clear() {
    in = NOTHING;
    position = 0;
  }

  /** Returns whether the string has arrived whole. */
  private boolean decodeString() {
    boolean isWhole = in.length - position >= missing + 2;
    if (isWhole && !isCrLf(position + missing)) {
      throw new ProtocolError("a string is longer than announced");
    }
    int part = Math.min(missing, in.length - position);
    if (!reader.readContent(in, position, part)) {
      return false;
    }
    position += isWhole ? part + 2 : part;
    missing = isWhole ? NONE : missing - part;
    if (isWhole) {
      reader.endArgument();
    }
    return isWhole;
  }

  private boolean isCrLf(int at) {
    return in[at] == '\r' && in[at + 1] == '\n';
  }

  /** Returns whether the line has arrived whole. */
  private boolean decodeLine() {
    byte type = in[position];
    if (type == '*' || type == '$') {
      return decodeLength(type);
    }
    int available = Math.min(MAX_INLINE, in.length - position);
    int length = Unpooled.wrappedBuffer(in).bytesBefore(position, available, (byte) '\n');
    if (length < 0) {
      if (available == MAX_INLINE) {
        throw new ProtocolError("too big inline request");
      }
      return false;
    }
    switch (type) {
      case '+', '-', ':' -> throw new ProtocolError("expected '*' or an inline command");
      case TLS -> throw new ProtocolError("this port does not speak TLS");
      default -> reader.readInline(text(length));
    }
    position += length + 1;
    return true;
  }

  private String text(int length) {
    String line = new String(in, position, length, StandardCharsets.UTF_8);
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  /** Reads a type and a number in one pass. Returns whether their line has arrived whole. */
  private boolean decodeLength(byte type) {
    int start = position;
    int end = Math.min(start + MAX_NUMBER, in.length);
    boolean negative = type == '*' && start + 1 < end && in[start + 1] == '-';
    int from = start + (negative ? 2 : 1);
    int at = from;
    long number = 0;
    for (int digit; at < end && (digit = in[at] - '0') >= 0 && digit <= 9; at++) {
      number = number * 10 + digit;
    }
    boolean isWhole = at + 2 <= end;
    if (!isWhole && end - start < MAX_NUMBER && (at == end || in[at] == '\r')) {
      return false;
    }
    boolean isInRange = number >= 0 && (type == '*' || number <= MAX_STRING); // 19 digits overflow
    if (!isWhole || at == from || !isCrLf(at) || !isInRange) {
      throw new ProtocolError(type == '*' ? "invalid multibulk length" : "invalid bulk length");
    }
    position = at + 2;
    if (type == '*') {
      reader.beginRequest(negative ? -number : number);
    } else {
      missing = (int) number;
      reader.beginArgument(missing);
    }
    return true;
  }
}
