package synod.replica.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.backup.WrittenHistory;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.peers.Membership;
import synod.replica.peers.PeerChecks;
import synod.storage.DirectoryContent;
import synod.storage.InitialAddresses;
import synod.transport.Clock;

/** Starts on empty directories, with and without the traces of a cluster. */
final class EarlierClusterTest {
  private static final ReplicaId ONE = new ReplicaId(1);

  @TempDir private Path root;
  private final Map<String, String> environment = new HashMap<>();
  private int size = 1;

  @BeforeEach
  void nameTheRunDirectory() {
    environment.put(Settings.RUN, root.toString());
  }

  private Settings settings() throws IOException, BadSettings {
    String line =
        "{ id = #, host = 127.0.0.1, artery-port = 255#, link-port = 256#, client-port = 700# }";
    String text =
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> line.replace("#", "" + id))
            .collect(Collectors.joining("\n", "replicas = [", "]\nbackup.directory = backups"));
    return Settings.load(Files.writeString(root.resolve("synod.conf"), text), environment);
  }

  private ReplicaStorage open(int id) throws IOException, BadSettings {
    return DiskThread.open(settings(), new ReplicaId(id), why -> {});
  }

  private void serveAndLoseAll() throws IOException, BadSettings {
    for (int id = 1; id <= size; id++) {
      Disk disk = open(id).disk();
      CompletableFuture<Boolean> stored = new CompletableFuture<>();
      disk.storeClusterId(7);
      disk.run(() -> stored.complete(true));
      stored.join();
      disk.close();
    }
    Files.move(root.resolve("data"), root.resolve("not mounted"));
  }

  private WrittenHistory backUp(long clusterId) throws IOException {
    Path backups = Files.createDirectories(root.resolve("backups"));
    WrittenHistory history = new WrittenHistory(backups, clusterId, WrittenHistory.START);
    history.slot("set a 1");
    history.snapshot();
    return history;
  }

  private void assertRefused() {
    String why = String.valueOf(assertThrows(StoreException.class, () -> open(1)).getMessage());
    List.of("earlier cluster", "mount", "'restore'", "'synod bootstrap N'")
        .forEach(part -> assertTrue(why.contains(part), why));
    assertFalse(Files.exists(root.resolve("data")));
  }

  /** Whether replica 1 listens to the opinion on its disk of a replica with this cluster id. */
  private boolean hearsOpinionFrom(long clusterId) throws IOException, BadSettings {
    ReplicaStorage storage = open(1);
    try {
      Membership members = new Membership(ONE, settings(), storage);
      Message met =
          new Message.Met(
              storage.journal().incarnation(), DiskStatus.Kind.FRESH, Message.Opinion.ABSTAINS);
      return new PeerChecks(ONE, storage, members, Clock.MACHINE)
          .hear(
              new Envelope<>(new ReplicaId(2), ONE, clusterId, members.epoch().mark(), met),
              reply -> {})
          .isPresent();
    } finally {
      storage.disk().close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aMachineThatHasLostAllDirectoriesRefusesToStartWithoutAnyBackups(int replicas)
      throws Exception {
    size = replicas;
    serveAndLoseAll();

    assertRefused();

    Files.move(root.resolve("not mounted"), root.resolve("data"));
    open(1).disk().close();
  }

  @Test
  void aContainerKnowsItsVolumeWithoutItsRunDirectory() throws Exception {
    environment.put(Settings.DATA, root.resolve("data").toString());
    serveAndLoseAll();
    environment.put(Settings.RUN, root.resolve("another run").toString());

    assertRefused();
  }

  @Test
  void aSecondStoreMayShareTheRunDirectory() throws Exception {
    serveAndLoseAll();
    environment.put(Settings.DATA, root.resolve("second").toString());

    open(1).disk().close();
  }

  @Test
  void backupsKeepASoleReplicaFromStartingUnlessItJoins() throws Exception {
    backUp(7);
    assertRefused();

    environment.put(Settings.JOIN, "true");
    open(1).disk().close();
  }

  @Test
  void besideBackupsAMemberHearsItsClusterAndNoOtherNewDiskUntilItIsBootstrapped()
      throws Exception {
    size = 3;
    assertTrue(hearsOpinionFrom(0));

    backUp(7);
    assertFalse(hearsOpinionFrom(0));
    assertTrue(hearsOpinionFrom(7));

    DirectoryContent.markBootstrap(settings().dataOf(ONE));
    assertTrue(hearsOpinionFrom(0));
  }

  @Test
  void backupsOfAnotherClusterOrThatWereGivenUpAreNoTrace() throws Exception {
    backUp(7).name("shop");
    assertEquals(Optional.empty(), new EarlierCluster(settings()).refusal(ONE));

    backUp(8);
    new EarlierCluster(settings()).giveUpBackups();
    assertEquals(Optional.empty(), new EarlierCluster(settings()).refusal(ONE));

    backUp(9);
    assertRefused();
  }

  @Test
  void aStartWithOtherMembersKeepsTheRecordedAddresses() throws Exception {
    size = 3;
    serveAndLoseAll();
    Files.move(root.resolve("not mounted"), root.resolve("data"));
    size = 1;

    open(1).disk().close();

    assertEquals(
        List.of(7001, 7002, 7003),
        InitialAddresses.read(settings().dataOf(ONE)).values().stream()
            .map(Epoch.Address::clientPort)
            .toList());
  }
}
