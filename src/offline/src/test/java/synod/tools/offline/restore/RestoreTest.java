package synod.tools.offline.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.fixtures.QuickSyncs;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.tools.offline.HandReplicas;
import synod.tools.offline.OperatorDirectory;
import synod.tools.offline.OperatorFixture;

/** A cluster serves the keys k1 and k2. Last night's backup has only k1. */
class RestoreTest extends OperatorFixture {
  private static final String ONE_DISK = "member replace N";
  private static final String NOT_PRINTED = "no restore of this state has printed";

  private String nightly;

  @BeforeEach
  void serve(@TempDir(factory = QuickSyncs.class) Path root) throws Exception {
    begin(root, false);
    nightly = site.backUp();
    replicas.write();
  }

  private OperatorDirectory.Result restore(String arguments) {
    return site.type("restore " + nightly + " " + arguments);
  }

  private String livingId() {
    return HexFormat.of().toHexDigits(replicas.serving().orElseThrow().id());
  }

  /** Returns the id of the first. */
  private String restoreFirstMachine() throws IOException {
    site.lose(1, 2, 3);
    return restore("1").is(0, ONE_DISK).clusterId().orElseThrow();
  }

  /** Returns the id, under which the restored cluster then serves. */
  private String restoreAllMachinesAndGoOn() throws IOException {
    String id = restoreFirstMachine();
    restore("2 --cluster-id " + id).is(0);
    restore("3 --cluster-id " + id).is(0);
    site.startAll();
    replicas.write();
    assertEquals(id, livingId());
    return id;
  }

  @Test
  void oneLostDiskGetsNoBackupWhetherTheOthersRunOrNot() throws IOException {
    String living = livingId();
    site.lose(3);

    restore("3 --cluster-id " + living).is(1, "The store serves", ONE_DISK);
    restore("3").is(1, "The store serves", ONE_DISK);
    replicas.close();
    restore("3 --cluster-id " + living).is(3, NOT_PRINTED, ONE_DISK);
    site.type("restore backups 3 --until-slot 2 --cluster-id " + living).is(3, NOT_PRINTED);

    assertFalse(Files.exists(replicas.data(3)));
  }

  @Test
  void replicasThatRunOnMovedDirectoriesAreNoticed() throws IOException {
    replicas.stop(1);
    replicas.stop(2);
    for (int id : HandReplicas.ALL) {
      site.moveAside(id);
    }

    site.type("restore " + nightly).is(1, "replicas run at the configured addresses: 3.");

    assertFalse(Files.exists(replicas.data(3)));
  }

  @Test
  void theFirstMachinesMayWaitForTheLastOne() throws IOException {
    String id = restoreFirstMachine();
    site.start(1);

    restore("2 --cluster-id " + id).is(0);
    restore("3 --cluster-id " + id).is(0);

    site.startAll();
    assertEquals(Set.of("k1"), replicas.serving().orElseThrow().keys());
  }

  @Test
  void aFileFromBeforeAFenceContinuesAboveItIfTheContinuousBackupsShowIt() throws Exception {
    replicas.serving().orElseThrow().backups().slot("synod fence 5000000000000000000");
    site.lose(1, 2, 3);
    site.configure(HandReplicas.ALL, "backup.directory = backups");

    site.type("restore " + nightly).is(0);

    site.startAll();
    assertTrue(replicas.apply("set k 1") > 5_000_000_000_000_000_000L);
  }

