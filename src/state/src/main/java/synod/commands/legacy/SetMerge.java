package synod.commands.legacy;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Database;
import synod.commands.MemoryLimit;
import synod.commands.types.SetCommands;
import synod.commands.types.SetOperation;

/** Operations on sets below {@link Level#RANKS}: each set is read whole, and merged in its turn. */
enum SetMerge implements SetCommands.Combiner {
  UNION,
  INTERSECTION,
  DIFFERENCE;

  @Override
  public List<Bytes> apply(List<Bytes> keys, Database database) {
    MemoryLimit limit = MemoryLimit.ofWork(database);
    List<Bytes> result = members(database.key(keys.get(0)), limit);
    for (Bytes key : keys.subList(1, keys.size())) {
      result = merge(result, members(database.key(key), limit));
    }
    return result;
  }

  private static List<Bytes> members(Database.Key key, MemoryLimit limit) {
    return SetOperation.list(key.members(), limit);
  }

  private List<Bytes> merge(List<Bytes> first, List<Bytes> second) {
    List<Bytes> result = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < first.size() || j < second.size()) {
      int order =
          i == first.size() ? 1 : j == second.size() ? -1 : first.get(i).compareTo(second.get(j));
      if (this == UNION || (this == INTERSECTION ? order == 0 : order < 0)) {
        result.add(order <= 0 ? first.get(i) : second.get(j));
      }
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    return result;
  }
}
