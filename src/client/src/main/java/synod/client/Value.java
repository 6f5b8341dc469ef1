package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The value of a key, and its version. Each change of the key gives it a greater version. */
public final class Value {
  private final long version;
  private final byte[] bytes;

  Value(long version, byte[] bytes) {
    this.version = version;
    this.bytes = bytes;
  }

  /** Reads the reply to {@code SYNOD VERSION}. */
  static Optional<Value> ofReply(Object reply) {
    List<?> items = (List<?>) reply;
    return items.get(1) instanceof byte[] bytes
        ? Optional.of(new Value((Long) items.get(0), bytes))
        : Optional.empty();
  }

  boolean hasBytesOf(Value other) {
    return Arrays.equals(bytes, other.bytes);
  }

  public long version() {
    return version;
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  /** The value as a text in UTF-8. */
  public String text() {
    return new String(bytes, UTF_8);
  }

  @Override
  public boolean equals(Object that) {
    return that instanceof Value value && value.version == version && hasBytesOf(value);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(version);
  }

  @Override
  public String toString() {
    return text() + " (version " + version + ")";
  }
}
