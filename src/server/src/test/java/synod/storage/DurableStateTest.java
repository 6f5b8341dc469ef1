package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static synod.fixtures.Waits.awaitUntil;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Snapshot;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotSchedule;

/** When the log reaches the disk, how much of it a snapshot covers, and when it leaves. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DurableStateTest {
  private static final int SEGMENT_BYTES = 4096;

  private Path path;
  private DataDirectory data;
  private DurableState state;

  @BeforeEach
  void open(@TempDir Path temporary) {
    path = temporary.resolve("data");
    var options = new DataDirectory.Options(true, 0, why -> fail(why));
    data = DataDirectory.open(path, Directories.OWNER, options, SEGMENT_BYTES);
    state = (DurableState) data.state();
    Directories.fill(data, 10);
  }

  @AfterEach
  void close() {
    data.close();
  }

  /** The snapshot waits for the lock of the tables meanwhile. */
  private void logGrowsDuringASnapshot(long bytes) {
    CompletableFuture<Thread> maker = new CompletableFuture<>();
    state.runInBackground(() -> maker.complete(Thread.currentThread()));
    state.await();
    synchronized (state.tables()) {
      state.snapshots().make();
      awaitUntil("the snapshot has begun", () -> isIn(maker.join(), "SnapshotWriter"));
      state.onLogGrowth(bytes);
    }
    state.await();
  }

  private static boolean isIn(Thread thread, String name) {
    StackTraceElement[] stack = thread.getStackTrace();
    return stack.length > 0 && stack[0].getClassName().endsWith(name);
  }

  private Snapshot newest() {
    return state.snapshots().newest().orElseThrow();
  }

  @Test
  void aStopMakesASnapshotOfTheLogThatGrewDuringTheLastOne() {
    logGrowsDuringASnapshot(5 << 20);
    Directories.fill(data, 11);

    data.shortenNextStart();

    assertEquals(11, newest().slot());
    assertEquals(newest().bytes(), data.reclaimable());
  }

  @Test
  void aSnapshotThatBecomesDueDuringAnotherOneFollowsIt() {
    logGrowsDuringASnapshot(SnapshotSchedule.MIN_LOG_BYTES + 1);

    Directories.fill(data, 11);
    data.journal().sync();
    state.await();

    assertEquals(11, newest().slot());
  }

  @Test
  void makingRoomReleasesSegmentsWithoutAFurtherSlot() {
    while (segments() < 6) {
      Directories.fill(data, data.machine().applied() + 10);
      data.journal().sync();
    }
    state.snapshots().make();
    state.await();

    data.makeRoom();

    assertTrue(segments() <= 2, "the last one and a spare one, not " + segments());
  }

  /** What the next process would have applied if this one were killed now. */
  private long appliedAfterAKill(Path copy) {
    try (DataDirectory next = DataDirectory.open(Directories.copy(path, copy), Directories.OWNER)) {
      return next.machine().applied();
    }
  }

  private void awaitOnDisk(long slot, Path copies) {
    AtomicInteger made = new AtomicInteger();
    awaitUntil(
        "slot " + slot + " reaches the disk",
        () -> appliedAfterAKill(copies.resolve("copy" + made.incrementAndGet())) >= slot);
  }

  @Test
  void learnedSlotsReachTheDiskWithoutASyncOfTheAcceptor(@TempDir Path copies) {
    assertEquals(0, appliedAfterAKill(copies.resolve("before")));

    data.syncLearned();

    awaitOnDisk(10, copies);
  }

  /** Otherwise the next start would compare its settings with the members before. */
  @Test
  void aLearnedChangeOfTheMembersIsSyncedAtOnce(@TempDir Path copies) {
    Epoch first = Epoch.of(Directories.OWNER.members());
    Epoch next = first.next(Level.MEMBERS, first.members(), first.quorums());

    Directories.apply(data, new Batch(Level.NEWEST, 11, 11, next.encode()));

    awaitOnDisk(11, copies);
  }

  private int segments() {
    return DurableFiles.list(path.resolve("log")).size();
  }
}
