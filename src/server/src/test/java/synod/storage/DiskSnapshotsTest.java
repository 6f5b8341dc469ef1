package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.Snapshots.Stage;
import synod.storage.FullDirectory.Contents;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Progress;
import synod.storage.snapshots.IncomingSnapshot;
import synod.store.KvStateMachine;
import synod.store.SnapshotsContractTest;
import synod.store.Transfers;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/** Snapshots on disk keep the contract, and survive crashes and damage. */
class DiskSnapshotsTest extends SnapshotsContractTest {
  private final CloseStack closing = new CloseStack();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Progress progress = Progress.unseen();
  private Path temporary;
  private DurableState maker;
  private DurableState taker;

  @BeforeEach
  void open(@TempDir Path fresh) {
    temporary = fresh;
    maker = open("maker");
    taker = open("taker");
  }

  @AfterEach
  void close() {
    closing.close();
  }

  private DurableState open(String name) {
    FailureLatch latch = new FailureLatch(() -> {}, failures::add, () -> {});
    BackgroundThread background = closing.push(new BackgroundThread("snapshots", latch));
    return DurableState.open(
        Directories.make(temporary.resolve(name)),
        background,
        latch,
        new DurableState.Reports(warnings::add, progress));
  }

  /** Opens a copy as the next process would find it after a kill. */
  private DurableState afterKill(String name, String copy) {
    Directories.copy(temporary.resolve(name), temporary.resolve(copy));
    return open(copy);
  }

  @Override
  protected KvStateMachine.Storage maker() {
    return maker;
  }

  @Override
  protected KvStateMachine.Storage taker() {
    return taker;
  }

  @Override
  protected void await(Snapshots snapshots) {
    maker.await();
    taker.await();
  }

  private Snapshot made() {
    return made(maker);
  }

  private Path madeFile() {
    return DurableFiles.list(temporary.resolve("maker/snapshots")).get(0);
  }

  private Stage received(Snapshot snapshot) {
    taker.snapshots().receive(snapshot);
    sendAll(maker.snapshots(), taker.snapshots());
    return taker.snapshots().stage();
  }

  // ---------------------------------------------------------------- restarts

  @Test
  void theNextProcessBeginsWithTheNewestSnapshot() {
    StateSummary summary = Transfers.filled(maker, 300).summary();
    Snapshot snapshot = made();

    DurableState again = afterKill("maker", "again");

    assertEquals(summary, KvStateMachine.open(again).audit().counted());
    assertEquals(Optional.of(snapshot), again.snapshots().newest());
  }

  @Test
  void deletesAHalfWrittenSnapshot() throws IOException {
    Transfers.filled(maker, 300);
    Snapshot snapshot = made();
    Path home = Directories.copy(temporary.resolve("maker"), temporary.resolve("killed"));
    Files.writeString(home.resolve("snapshots/making.tmp"), "Synod snaps");

    assertEquals(Optional.of(snapshot), open("killed").snapshots().newest());
    assertEquals(1, DurableFiles.list(home.resolve("snapshots")).size());
  }

  @Test
  void refusesToBeginWithADamagedSnapshot() throws IOException {
    Transfers.filled(maker, 300);
    made();
    byte[] whole = Files.readAllBytes(madeFile());
    for (int at = 0; at < whole.length; at += 1 + whole.length / 60) {
      byte[] flipped = whole.clone();
      flipped[at] ^= 8;
      Files.write(madeFile(), flipped);

      StoreException refusal = assertThrows(StoreException.class, () -> afterKill("maker", "copy"));

      assertTrue(String.valueOf(refusal.getMessage()).contains("is damaged"), "byte " + at);
      Directories.delete(temporary.resolve("copy"));
    }
  }

  @Test
  void aNewProcessContinuesToReceiveWhereTheLastOneStopped() {
    StateSummary next = Transfers.filled(maker, 300).summary();
    StateSummary old = Transfers.filled(taker, 5).summary();
    Snapshot snapshot = made();
    made(taker);
    taker.snapshots().receive(snapshot);
    for (int part = 1; part <= 10; part++) {
      long until = snapshot.bytes() * part / 10;
      Transfers.send(maker.snapshots(), taker.snapshots(), until);
      taker.await();
      DurableState again = afterKill("taker", "killed" + part);

      if (part < 10) {
        assertEquals(Optional.of(snapshot), again.snapshots().incoming());
        assertEquals(until, again.snapshots().received());
        KvStateMachine machine = KvStateMachine.open(again);
        assertEquals(old, machine.summary());
        Transfers.sendAll(maker.snapshots(), again.snapshots());
        again.await();
        machine.install();
        assertEquals(next, machine.audit().counted());
      } else {
        assertEquals(
            next,
            KvStateMachine.open(again).audit().counted(),
            "it was sound before the process died");
      }
    }
  }

  @Test
  void makesNoSnapshotOfAStateWithoutKeys() {
    StateSummary next = Transfers.filled(maker, 300).summary();
    KvStateMachine machine = Transfers.filled(taker, 5);
    received(made());
    List<String> refusals = new CopyOnWriteArrayList<>();

    machine.load();
    taker.snapshots().make((file, summary) -> {}, refusals::add);
    taker.await();

    assertEquals(List.of("this replica is loading a newer state: try again"), refusals);
    assertEquals(List.of(), warnings);
    assertEquals(next, KvStateMachine.open(afterKill("taker", "again")).audit().counted());
  }

