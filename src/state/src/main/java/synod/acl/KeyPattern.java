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

  @Override
  public String toString() {
    if (access.size() == 2) {
      return "~" + glob;
    }
    return (access.contains(KeyAccess.READ) ? "%R~" : "%W~") + glob;
  }
}
