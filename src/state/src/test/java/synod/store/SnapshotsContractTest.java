package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.Snapshots.Stage;
import synod.store.log.Command.CallLimits;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** The contract of {@link Snapshots}, for implementations on disk and in memory. */
public abstract class SnapshotsContractTest {
  /** Returns the storage from which snapshots are made. */
  protected abstract KvStateMachine.Storage maker();

  /** Returns an empty storage. */
  protected abstract KvStateMachine.Storage taker();

  /** Waits until the background work has ended. */
  protected abstract void await(Snapshots snapshots);

  protected Snapshot made(KvStateMachine.Storage store) {
    store.snapshots().make();
    await(store.snapshots());
    return store.snapshots().newest().orElseThrow();
  }

  protected void sendAll(Snapshots from, Snapshots to) {
    Transfers.sendAll(from, to);
    await(to);
  }

  @Test
  void thereIsNoSnapshotAtFirst() {
    Snapshots snapshots = maker().snapshots();

    assertEquals(Optional.empty(), snapshots.newest());
    assertEquals(Optional.empty(), snapshots.incoming());
    assertEquals(0, snapshots.received());
    assertEquals(Optional.empty(), snapshots.read(new Snapshot(1, 2, 3), 0, Transfers.PIECE));
  }

  @Test
  void hasTheSlotThatWasLastApplied() {
    KvStateMachine machine = Transfers.filled(maker(), 20);

    Snapshot first = made(maker());
    machine.apply(21, Transfers.put(21, "later"));
    Snapshot second = made(maker());

    assertEquals(20, first.slot());
    assertEquals(21, second.slot());
    assertNotEquals(first.id(), second.id());
  }

  @Test
  void anInstalledStateEqualsTheOriginal() {
    KvStateMachine machine = Transfers.filled(maker(), 2_500);
    KvStateMachine other = Transfers.filled(taker(), 7);
    Snapshot snapshot = made(maker());

    taker().snapshots().receive(snapshot);
    assertEquals(Optional.of(snapshot), taker().snapshots().incoming());
    sendAll(maker().snapshots(), taker().snapshots());
    assertEquals(Stage.SOUND, taker().snapshots().stage());
    assertEquals(7, other.applied());
    other.install();

    assertEquals(machine.summary(), other.summary());
    assertEquals(machine.summary(), other.audit().counted());
    assertEquals(Optional.empty(), taker().snapshots().incoming());
    assertEquals(
        machine.apply(2_501, Transfers.put(2_501, "a")),
        other.apply(2_501, Transfers.put(2_501, "a")));
    assertEquals(machine.summary(), other.summary());
  }

  @Test
  void givesUpItsKeysBeforeItLoadsTheReceivedOnes() {
    KvStateMachine machine = Transfers.filled(maker(), 500);
    KvStateMachine other = Transfers.filled(taker(), 70);
    List<Bytes> get = List.of(Bytes.utf8("get"), Bytes.utf8("key7"));
    StateSummary before = other.summary();
    long memory = other.memory();
    WeakReference<Tables> old = new WeakReference<>(taker().tables());
    taker().snapshots().receive(made(maker()));
    sendAll(maker().snapshots(), taker().snapshots());
    assertInstanceOf(Reply.Bulk.class, other.read(get, CallLimits.NONE));

    other.load();
    await(taker().snapshots());
    System.gc();

    assertNull(old.get());
    assertEquals(0, taker().tables().size(Table.DATA));
    assertEquals(StoreReader.LOADING, other.read(get, CallLimits.NONE));
    assertTrue(other.hasDueKey(0, List.of(get.get(1)), 0), "WATCH has to wait");
    assertEquals(before, other.summary());
    assertEquals(memory, other.memory());
    assertThrows(Invariant.Violation.class, () -> other.apply(71, Transfers.put(71, "a")));

    assertTrue(other.load());
    other.install();
    assertEquals(machine.summary(), other.audit().counted());
    assertEquals(machine.read(get, CallLimits.NONE), other.read(get, CallLimits.NONE));
  }

  /** A repeat gets its first answer even if the state was installed from a snapshot. */
  @Test
  void containsTheSessions() {
    KvStateMachine machine = Transfers.filled(maker(), 5);
    KvStateMachine other = KvStateMachine.open(taker());
    taker().snapshots().receive(made(maker()));
    sendAll(maker().snapshots(), taker().snapshots());
    other.install();
    Batch repeat = new Batch(9, Transfers.put(5, "key5").commands());

    assertEquals(machine.apply(6, repeat), other.apply(6, repeat));
    assertEquals(machine.summary(), other.summary());
    assertEquals(machine.summary(), other.audit().counted());
  }

  @Test
  void detectsEveryKindOfDamage() {
    Transfers.filled(maker(), 200);
    Snapshot snapshot = made(maker());
    taker().snapshots().receive(snapshot);
    Transfers.send(maker().snapshots(), taker().snapshots(), snapshot.bytes() / 2);
    long at = taker().snapshots().received();

    byte[] piece = maker().snapshots().read(snapshot, at, 1).orElseThrow().array().clone();
    piece[0] ^= 1;
    taker().snapshots().append(Bytes.of(piece));
    sendAll(maker().snapshots(), taker().snapshots());

    assertEquals(Stage.DAMAGED, taker().snapshots().stage());
    assertThrows(Invariant.Violation.class, () -> taker().install());
  }

  @Test
  void discardsAnIncompleteSnapshotWhenAnotherOneArrives() {
    Transfers.filled(maker(), 100);
    Snapshot first = made(maker());
    taker().snapshots().receive(first);
    Transfers.send(maker().snapshots(), taker().snapshots(), Transfers.PIECE);
    KvStateMachine machine = Transfers.filled(maker(), 120);
    Snapshot second = made(maker());

    taker().snapshots().receive(second);

    assertEquals(0, taker().snapshots().received());
    assertEquals(Stage.RECEIVING, taker().snapshots().stage());
    sendAll(maker().snapshots(), taker().snapshots());
    KvStateMachine other = KvStateMachine.open(taker());
    other.install();
    assertEquals(machine.summary(), other.audit().counted());
  }

  @Test
  void discardsAnAbandonedSnapshot() {
    Transfers.filled(maker(), 100);
    Snapshot snapshot = made(maker());
    taker().snapshots().receive(snapshot);
    Transfers.send(maker().snapshots(), taker().snapshots(), Transfers.PIECE);

    taker().snapshots().abandon();
    taker().snapshots().abandon();

    assertEquals(Optional.empty(), taker().snapshots().incoming());
    assertEquals(0, taker().snapshots().received());
    taker().snapshots().receive(snapshot);
    sendAll(maker().snapshots(), taker().snapshots());
    assertEquals(Stage.SOUND, taker().snapshots().stage());
  }
}