  @Test
  void showsHowFarATransferHasCome() {
    Transfers.filled(maker, 3_000);
    Snapshot snapshot = made();
    taker.snapshots().receive(snapshot);

    Transfers.send(maker.snapshots(), taker.snapshots(), snapshot.bytes() / 2 + 1);
    assertEquals(
        List.of("sends a snapshot: 50 % of 0 MiB", "receives a snapshot: 50 % of 0 MiB"),
        progress.lines());
    sendAll(maker.snapshots(), taker.snapshots());
    assertEquals(List.of(), progress.lines());
  }

  @Test
  void anAbandonedSnapshotIsDeleted() {
    Transfers.filled(maker, 100);
    taker.snapshots().receive(made());
    Transfers.send(maker.snapshots(), taker.snapshots(), 5_000);
    taker.snapshots().abandon();
    taker.await();

    assertEquals(Optional.empty(), afterKill("taker", "again").snapshots().incoming());
    assertEquals(List.of(), DurableFiles.list(temporary.resolve("again/incoming")));
  }

  // ---------------------------------------------------------------- damage

  @Test
  void detectsAFlippedBitAnywhereAndKeepsTheState() {
    Transfers.filled(maker, 200);
    KvStateMachine old = Transfers.filled(taker, 3);
    Snapshot snapshot = made();
    for (long at = 0; at < snapshot.bytes(); at += 1 + snapshot.bytes() / 50) {
      taker.snapshots().receive(snapshot);
      Transfers.send(maker.snapshots(), taker.snapshots(), at);
      byte[] piece = maker.snapshots().read(snapshot, at, 1).orElseThrow().array().clone();
      piece[0] ^= 16;
      taker.snapshots().append(Bytes.of(piece));
      sendAll(maker.snapshots(), taker.snapshots());

      assertEquals(Stage.DAMAGED, taker.snapshots().stage(), "byte " + at);
    }
    assertEquals(old.summary(), old.audit().counted());
    assertEquals(List.of(), failures);
  }

  @Test
  void refusesAnotherSnapshotThanTheAnnouncedOne() {
    Transfers.filled(maker, 50);
    Snapshot made = made();
    Snapshot announced = new Snapshot(made.slot(), made.id() + 1, made.bytes());
    taker.snapshots().receive(announced);

    taker.snapshots().append(maker.snapshots().read(made, 0, (int) made.bytes()).orElseThrow());
    taker.await();

    assertEquals(Stage.DAMAGED, taker.snapshots().stage());
  }

  @Test
  void deletesOlderSnapshotsUnlessAPeerReadsThem() {
    Transfers.filled(maker, 10);
    Snapshot unread = made();
    Transfers.filled(maker, 20);
    Snapshot read = made();
    maker.snapshots().read(read, 0, 100);
    Transfers.filled(maker, 30);
    made();

    assertFalse(maker.snapshots().has(unread));
    assertEquals(Stage.SOUND, received(read));
  }

  /** The next process could not start with the damaged snapshot. */
  @Test
  void replacesASnapshotThatIsDamagedOnDisk() throws IOException {
    Transfers.filled(maker, 200);
    made();
    byte[] bytes = Files.readAllBytes(madeFile());
    Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + 9, (byte) 0x55);
    Files.write(madeFile(), bytes);

    assertEquals(Optional.empty(), Contents.read(maker.snapshots()));
    maker.await();

    assertEquals(Stage.SOUND, received(maker.snapshots().newest().orElseThrow()));
    assertEquals(1, DurableFiles.list(temporary.resolve("maker/snapshots")).size());
  }

  /** The next process would refuse the new snapshot, and could not start without the log. */
  @ParameterizedTest
  @MethodSource("synod.storage.RecountTest#faults")
  void keepsTheLastSnapshotWhileTheStateIsFaulty(Consumer<Tables> fault) {
    Transfers.filled(maker, 200);
    Snapshot sound = made();
    Transfers.filled(maker, 201);
    fault.accept(maker.tables());

    assertEquals(sound, made());
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).startsWith("a new snapshot is damaged"), warnings.get(0));
    assertEquals(List.of(), failures);
    assertEquals(1, DurableFiles.list(temporary.resolve("maker/snapshots")).size());
  }

  @Test
  void aFailureInTheBackgroundIsFinal() throws IOException {
    Transfers.filled(maker, 10);
    DurableFiles.delete(temporary.resolve("maker/snapshots"));
    Files.writeString(temporary.resolve("maker/snapshots"), "no directory");
    maker.snapshots().make();
    maker.await();

    assertEquals(1, failures.size());
    assertThrows(StoreException.class, () -> maker.snapshots().stage());
  }

  /** The disk hangs. Dropped pieces are requested again. */
  @Test
  void dropsPiecesWhileTooManyAreUnwritten() {
    IncomingSnapshot incoming =
        new IncomingSnapshot(
            Directories.make(temporary.resolve("slow")), new Snapshot(9, 1, 100 << 20), 0);
    Bytes megabyte = Bytes.of(new byte[1 << 20]);
    int taken = 0;
    while (incoming.accept(megabyte)) {
      taken++;
    }

    assertEquals(9, taken);
    assertEquals(9L << 20, incoming.received());
    incoming.write(megabyte);
    incoming.write(megabyte);
    assertTrue(incoming.accept(megabyte));
  }
}
