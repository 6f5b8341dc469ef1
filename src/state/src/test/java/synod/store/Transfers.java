package synod.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.Snapshots.Stage;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/** Creates states for snapshots and transfers snapshots between two storages. */
public final class Transfers {
  static final int PIECE = 1_000;

  private static final int KEYS = 1_000;
  private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

  private Transfers() {}

  /** Applies slots up to this one. Each sets one of a thousand keys. */
  public static KvStateMachine filled(KvStateMachine.Storage store, long slots) {
    KvStateMachine machine = KvStateMachine.open(store);
    for (long slot = machine.applied() + 1; slot <= slots; slot++) {
      machine.apply(slot, put(slot, "key" + slot % KEYS));
    }
    return machine;
  }

  /** Creates a batch that sets keys to the number of the slot. */
  public static Batch put(long slot, String... keys) {
    return put(slot, Bytes.utf8("value of slot " + slot), keys);
  }

  public static Batch put(long slot, Bytes value, String... keys) {
    List<Bytes> arguments = new ArrayList<>(List.of(Bytes.utf8("mset")));
    List.of(keys).forEach(key -> arguments.addAll(List.of(Bytes.utf8(key), value)));
    return of(slot, new Command.Call(arguments, CallLimits.NONE));
  }

  public static Batch of(long slot, Command command) {
    return new Batch(slot, CommandCodec.encode(new CommandId(SESSION, slot, slot), command));
  }

  /** Transfers pieces until the receiver has this many bytes. */
  public static void send(Snapshots from, Snapshots to, long until) {
    Snapshot snapshot = to.incoming().orElseThrow();
    while (to.received() < until && to.stage() == Stage.RECEIVING) {
      int most = (int) Math.min(PIECE, until - to.received());
      Bytes piece = from.read(snapshot, to.received(), most).orElseThrow();
      assertTrue(piece.size() > 0 && piece.size() <= most);
      to.append(piece);
    }
  }

  public static void sendAll(Snapshots from, Snapshots to) {
    send(from, to, to.incoming().orElseThrow().bytes());
  }
}
