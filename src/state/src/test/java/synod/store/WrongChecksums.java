package synod.store;

import synod.base.Bytes;
import synod.store.encoding.ByteWriter;
import synod.store.sessions.SavedAnswer;
import synod.store.tables.Changes;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** Makes states that a fault of the state machine could leave behind. */
public final class WrongChecksums {
  private WrongChecksums() {}

  /** One key more than there is. */
  public static void ofKeys(Tables state) {
    StateSummary right = StateSummary.read(state);
    Changes changes = new Changes();
    right.withCounts(right.keys() + 1, right.digest(), right.sessions()).stage(changes);
    state.commit(changes);
  }

  /** An answer that belongs to no session, in checksums that agree. */
  public static void ofNoSession(Tables state) {
    Changes changes = new Changes();
    Bytes key = new ByteWriter(2 * Long.BYTES).putLong(77).putLong(1).done();
    changes.putOfSession(Table.ANSWERS, key, SavedAnswer.sealed().encode(), 0);
    StateSummary before = StateSummary.read(state);
    before
        .withCounts(
            before.keys(), before.digest(), before.sessions() + changes.sessionDigestChange())
        .stage(changes);
    state.commit(changes);
  }
}
