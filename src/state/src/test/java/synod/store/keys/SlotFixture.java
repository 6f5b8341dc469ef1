package synod.store.keys;

import java.util.List;
import synod.base.Bytes;
import synod.commands.CompiledScripts;
import synod.commands.Database.Cursors;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/** Runs slots command by command, for tests that count the work of each. */
final class SlotFixture {
  final Tables tables = new Tables();

  private final Keyspace.Helpers helpers =
      new Keyspace.Helpers(new ExpiryIndex(tables), new CompiledScripts(), Cursors.NONE);
  private final int level;
  private StagedSlot slot;
  private Runnable restore;
  private Tables committed = new Tables();

  SlotFixture(int level) {
    this.level = level;
    this.slot = nextSlot();
  }

  private StagedSlot nextSlot() {
    restore = tables.mark(table -> true);
    StateSummary before = StateSummary.read(tables);
    long time = StateMachineFixture.NOW + before.applied();
    StagedSlot next =
        new StagedSlot(tables, helpers, before, new Batch(level, time, time, Bytes.EMPTY));
    next.removeExpired(0);
    return next;
  }

  /** The open slot. */
  StagedSlot staged() {
    return slot;
  }

  Keyspace keys() {
    return slot.keys();
  }

  Reply call(String request) {
    return call(StateMachineFixture.argumentsOf(request));
  }

  Reply call(List<Bytes> arguments) {
    Answer answer =
        AnswerCodec.decode(
            slot.apply(
                StateMachineFixture.SESSION,
                new Command.Call(arguments, StateMachineFixture.LIMITS)));
    return answer instanceof Answer.Refused refused
        ? new Reply.Failure(refused.reason())
        : ((Answer.Replied) answer).reply();
  }

  /** Ends the slot, and begins the next. */
  StateSummary commit() {
    Changes changes = new Changes();
    StateSummary after = slot.finish(changes);
    tables.commit(changes);
    committed = tables.freeze();
    slot = nextSlot();
    return after;
  }

  /** The state after the last slot. The open one has changed the {@link #tables} already. */
  Tables committed() {
    return committed;
  }

  /** Begins the slot anew. */
  void discard() {
    restore.run();
    slot = nextSlot();
  }
}
