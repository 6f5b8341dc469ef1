package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/** One gateway sends twelve long scripts in one batch, and another one a short command. */
class WorkQuotaTest {
  private static final long BUSY = new SessionId(new ReplicaId(1), 1).value();
  private static final long OTHER = new SessionId(new ReplicaId(2), 1).value();
  private static final int SCRIPTS = 12;
  private static final Command LONG =
      Command.Call.of(
          "eval", "local n = 0 for i = 1, 500000 do n = n + i end redis.call('incr', 'runs')", "0");

  private final KvStateMachine machine = KvStateMachine.open(new MemoryState());

  /** The scripts, and then the short command. */
  private List<CommandResult> apply(int level) {
    ByteArrayOutputStream commands = new ByteArrayOutputStream();
    for (long number = 1; number <= SCRIPTS; number++) {
      commands.writeBytes(CommandCodec.encode(new CommandId(BUSY, number, 1), LONG).array());
    }
    Command set = Command.Call.of("set", "a", "1");
    commands.writeBytes(CommandCodec.encode(new CommandId(OTHER, 1, 1), set).array());
    Batch batch = new Batch(level, 1, 1, Bytes.of(commands.toByteArray()));
    return machine.apply(machine.applied() + 1, batch);
  }

  private Reply runs() {
    return machine.read(List.of(Bytes.utf8("get"), Bytes.utf8("runs")), Command.CallLimits.NONE);
  }

  @Test
  void defersTheScriptsForWhichASlotHasNoTimeAndRunsEachOnce() {
    List<CommandResult> results = new ArrayList<>(apply(Level.APPLIED_LIMITS));

    CommandResult other = results.removeLast();
    CommandResult last = results.removeLast();
    assertEquals(OTHER, other.session());
    assertFalse(other.wasDeferred());
    assertTrue(last.wasDeferred());
    assertEquals(results.size() + 1, last.number());
    assertEquals(Reply.text("" + results.size()), runs());

    for (int slot = 0; slot < SCRIPTS; slot++) {
      apply(Level.APPLIED_LIMITS);
    }
    assertEquals(Reply.text("" + SCRIPTS), runs());
  }

  @Test
  void aSlotOfAnEarlierLevelRunsAll() {
    List<CommandResult> results = apply(Level.APPLIED_LIMITS - 1);

    assertTrue(results.stream().noneMatch(CommandResult::wasDeferred));
    assertEquals(Reply.text("" + SCRIPTS), runs());
  }
}
