package synod.server.call;

import java.util.Comparator;
import synod.base.Bytes;

/**
 * What one {@code SYNOD WATCH} covers. The watches of a kind are in the order of their keys.
 *
 * @param owner empty unless the kind {@linkplain Kind#hasOwner has one}
 */
public record Watch(Kind kind, Bytes key, Bytes owner) implements Comparable<Watch> {
  private static final Comparator<Watch> ORDER =
      Comparator.comparing(Watch::kind).thenComparing(Watch::key).thenComparing(Watch::owner);

  public enum Kind {
    KEY,
    PREFIX,
    /** The changes that give a lock to one owner, or leave it free. */
    OWNER,
    /** The changes that give any key with a prefix to one owner. */
    OWNER_IN_PREFIX;

    public boolean hasOwner() {
      return this == OWNER || this == OWNER_IN_PREFIX;
    }

    public boolean isOfPrefix() {
      return this == PREFIX || this == OWNER_IN_PREFIX;
    }
  }

  /**
   * How a watch begins.
   *
   * @param from the first version to report
   * @param hasMarks whether a {@code mark} follows its changes
   * @param skipsRenewals whether it leaves out the renewals of locks
   */
  public record Options(long from, boolean hasMarks, boolean skipsRenewals) {}

  public static Watch ofKey(Bytes key) {
    return new Watch(Kind.KEY, key, Bytes.EMPTY);
  }

  public static Watch ofPrefix(Bytes prefix) {
    return new Watch(Kind.PREFIX, prefix, Bytes.EMPTY);
  }

  public static Watch ofOwner(Bytes key, Bytes owner) {
    return new Watch(Kind.OWNER, key, owner);
  }

  public static Watch ofOwnerInPrefix(Bytes prefix, Bytes owner) {
    return new Watch(Kind.OWNER_IN_PREFIX, prefix, owner);
  }

  @Override
  public int compareTo(Watch other) {
    return ORDER.compare(this, other);
  }
}
