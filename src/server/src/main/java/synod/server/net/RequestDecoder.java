package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import synod.server.call.Request;

/**
 * Finds the pieces of requests in the bytes of a client, as Redis does (networking.c), and returns
 * each request that the {@link RequestReader} makes of them. The decoder of netty-codec-redis is
 * stricter: it refuses arrays of less than -1 elements, which Redis ignores, and lines that end
 * with LF alone, which nc sends.
 */
final class RequestDecoder {
  private static final int MAX_INLINE = 64 * 1024;

  /** The type, a sign, 18 digits and CRLF. */
  private static final int MAX_NUMBER = 22;

  /** The limit of Redis. {@link RequestReader} enforces lower ones. */
  private static final int MAX_STRING = 512 * 1024 * 1024;

  private static final int NONE = -1;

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

  private final RequestReader reader;

  /** Bytes of the open string that have not arrived, or {@link #NONE} between strings. */
  private int missing = NONE;

  RequestDecoder(RequestReader reader) {
    this.reader = reader;
  }

  /**
   * Reads until a request is complete. Null if the bytes end before that.
   *
   * @throws ProtocolError after which no further request can be found
   */
  @Nullable Request decode(ByteBuf in) {
    boolean goesOn = true;
    while (goesOn && in.isReadable() && !reader.isComplete()) {
      goesOn = missing == NONE ? decodeLine(in) : decodeString(in);
    }
    return reader.isComplete() ? reader.take() : null;
  }

  /** Returns whether the string has arrived whole. */
  private boolean decodeString(ByteBuf in) {
    if (in.readableBytes() < missing + 2) {
      int part = Math.min(missing, in.readableBytes());
      missing -= reader.readContent(in, part) ? part : 0;
      return false;
    }
    if (in.getShort(in.readerIndex() + missing) != ReplyEncoder.CRLF) {
      throw new ProtocolError("a string is longer than announced");
    }
    if (!reader.readContent(in, missing)) {
      return false;
    }
    reader.endArgument();
    in.skipBytes(2);
    missing = NONE;
    return true;
  }

  /** Returns whether the line has arrived whole. */
  private boolean decodeLine(ByteBuf in) {
    byte type = in.getByte(in.readerIndex());
    if (type == '*' || type == '$') {
      return decodeLength(in, type);
    }
    int length = in.bytesBefore(Math.min(MAX_INLINE, in.readableBytes()), (byte) '\n');
    if (length < 0) {
      if (in.readableBytes() >= MAX_INLINE) {
        throw new ProtocolError("too big inline request");
      }
      return false;
    }
    switch (type) {
      case '+', '-', ':' -> throw new ProtocolError("expected '*' or an inline command");
      case TLS -> throw new ProtocolError("this port does not speak TLS");
      default -> reader.readInline(text(in, length));
    }
    in.skipBytes(length + 1);
    return true;
  }

  private static String text(ByteBuf in, int length) {
    String line = in.toString(in.readerIndex(), length, StandardCharsets.UTF_8);
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  /** Reads a type and a number in one pass. Returns whether their line has arrived whole. */
  private boolean decodeLength(ByteBuf in, byte type) {
    int start = in.readerIndex();
    int end = Math.min(start + MAX_NUMBER, in.writerIndex());
    boolean negative = type == '*' && start + 1 < end && in.getByte(start + 1) == '-';
    int from = start + (negative ? 2 : 1);
    int at = from;
    long number = 0;
    for (int digit; at < end && (digit = in.getByte(at) - '0') >= 0 && digit <= 9; at++) {
      number = number * 10 + digit;
    }
    boolean isWhole = at + 2 <= end;
    if (!isWhole && end - start < MAX_NUMBER && (at == end || in.getByte(at) == '\r')) {
      return false;
    }
    boolean isInRange = type == '*' || (number >= 0 && number <= MAX_STRING);
    if (!isWhole || at == from || in.getShort(at) != ReplyEncoder.CRLF || !isInRange) {
      throw new ProtocolError(type == '*' ? "invalid multibulk length" : "invalid bulk length");
    }
    in.readerIndex(at + 2);
    if (type == '*') {
      reader.beginRequest(negative ? -number : number);
    } else {
      missing = (int) number;
      reader.beginArgument(missing);
    }
    return true;
  }
}
