package synod.store.legacy;

import java.util.SortedSet;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.Level;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.Changes;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Removes what a log of the first level could leave in the tables of client sessions. There, a
 * gateway that gave up a command put a new session over an expired one with the same id. The
 * answers, the digest and the deadline of the old one stayed behind.
 *
 * <p>All replicas do this in the first slot of {@link Level#ARGUMENTS}. Some may have replayed the
 * fault, others may have loaded its result from a snapshot. They end in the same state because the
 * records and the time of the slot alone decide. All expired sessions go, since the two kinds of
 * replicas have removed different ones. After a fault the saved outcomes go too: a replica that has
 * replayed it ended some of them early. A wrong checksum tells of the fault on both.
 */
public final class SessionRecount {
  /** The record with the id 0 is no session. */
  private static final Bytes FIRST_SESSION = new ByteWriter(Long.BYTES).putLong(1).done();

  private final Tables tables;
  private final long time;
  private final boolean keepsOutcomes;
  private final Changes changes = new Changes();

  /** The checksum over the records that stay. */
  private long checksum;

  private SessionRecount(StateSummary before, Tables tables, long time) {
    this.tables = tables;
    this.time = time;
    this.checksum = sessionDigest(tables);
    this.keepsOutcomes = before.rules().endsExpiredSessions() || checksum == before.sessions();
  }

  /** Whether this state, of the first level, shows the fault. */
  public static boolean isNeeded(StateSummary summary, Tables tables) {
    return !summary.rules().endsExpiredSessions() && sessionDigest(tables) != summary.sessions();
  }

  /**
   * Changes the tables, and returns the summary with the right checksum over all sessions. Both
   * change in one commit: a snapshot may begin right after it, and its checksum must not tell of a
   * fault.
   */
  public static StateSummary run(StateSummary before, Tables tables, long time) {
    SessionRecount recount = new SessionRecount(before, tables, time);
    recount.deleteAnswersWithout(recount.deleteSessions());
    StateSummary after = before.withCounts(before.keys(), before.digest(), recount.checksum);
    after.stage(recount.changes);
    tables.commit(recount.changes);
    return after;
  }

  /** Returns the ids of the others. */
  private SortedSet<Long> deleteSessions() {
    SortedSet<Long> live = new TreeSet<>();
    tables.scan(
        Table.CLIENTS,
        FIRST_SESSION,
        (key, record) -> {
          long id = ByteReader.of(key).readLong();
          boolean isKept = keepsOutcomes || !isGateways(id);
          if (isKept && deadline(record) >= time) {
            live.add(id);
          } else {
            delete(Table.CLIENTS, key, record);
          }
          return true;
        });
    return live;
  }

  /** The id of a gateway's session is a replica, and an incarnation of 40 bits. Neither is 0. */
  private static boolean isGateways(long id) {
    return id >> 40 > 0 && id << 24 != 0;
  }

  /** The record of a session begins with its timeout and the time of its last use. */
  private static long deadline(Bytes record) {
    ByteReader from = ByteReader.of(record);
    return from.readVarint() + from.readVarint();
  }

  private void deleteAnswersWithout(SortedSet<Long> sessions) {
    tables.scan(
        Table.ANSWERS,
        Bytes.EMPTY,
        (key, answer) -> {
          if (!sessions.contains(ByteReader.of(key).readLong())) {
            delete(Table.ANSWERS, key, answer);
          }
          return true;
        });
  }

  private void delete(Table table, Bytes key, Bytes record) {
    changes.delete(table, key);
    checksum -= Changes.digest(table, key, record);
  }

  /** Computes {@link StateSummary#sessions} from the records. */
  private static long sessionDigest(Tables tables) {
    long[] digest = new long[1];
    for (Table table : Table.values()) {
      if (table.isBesideKeys()) {
        tables.scan(
            table,
            Bytes.EMPTY,
            (key, value) -> {
              digest[0] += Changes.digest(table, key, value);
              return true;
            });
      }
    }
    return digest[0];
  }
}
