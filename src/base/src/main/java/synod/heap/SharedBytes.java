package synod.heap;

import org.jspecify.annotations.Nullable;

/** Bytes of a message that many clients hold. They count once, until the last one lets go. */
public final class SharedBytes {
  private final long bytes;
  private final @Nullable SharedBytes content;
  private int holders;

  public SharedBytes(long bytes) {
    this(bytes, null);
  }

  private SharedBytes(long bytes, @Nullable SharedBytes content) {
    this.bytes = bytes;
    this.content = content;
  }

  /** These bytes with an envelope of this size around them. Envelopes share their content. */
  public SharedBytes within(long envelope) {
    return new SharedBytes(envelope, this);
  }

  public long size() {
    return bytes + (content == null ? 0 : content.size());
  }

  /** Adds 1 or -1 to the holders. Returns the change of the memory in use, in bytes. */
  long count(int sign) {
    holders += sign;
    boolean changes = holders == (sign > 0 ? 1 : 0);
    return changes ? sign * bytes + (content == null ? 0 : content.count(sign)) : 0;
  }
}
