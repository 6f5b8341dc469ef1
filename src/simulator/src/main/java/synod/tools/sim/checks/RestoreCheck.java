package synod.tools.sim.checks;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Versions;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.Audit;
import synod.store.KvStateMachine;
import synod.store.StateRepair;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.RestoreOffset;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.State;
import synod.tools.sim.world.World;

/**
 * Restores a backup from the middle of a run after the run, as if the store had been lost. Then it
 * restores a backup of the restored store twice, and then the first backup again. A restored store
 * must not give a version, slot or session id again that a lost store has given (I10): with it a
 * client could change a value that it has never seen. So could a client that rounds a version.
 */
public final class RestoreCheck {
  /** In ms since the beginning of 2026. */
  private static final long START = 365L * 24 * 3600 * 1000;

  /** In ms: a store is not restored, used, lost and restored again in less time. */
  private static final long BETWEEN_RESTORES = 1_000;

  private static final String KEY = "after";

  private final World world;
  private Optional<Tables> backup = Optional.empty();

  public RestoreCheck(World world) {
    this.world = world;
  }

  /** A version, a slot and a session id that a store has given. */
  private record Given(long version, long slot, long session) {
    boolean isAbove(Given other) {
      return version > other.version && slot > other.slot && session > other.session;
    }
  }

  /** Makes the backup from a replica that lives, if there is one. */
  public void backUp() {
    backup =
        world.alive().stream()
            .map(SimulatedReplica::state)
            .filter(state -> !state.isLoading())
            .findFirst()
            .map(State::tables);
  }

  public void check() {
    backup.ifPresent(this::check);
  }

  private void check(Tables saved) {
    long now = START + world.timeline().now() / 1_000;
    Tables first = restoredAbove(next(furthest().state().tables()), saved, now);
    Tables second = restoredAbove(next(first), first, now + BETWEEN_RESTORES);
    Tables third = restoredAbove(next(second), first, now + 2 * BETWEEN_RESTORES);
    restoredAbove(next(third), saved, now + 3 * BETWEEN_RESTORES);
  }

  private static Tables restoredAbove(Given lost, Tables saved, long now) {
    Tables restored = restored(saved, now);
    Given then = next(restored);
    Invariant.check(then.isAbove(lost), "I10: %s is given after a restore, %s before", then, lost);
    Invariant.check(
        then.version() < Versions.FIRST_INEXACT
            || VersionCounter.bound(VersionCounter.toRestore(saved).lead(), new RestoreOffset(0))
                >= Versions.FIRST_INEXACT,
        "I10: a double rounds the version %s after a restore",
        then.version());
    return restored;
  }

  private SimulatedReplica furthest() {
    return world.replicas().stream()
        .max(Comparator.comparingLong(replica -> replica.state().applied()))
        .orElseThrow();
  }

  private static Tables restored(Tables saved, long ms) {
    Tables copy = saved.copy();
    StateRepair.startEpoch(new RestoreOffset(ms), copy);
    Invariant.check(Audit.of(copy).isConsistent(), "I7: of a restored state");
    return copy;
  }

  /** Changes a key and opens a session in a copy, to see what the store gives next. */
  private static Given next(Tables state) {
    KvStateMachine machine = KvStateMachine.open(new MemoryState(state.copy()));
    long session = new SessionId(new ReplicaId(1_000), 1).value();
    var open = new SessionRequest.Open(new SessionRequest.Limits(1_000, Integer.MAX_VALUE));
    apply(machine, new CommandId(session, 1, 1), Command.Call.of("set", KEY, KEY));
    CommandResult result = apply(machine, new CommandId(session, 2, 1), open);
    var opened = (SessionAnswer.Alive) AnswerCodec.decode(result.answer());
    long version = machine.versions(List.of(Bytes.utf8(KEY))).get(0);
    return new Given(version, machine.applied(), opened.session());
  }

  private static CommandResult apply(KvStateMachine machine, CommandId id, Command command) {
    Batch batch = new Batch(0, CommandCodec.encode(id, command));
    return machine.apply(machine.applied() + 1, batch).get(0);
  }
}
