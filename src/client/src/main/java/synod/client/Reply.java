package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import synod.client.core.Replies;
import synod.client.core.Replies.Failure;

/**
 * The reply to a command, in the shape that Redis documents for RESP3: nil, a string, a number, a
 * list or an error. A map is a list of alternating keys and values.
 *
 * <p>A method that reads the value throws a {@link CommandException} if the reply is an error, and
 * an {@link IllegalStateException} if it has another shape.
 */
public final class Reply {
  private final Object value;

  Reply(Object value) {
    this.value = value;
  }

  /** Whether there is no value, as for {@code GET} of a missing key. */
  public boolean isNil() {
    return value.equals(Replies.NIL);
  }

  public boolean isError() {
    return value instanceof Failure;
  }

  /** A string as UTF-8, or the digits of a number. */
  public String text() {
    return new String(value instanceof byte[] string ? string : bytes(), UTF_8);
  }

  public byte[] bytes() {
    if (value instanceof Long number) {
      return number.toString().getBytes(UTF_8);
    }
    return as(byte[].class, "a string").clone();
  }

  /**
   * An integer, or a string that holds one.
   *
   * @throws NumberFormatException for any other string
   */
  public long number() {
    return value instanceof byte[] ? Long.parseLong(text()) : as(Long.class, "a number");
  }

  public List<Reply> list() {
    List<?> items = as(List.class, "a list");
    return items.stream().map(Reply::new).toList();
  }

  /** The fields of a reply like that of {@code HGETALL}, in their order. */
  public Map<String, Reply> map() {
    List<Reply> items = list();
    if (items.size() % 2 != 0) {
      throw new IllegalStateException("the reply has an odd number of items, so it is no map");
    }
    Map<String, Reply> fields = new LinkedHashMap<>();
    for (int i = 0; i < items.size(); i += 2) {
      fields.put(items.get(i).text(), items.get(i + 1));
    }
    return Collections.unmodifiableMap(fields);
  }

  Reply orThrow() {
    if (value instanceof Failure failure) {
      throw new CommandException(failure.text());
    }
    return this;
  }

  private <T> T as(Class<T> type, String expected) {
    if (!type.isInstance(orThrow().value)) {
      throw new IllegalStateException("the reply is " + shape() + ", not " + expected);
    }
    return type.cast(value);
  }

  private String shape() {
    if (value instanceof List) {
      return "a list";
    }
    if (isNil()) {
      return "nil";
    }
    return value instanceof Long ? "a number" : "a string";
  }

  @Override
  public String toString() {
    if (value instanceof Failure failure) {
      return "(error) " + failure.text();
    }
    if (isNil()) {
      return "(nil)";
    }
    return value instanceof List ? list().toString() : text();
  }
}
