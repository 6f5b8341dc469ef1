package synod.tools.console.store;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.client.ErrorCode;
import synod.client.resp.RespReader;
import synod.tools.console.remote.Advice;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.RawText;

/**
 * A reply in RESP2 or RESP3. Unlike {@link RespReply} it keeps its type, which the output shows.
 *
 * @param raw the content of a reply without items, as in {@link RawText}
 * @param items those of a map alternate between keys and values
 */
record WireReply(Type type, String raw, List<WireReply> items) {
  /** The longest string of the Redis protocol. */
  private static final int MAX_BYTES = 512 << 20;

  enum Type {
    STATUS,
    ERROR,
    INTEGER,
    DOUBLE,
    BIG_NUMBER,
    BOOLEAN,
    STRING,
    VERBATIM,
    NIL,
    ARRAY,
    SET,
    MAP,
    PUSH
  }

  static final WireReply OK = new WireReply(Type.STATUS, "OK");

  private WireReply(Type type, String raw) {
    this(type, raw, List.of());
  }

  static WireReply read(InputStream in) throws IOException {
    return read(new RespReader(in, MAX_BYTES));
  }

  private static WireReply read(RespReader reader) throws IOException {
    RespReader.Header header = reader.header();
    if (header.isNil()) {
      return new WireReply(Type.NIL, "");
    }
    return switch (header.type()) {
      case '+' -> new WireReply(Type.STATUS, header.rest());
      case '-' -> new WireReply(Type.ERROR, header.rest());
      case ':' -> new WireReply(Type.INTEGER, header.rest());
      case ',' -> new WireReply(Type.DOUBLE, header.rest());
      case '(' -> new WireReply(Type.BIG_NUMBER, header.rest());
      case '#' -> new WireReply(Type.BOOLEAN, String.valueOf(header.rest().equals("t")));
      case '$' -> new WireReply(Type.STRING, readString(reader, header));
      case '=' ->
          new WireReply(Type.VERBATIM, readString(reader, header).replaceFirst("^...:", ""));
      case '*' -> readItems(reader, Type.ARRAY, header.length());
      case '~' -> readItems(reader, Type.SET, header.length());
      case '%' -> readItems(reader, Type.MAP, 2 * header.length());
      case '>' -> readItems(reader, Type.PUSH, header.length());
      default -> throw header.unexpected();
    };
  }

  private static String readString(RespReader reader, RespReader.Header header) throws IOException {
    if (header.length() > MAX_BYTES) {
      throw header.unexpected();
    }
    return RawText.fromBytes(reader.string((int) header.length()));
  }

  private static WireReply readItems(RespReader reader, Type type, long count) throws IOException {
    List<WireReply> items = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      items.add(read(reader));
    }
    return new WireReply(type, "", items);
  }

  boolean isError() {
    return type == Type.ERROR;
  }

  boolean is(ErrorCode code) {
    return isError() && ErrorCode.of(raw) == code;
  }

  /** The message of an error, with a remedy if the console knows one. */
  String message() {
    return Advice.on(new RespReply.Failure(RawText.decode(raw)));
  }

  /** A map is an array as in RESP2, because its keys may be binary. */
  Object jsonValue() {
    return switch (type) {
      case NIL -> Optional.empty();
      case INTEGER -> Long.valueOf(raw);
      case BOOLEAN -> Boolean.valueOf(raw);
      case ERROR -> Map.of("error", RawText.decode(raw));
      case ARRAY, SET, MAP, PUSH -> items.stream().map(WireReply::jsonValue).toList();
      case STATUS, DOUBLE, BIG_NUMBER, STRING, VERBATIM -> RawText.jsonValue(raw);
    };
  }
}
