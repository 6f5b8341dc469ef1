package synod.tools.console.remote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import synod.base.UserText;
import synod.client.ErrorCode;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/** A reply in RESP2 or RESP3. */
public sealed interface RespReply {

  /** A value that arrives as text. {@code raw}: as in {@link RawText}. */
  record Text(Text.Kind kind, String raw) implements RespReply {
    /** The type on the wire. The text of a boolean is {@code true} or {@code false}. */
    public enum Kind {
      BULK,
      STATUS,
      VERBATIM,
      DOUBLE,
      BIG_NUMBER,
      BOOLEAN
    }

    public Text(String raw) {
      this(Text.Kind.BULK, raw);
    }
  }

  /** An integer. */
  record Whole(long number) implements RespReply {}

  /** No value. */
  record Nil() implements RespReply {}

  /** An error. */
  record Failure(ErrorCode code, String message) implements RespReply {
    public Failure(String message) {
      this(ErrorCode.of(message), message);
    }

    /** The message without its code. */
    public String detail() {
      return ErrorCode.detail(message);
    }
  }

  /** An aggregate. The items of a map alternate between keys and values. */
  record Items(Items.Kind kind, List<RespReply> items) implements RespReply {
    /** The type on the wire. */
    public enum Kind {
      ARRAY,
      SET,
      MAP,
      PUSH
    }

    public Items(List<RespReply> items) {
      this(Items.Kind.ARRAY, items);
    }
  }

  /** A simple string, such as {@code OK}. */
  static RespReply status(String text) {
    return new Text(Text.Kind.STATUS, text);
  }

  default boolean isError() {
    return this instanceof Failure;
  }

  /** Whether this is an error with that code. */
  default boolean is(ErrorCode code) {
    return this instanceof Failure failure && failure.code() == code;
  }

  /** Fails with the message of an error, and returns any other reply. */
  default RespReply orFail() throws ConsoleCommand.Failed {
    if (this instanceof Failure failure) {
      throw new ConsoleCommand.Failed(failure.message());
    }
    return this;
  }

  /** The bytes of a string, as in {@link RawText}; empty for any other reply. */
  default String raw() {
    return "";
  }

  /** The value of an integer; 0 for any other reply. */
  default long number() {
    return 0;
  }

  /** The items of an array; none for any other reply. */
  default List<RespReply> items() {
    return List.of();
  }

  /** The items of a reply that must be an array. */
  default List<RespReply> array() throws ConsoleCommand.Failed {
    if (this instanceof Items) {
      return items();
    }
    throw new ConsoleCommand.Failed("unexpected answer: " + display());
  }

  /** A value in an array of alternating names and values; {@link Nil} if there is none. */
  default RespReply field(String name) {
    for (int i = 0; i + 1 < items().size(); i += 2) {
      if (items().get(i).raw().equals(name)) {
        return items().get(i + 1);
      }
    }
    return new Nil();
  }

  /** The decoded text of a string. */
  default String text() {
    return this instanceof Text text ? RawText.decode(text.raw()) : String.valueOf(this);
  }

  /** The reply as one line. */
  default String display() {
    return display(RawText::display);
  }

  /** The reply as one line, in which {@code strings} formats each raw string. */
  default String display(UnaryOperator<String> strings) {
    if (this instanceof Items array) {
      return String.join("  ", array.items().stream().map(item -> item.display(strings)).toList());
    }
    if (this instanceof Whole whole) {
      return String.valueOf(whole.number());
    }
    if (this instanceof Failure failure) {
      return UserText.inLine(failure.message());
    }
    return this instanceof Text text ? strings.apply(text.raw()) : "(none)";
  }

  /** The reply as a value for {@code Json}. */
  default Object jsonValue() {
    if (this instanceof Items array) {
      return array.items().stream().map(RespReply::jsonValue).toList();
    }
    if (this instanceof Whole whole) {
      return whole.number();
    }
    if (this instanceof Failure failure) {
      return failure.message();
    }
    return this instanceof Text text ? RawText.jsonValue(text.raw()) : Optional.empty();
  }

  /** The fields of an array of alternating names and values; empty for any other reply. */
  default Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    List<RespReply> items = items();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      fields.put(items.get(i).text(), items.get(i + 1).text());
    }
    return fields;
  }
}
