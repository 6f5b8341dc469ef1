package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Journal;
import synod.storage.disk.SimulatedDisk;
import synod.storage.disk.SimulatedDisk.Fault;
import synod.store.Transfers;

/**
 * After a failed sync the page cache has what the disk has not. The next process sees the cache,
 * and answers from it. That must survive a power cut.
 */
class FailedSyncTest {
  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));
  private final Path data = disk.path("/data");

  private DataDirectory open(Consumer<String> fatal) {
    disk.start();
    return DataDirectory.open(data, Directories.OWNER, new DataDirectory.Options(true, 0, fatal));
  }

  @Test
  void aSlotThatOnlyTheCacheHadIsDurableOnceAProcessHasReadIt() {
    Acceptance acceptance =
        new Acceptance(1, new Ballot(1, Directories.OWNER.replica()), Transfers.put(1, "key"));
    Journal failing = open(why -> {}).journal();
    disk.inject(Fault.Kind.SYNC_FAILS, "/log/");
    failing.accept(acceptance);
    assertThrows(StoreException.class, failing::sync);
    disk.kill();

    assertEquals(Optional.of(acceptance), open(why -> {}).journal().accepted(1));
    disk.cutPower();

    assertEquals(Optional.of(acceptance), open(why -> {}).journal().accepted(1));
  }

  @Test
  void aReceivedSnapshotThatOnlyTheCacheHadIsDurableOnceItIsInstalled(@TempDir Path other) {
    ShortRun.Offer.make(other);
    ShortRun.Offer offer = ShortRun.Offer.in(other);
    CompletableFuture<String> fatal = new CompletableFuture<>();
    DataDirectory failing = open(fatal::complete);
    disk.inject(Fault.Kind.SYNC_FAILS, "/incoming/");
    assertThrows(
        StoreException.class,
        () -> offer.sendTo(failing.state().snapshots(), failing.backups()::await));
    assertTrue(fatal.getNow("").contains("Input/output error"), fatal::toString);
    disk.kill();

    DataDirectory next = open(why -> {});
    next.backups().await();
    assertEquals(Optional.of(offer.name()), next.machine().snapshots().newest());
    disk.cutPower();

    assertEquals(ShortRun.Offer.SLOT, open(why -> {}).machine().applied());
  }
}
