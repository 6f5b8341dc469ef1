package synod.acl;

import java.util.EnumSet;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Glob;
import synod.commands.usage.KeyAccess;

/**
 * A pattern of keys and what a user may do with them: {@code ~x*} reads and writes, {@code %R~x*}
 * reads, {@code %W~x*} writes.
 */
record KeyPattern(String glob, Set<KeyAccess> access) {
  static final String ANY = "*";
  static final KeyPattern ALL = new KeyPattern(ANY, EnumSet.allOf(KeyAccess.class));

  boolean allows(Bytes key, Set<KeyAccess> needed) {
    return access.containsAll(needed) && matches(glob, key);
  }

  static boolean matches(String glob, Bytes text) {
    return glob.equals(ANY) || new Glob(Bytes.utf8(glob)).matches(text);
  }

  /** False only if it matches no key with this prefix. */
  boolean mayMatchBelow(Bytes prefix) {
    return start().startsWith(prefix) || prefix.startsWith(start());
  }

  /** True only if it matches each key with this prefix that the other pattern matches. */
  boolean includes(KeyPattern other, Bytes prefix) {
    Bytes start = start();
    boolean isPrefix = glob.equals(start.utf8() + ANY);
    return glob.equals(other.glob)
        || (isPrefix && (other.start().startsWith(start) || prefix.startsWith(start)));
  }

  private Bytes start() {
    return Glob.literalStart(Bytes.utf8(glob));
  }

  @Override
  public String toString() {
    if (access.size() == 2) {
      return "~" + glob;
    }
    return (access.contains(KeyAccess.READ) ? "%R~" : "%W~") + glob;
  }
}