  /** A backup with a job, and 1 MB of cached keys. */
  private void backUpACache() throws IOException {
    StateMachineFixture state = new StateMachineFixture();
    state.apply(new Command.OfCaches.Add(0, Bytes.utf8("page:"), 0));
    state.call("set job 1");
    IntStream.range(0, 1000).forEach(i -> state.call("setrange page:" + i + " 1000 x"));
    nightly = site.fresh("cache");
    try (SnapshotWriter writer = new SnapshotWriter(state.store.tables());
        OutputStream file = Files.newOutputStream(site.root().resolve(nightly))) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        file.write(piece.get().array());
      }
    }
  }

  private static String restoredState(OperatorDirectory.Result result) {
    return result.said().substring(0, result.said().indexOf(", for replica"));
  }

  @ParameterizedTest
  @CsvSource({"1, 1000, true", "1, 2, true", "1000, 1, false"})
  void theFirstMachineDecidesWhichCachedKeysAllLeaveOut(long first, long second, boolean trims)
      throws IOException {
    backUpACache();
    site.lose(1, 2, 3);
    site.useHeap(first << 20);
    OperatorDirectory.Result one = restore("1").is(0);

    site.useHeap(second << 20);
    OperatorDirectory.Result two = restore("2 --cluster-id " + one.clusterId().orElseThrow()).is(0);

    assertEquals(restoredState(one), restoredState(two));
    assertEquals(trims, one.said().contains("keys of caches were left out"), one::said);
    assertEquals(trims, !restoredState(one).contains(" 1001 keys"), one::said);
  }

  /** One id in 2^18 fits by chance, so the test allows for one. */
  @Test
  void aMistypedIdIsRefused() throws IOException {
    long id = Long.parseUnsignedLong(restoreFirstMachine(), 16);
    int refused = 0;

    for (int digit = 0; digit < 16; digit++) {
      String mistyped = HexFormat.of().toHexDigits(id ^ 1L << 4 * digit);
      refused += restore("2 --cluster-id " + mistyped).said().contains(NOT_PRINTED) ? 1 : 0;
    }

    assertTrue(refused >= 15, refused + " of 16");
  }

  @Test
  void theBackupsOfAnotherClusterInTheOwnDirectoryNeedTheirFolder() throws Exception {
    replicas.serving().orElseThrow().backups().name("test");
    site.lose(1, 2, 3);
    site.configure(HandReplicas.ALL, "backup.directory = backups");

    site.type("restore backups").is(3, "no backups of the cluster synod, but of test");
    site.type("restore backups/0000000000000001").is(0, "of the cluster test");
  }

  @Test
  void theIdIsGoodForOneStateAndOneListOfReplicas() throws Exception {
    site.lose(1, 2, 3);
    String id = site.type("restore backups 1 --until-slot 2").is(0).clusterId().orElseThrow();

    site.type("restore backups 2 --cluster-id " + id).is(3, NOT_PRINTED, "--until-slot");
    String said = site.type("restore backups 2 --until-slot 2 --cluster-id " + id).is(0).said();
    assertFalse(said.contains("each other replica"), said);
    site.configure(List.of(3), "");
    site.type("restore backups 3 --until-slot 2 --cluster-id " + id).is(3, NOT_PRINTED);
  }

  @Test
  void theIdOfARestoredClusterIsRefusedWhereAnythingShowsThatItHasServed() throws Exception {
    String again = " --cluster-id " + restoreAllMachinesAndGoOn();

    site.lose(3);
    restore("3" + again).is(1, "The store serves", ONE_DISK);
    replicas.close();
    restore("3" + again).is(3, "has voted in that cluster", ONE_DISK);
    site.lose(1, 2);
    restore("1" + again).is(3, "it was made for replica 1");
    restore(again).is(3, "it was made for replica 1");
    site.type("restore backups/0000000000000001 3 --until-slot 2" + again).is(3, "backups have");
    site.pass(Duration.ofDays(1));
    restore("3" + again).is(3, "over a day");
    site.configure(HandReplicas.ALL, "backup.directory = backups");
    restore("3" + again).is(3, "the backups have its slots");
  }

  @Test
  void twoRestoresAboveOneTokenMakeTwoClusters() throws IOException {
    site.lose(1, 2, 3);
    var first = restore("--above 8000000000000000000").is(0).clusterId();
    site.lose(1, 2, 3);

    assertNotEquals(first, restore("--above 8000000000000000000").is(0).clusterId());
  }

  @Test
  void aRepeatOfAFinishedRestoreChangesNothingAndTellsTheId() throws IOException {
    String id = restoreFirstMachine();

    restore("1").is(3, "is not empty", "cluster-id " + id);
  }

  @Test
  void aRecoveryThatFoundNothingDoesNotStandInTheWay() throws IOException {
    site.lose(1, 2, 3);
    site.type("recover").is(3, "restore a backup");

    site.type("restore " + nightly).is(0);
  }
}
