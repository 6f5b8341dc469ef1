package synod.store.keys;

import synod.base.Bytes;
import synod.commands.HashFields;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.LimitExceeded;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * What one slot does to the keys, in this order: it {@linkplain #removeExpired removes expired
 * keys}, {@linkplain #apply applies} its commands, and {@linkplain #stage collects} all changes for
 * one commit. The tables do not change before that commit.
 */
public final class StagedSlot {
  private final StateSummary before;
  private final Batch batch;
  private final ExpiryIndex expiry;
  private final Keyspace keys;
  private int commands;
  private boolean wasCrowdedOut;

  public StagedSlot(Tables tables, Keyspace.Helpers helpers, StateSummary before, Batch batch) {
    this.before = before;
    this.batch = batch;
    this.expiry = helpers.expiry();
    this.keys = new Keyspace(tables, helpers, before, batch, () -> 0);
  }

  /** The keys after the commands so far. */
  public Keyspace keys() {
    return keys;
  }

  /** Removes expired keys and fields, the keys of flushed databases, and elements without a key. */
  public void removeExpired(int commandsInSlot) {
    SlotEvents.Collector events = keys.events();
    long version = StoredValue.versionBefore(before.applied() + 1);
    expiry.removeExpired(keys.now(), new ExpiredKeys(keys, commandsInSlot));
    keys.useVersion(version);
    events.end(version, "expired");
    expiry.removeExpiredFields(keys.now(), new ExpiredFields(keys, commandsInSlot));
    events.end(version, HashFields.EXPIRED);
    events.notifications().forgetCommand();
    DroppedKeys.deleteSome(keys.databases(), keys.prices());
    if (keys.tables().size(Table.GARBAGE) > 0) {
      keys.elements().deleteGarbage();
    }
  }

  /** Applies the next command and returns the encoded answer. */
  public Bytes apply(Command command) {
    keys.useVersion(StoredValue.version(before.applied() + 1, commands++));
    Bytes answer = answer(command);
    keys.databases().deleteGarbageForWrites();
    keys.events().copyDrafts(false);
    return answer;
  }

  private Bytes answer(Command command) {
    wasCrowdedOut = false;
    try {
      return Calls.apply(command, keys);
    } catch (LimitExceeded limit) {
      wasCrowdedOut = limit.isOfSlot() && commands > 1 && keys.rules().defersForMemory();
      return AnswerCodec.refused(limit.refusal().reply(keys.rules()));
    }
  }

  /** Whether the last command has changed nothing, and would fit at the start of a slot. */
  public boolean wasCrowdedOut() {
    return wasCrowdedOut;
  }

  /** Adds all changed keys and the new summary to the changes of the slot. */
  public StateSummary stage(Changes changes) {
    keys.events().copyDrafts(true);
    long digest = keys.databases().stageWithParts(expiry, changes);
    long sessions = before.sessions() + changes.sessionDigestChange() + keys.side().stage(changes);
    if (keys.side().hasImports() && keys.side().imports().hasEnded()) {
      expiry.rewind();
    }
    if (batch.endsEpoch()) {
      sessions += StoredEpoch.stage(batch, before.applied() + 1, keys.tables(), changes);
      keys.limit().enter(Epoch.decode(batch.commands()));
    }
    sessions += keys.limit().stage(changes);
    StateSummary after =
        before.next(batch, keys.databases().keys(), digest, sessions).withLastTime(keys.lastTime());
    after.stage(changes);
    return after;
  }
}
