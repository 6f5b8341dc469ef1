package synod.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Usage;

/** A key in a request, and what the command does with it, as Redis 7 sees it. */
record KeyUse(Bytes key, Set<KeyAccess> access) {
  static List<KeyUse> of(Usage usage, Arguments arguments) {
    List<KeyUse> all = new ArrayList<>();
    for (Bytes key : usage.keys().of(arguments)) {
      all.add(new KeyUse(key, usage.rights().keys().at(all.size(), arguments)));
    }
    return all;
  }
}
