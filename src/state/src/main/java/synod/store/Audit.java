package synod.store;

import java.util.Optional;
import synod.base.Bytes;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.Records;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Compares the summary that the state contains with one that is computed anew from every record.
 *
 * @param recorded the summary in the state
 * @param counted the same slot, with keys and digests from the records themselves
 */
public record Audit(StateSummary recorded, StateSummary counted) {

  /** Returns false if some record differs from what was applied. */
  public boolean isConsistent() {
    return recorded.equals(counted);
  }

  /**
   * Whether a replica may begin with this state. A log of the first level can leave a wrong
   * checksum over sessions, which the first slot of the next level counts anew: see {@link
   * synod.store.legacy.SessionRecount}.
   */
  public boolean isUsable() {
    return isConsistent()
        || (!recorded.rules().endsExpiredSessions()
            && recorded.equals(
                counted.withCounts(counted.keys(), counted.digest(), recorded.sessions())));
  }

  /** Reads every record of one moment, while the tables change. */
  public static Audit of(Tables tables) {
    Counter counter = new Counter();
    try (FrozenLeaves leaves = tables.leaves()) {
      leaves.forEach(counter::add);
    }
    return counter.audit();
  }

  /** Takes the records of a state in any order. */
  static final class Counter {
    private Optional<StateSummary> recorded = Optional.empty();
    private long keys;
    private long digest;
    private long sessionDigest;

    Audit audit() {
      StateSummary summary = recorded.orElse(StateSummary.EMPTY);
      return new Audit(summary, summary.withCounts(keys, digest, sessionDigest));
    }

    void add(Records records) {
      Table table = records.table();
      int count = records.count();
      switch (table) {
        case DATA, OTHER_DATA -> {
          keys += count;
          digest += records.digest();
        }
        case SPACES -> {
          records.forEach(this::dropKeys);
          digest += records.digest();
        }
        case ELEMENTS, RUNS -> digest += records.digest();
        case STATE -> records.forEach((key, summary) -> setRecorded(summary));
        default -> sessionDigest += table.isBesideKeys() ? records.digest() : 0;
      }
    }

    private boolean dropKeys(Bytes key, Bytes value) {
      keys -= SpaceDirectory.droppedKeys(key, value);
      return true;
    }

    private boolean setRecorded(Bytes summary) {
      recorded = Optional.of(StateSummary.decode(summary));
      return true;
    }
  }
}
