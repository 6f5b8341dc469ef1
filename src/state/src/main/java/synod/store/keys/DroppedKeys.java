package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;

/** Deletes the keys of flushed databases, up to the quota of one round of clean-up. */
final class DroppedKeys {
  private final Prices prices;
  private long budget;

  private DroppedKeys(Prices prices) {
    this.prices = prices;
    this.budget = prices.quotas().flushedBytes();
  }

  /** Runs one round between two commands, and returns whether it has used up its quota. */
  static boolean deleteSome(StagedDatabases databases, Prices prices) {
    DroppedKeys sweep = new DroppedKeys(prices);
    Optional<StagedSpace> next = databases.droppedAfter(-1);
    while (next.isPresent() && sweep.budget > 0) {
      sweep.deleteFrom(next.get());
      next = databases.droppedAfter(next.get().space().id());
    }
    return sweep.budget <= 0;
  }

  private void deleteFrom(StagedSpace space) {
    List<Bytes> names = new ArrayList<>();
    space
        .order()
        .scan(
            Bytes.EMPTY,
            (name, record) -> {
              budget -=
                  Math.max(prices.quotas().flushedKeyBytes(), (long) name.size() + record.size());
              return names.add(name) && budget > 0;
            });
    names.forEach(name -> space.key(name).delete());
  }
}
