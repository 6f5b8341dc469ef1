package synod.tools.offline.recover;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.storage.DataDirectory;
import synod.store.Transfers;
import synod.store.log.Command;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.OperatorDirectory;
import synod.tools.offline.RunningReplicas;
import synod.tools.offline.RunningReplicas.Presence;
import synod.tools.offline.Surroundings;

/** {@code recover} on the directories of three replicas, whose logs are written by hand. */
class RecoverTest {
  private static final long OLD_ID = 7;
  private static final String NO_LOSS = "no acknowledged write is lost";
  private static final String LOSS = "WRITES MAY BE LOST";

  @TempDir Path root = Path.of("");

  /** The replicas of the configuration file. */
  private int[] configured = {};

  @BeforeEach
  void configureThree() {
    configured = new int[] {1, 2, 3};
  }

  // ---------------------------------------------------------------- the state

  @Test
  void takesTheNewestStateAndWhatWasAcceptedBehindIt() throws Exception {
    voter(1, data -> applyAll(data, "a", "b"));
    voter(
        2,
        data -> {
          applyAll(data, "a");
          accept(data, 3, ballot(1), "c");
        });

    String said = recover();

    assertSays(said, "1 of its slots were accepted and not yet applied", NO_LOSS);
    for (int id : configured) {
      assertEquals("a b c", keys(id));
    }
  }

  @Test
  void theHighestBallotWinsASlotAndALearnedBatchWinsOverAll() throws Exception {
    voter(
        1,
        data -> {
          accept(data, 1, ballot(1), "a");
          data.journal().learn(2, Transfers.put(2, "c"));
        });
    voter(
        2,
        data -> {
          accept(data, 1, ballot(2), "b");
          accept(data, 2, ballot(2), "d");
        });

    recover();

    assertEquals("b c", keys(1));
  }

  /** With slot 3 and without slot 2 the store would have a state that it never had. */
  @Test
  void stopsAtAMissingSlotAndSaysWhatMayBeLost() throws Exception {
    voter(
        1,
        data -> {
          applyAll(data, "a");
          accept(data, 3, ballot(1), "c");
        });

    String said = recover();

    assertSays(said, LOSS + ": all after slot 1", "replicas 2 3", "no directory has slot 2");
    assertEquals("a", keys(3));
  }

  /** The change makes 4 and 5 a quorum, so directories 1 and 2 no longer prove anything. */
  @Test
  void anAcceptedChangeVoidsWhatFollowsItAndBringsItsOwnQuorums() throws Exception {
    Epoch next = Epoch.of(members(1, 4, 5));
    Batch change =
        new Batch(
            2,
            Epoch.of(members(1, 2, 3)).next(Level.NEWEST, next.members(), next.quorums()).encode());
    voter(1, data -> applyAll(data, "a"));
    voter(
        2,
        data -> {
          data.journal().accept(new Acceptance(2, ballot(2), change));
          accept(data, 3, ballot(1), "c");
        });

    String said = recover();

    assertSays(said, LOSS + ": all after slot 2", "4 5");
    assertEquals("a", keys(1));
    try (DataDirectory data = open(1)) {
      assertEquals(Optional.empty(), data.machine().epoch());
    }
  }

  @Test
  void aReplicaThatDidNotVoteProvesNothing() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> data.journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.QUARANTINED)));

    assertSays(recover(), "it did not vote", LOSS);
  }

  @Test
  void anOldCopyProvesNothing() throws Exception {
    voter(2, data -> applyAll(data, "a"));
    copy(data(2), root.resolve("copy"));
    try (DataDirectory later = open(2)) {
      voter(1, data -> data.journal().meet(new ReplicaId(2), later.incarnation()));
    }
    Files.move(data(2), root.resolve("lost"));

    assertSays(recover(root.resolve("copy").toString()), "it is an old copy", LOSS);
  }

  @Test
  void usesTheWholePartOfADamagedLog() throws Exception {
    voter(1, data -> applyAll(data, "a", "b", "c"));
    Files.writeString(Files.createDirectory(data(2)).resolve("identity"), "garbage");
    Path log = data(1).resolve("log/0000000000000001");
    byte[] bytes = Files.readAllBytes(log);
    bytes[new String(bytes, ISO_8859_1).indexOf("value of slot 2")] ^= 1;
    Files.write(log, bytes);

    assertSays(recover(), "it is damaged", "2: left out", LOSS);
    assertEquals("a", keys(2));
  }

  @Test
  void aDivergedStateLosesAgainstAnOlderOne() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(
        2,
        data -> {
          applyAll(data, "b", "c");
          data.markDiverged(new Divergence(1, List.of(new ReplicaId(1), new ReplicaId(3))));
          data.askForRepair();
        });

    assertSays(recover(), "2: left out, its state has diverged", LOSS);

    assertEquals("a", keys(2));
    try (DataDirectory data = open(2)) {
      assertEquals(Optional.empty(), data.divergence());
    }
  }

  // ---------------------------------------------------------------- the new cluster

  @Test
  void theSurvivorsAreANewClusterAboveAllSlotsOfTheOld() throws Exception {
    IntStream.of(configured).forEach(id -> voter(id, data -> applyAll(data, "a")));
    configured = new int[] {1, 4};

    recover();

    try (DataDirectory one = open(1);
        DataDirectory four = open(4)) {
      assertEquals(one.clusterId(), four.clusterId());
      assertNotEquals(OLD_ID, one.clusterId().orElseThrow());
      assertEquals(one.machine().summary(), four.machine().summary());
      assertTrue(one.machine().applied() > 1L << 40);
    }
    assertFalse(Files.exists(data(2).resolve("identity")));
    assertTrue(Files.exists(data(2).resolve("before-recovery.1/identity")));
  }

  @Test
  void aClusterWithALeadIsRecoveredAboveItsTokensWithoutAnOption() throws Exception {
    long token = 8_000_000_000_000_000_000L;
    voter(1, data -> applyAll(data, "a"));
    recover("--above", "" + token);
    long first = highestVersion(1);
    assertTrue(first > token);

    recover();
    assertTrue(highestVersion(1) > first);
  }

  private long highestVersion(int id) {
    try (DataDirectory data = open(id)) {
      return data.machine().tokenBound();
    }
  }

  @Test
  void aClusterOfAnOldLevelAheadOfTheClockIsRecoveredOnlyAboveAToken() throws Exception {
    long token = 8_000_000_000_000_000_000L;
    Command fence = Command.Call.of("synod", "fence", "" + token);
    Batch old = new Batch(Level.COUNTED_VERSIONS - 1, 0, 0, Transfers.of(1, fence).commands());
    voter(1, data -> data.journal().accept(new Acceptance(1, ballot(1), old)));
    assertRefused("add --above");
    assertSays(recover("--above", "" + token), "ahead of the clock: until 20");
    long first = applied(1);
    assertTrue(first > token >> 20 && highestVersion(1) > token);

    assertRefused("add --above", "--dry-run");
    assertRefused("add --above");
    assertEquals(first, applied(1));

    recover("--above", "1");
    assertTrue(applied(1) > first);
  }

  private long applied(int id) {
    try (DataDirectory data = open(id)) {
      return data.machine().applied();
    }
  }

  @Test
  void refusesWhatIsNoToken() {
    for (String token : List.of("", "-1", "1.7e18", "x", "" + Long.MAX_VALUE, "9".repeat(20))) {
      assertSays(assertThrows(WrongUse.class, () -> recover("--above", token)), "--above ");
    }
    assertSays(
        assertThrows(WrongUse.class, () -> recover("1", "--from", "x", "--above", "1")),
        "on the first machine");
  }

  @Test
  void changesNoOldFile() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> applyAll(data, "a", "b"));
    Path given = Files.move(data(2), root.resolve("given"));
    Map<String, Integer> own = files(data(1));
    Map<String, Integer> other = files(given);

    assertSays(recover(given.toString(), "--dry-run"), "slot 2", "nothing was changed");
    assertEquals(own, files(data(1)));
    assertFalse(Files.exists(data(3)));
    recover(given.toString());

    assertEquals(own, files(data(1).resolve("before-recovery.1")));
    assertEquals(other, files(given));
    assertEquals("a b", keys(1));
  }

  @Test
  void aSecondRecoveryKeepsTheFilesOfTheFirst() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    recover();

    assertSays(recover(), "before-recovery.2");

    assertEquals("a", keys(2));
    assertTrue(Files.exists(data(1).resolve("before-recovery.1/log")));
  }

  /** Replica 1 is done, 2 has moved its old identity only, and 3 has not begun. */
  @Test
  void anInterruptedRunStartsNoReplicaAndIsFinishedByTheNext() throws Exception {
    IntStream.of(configured).forEach(id -> voter(id, data -> applyAll(data, "a")));
    recover();
    for (int id : new int[] {2, 3}) {
      Path done = Files.move(data(id), root.resolve("done"));
      Files.move(done.resolve("before-recovery.1"), data(id));
      Files.delete(done.resolve("lock"));
      Files.createDirectory(Files.move(done, data(id).resolve("recovering")).resolve("originals"));
    }
    Files.move(data(2).resolve("identity"), data(2).resolve("recovering/originals/identity"));

    assertSays(assertThrows(StoreException.class, () -> open(3)), "repeat it");
    assertSays(recover(), "interrupted");

    for (int id : configured) {
      assertEquals("a", keys(id));
      assertEquals(clusterId(1), clusterId(id));
      assertTrue(Files.exists(data(id).resolve("before-recovery.1/identity")));
    }
  }

  // ---------------------------------------------------------------- several machines

  @Test
  void theOtherMachinesTakeTheStateAndTheIdOfTheFirst() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> accept(data, 2, ballot(1), "b"));
    String state = root.resolve("state").toString();

    recover("1", copy(data(2), root.resolve("copy")).toString(), "--to", state);
    recover("2", "--from", state);
    recover("3", "--from", state);

    for (int id : configured) {
      assertEquals("a b", keys(id));
      assertEquals(clusterId(1), clusterId(id));
    }
    assertRefused("belongs to the recovered cluster already", "2", "--from", state);
  }

  @Test
  void aDirectoryWithSlotsThatTheFirstMachineHasNotReadIsNotReplaced() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> accept(data, 2, ballot(1), "b"));
    voter(3, data -> applyAll(data, "a"));
    String state = root.resolve("state").toString();
    recover("1", "--to", state);

    assertRefused("may have newer writes", "2", "--from", state);
    recover("3", "--from", state);

    assertEquals(OLD_ID, clusterId(2));
  }

  // ---------------------------------------------------------------- mistakes

  @Test
  void refusesTwoHistories() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> applyAll(data, "b"));
    assertRefused("different states at slot 1");

    Files.move(data(2), root.resolve("aside"));
    try (DataDirectory stranger = open(3)) {
      stranger.setClusterId(OLD_ID + 1);
    }
    assertRefused("have the cluster ids");
    assertEquals(OLD_ID, clusterId(1));
  }

  /** Replicas rarely stop at the same slot. */
  @Test
  void refusesTwoHistoriesOfWhichOneIsLonger() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    voter(2, data -> applyAll(data, "b", "c"));

    assertRefused("different states at slot 1");
  }

  @Test
  void anotherMachineWithOtherMembersInItsFileGetsNoState() throws Exception {
    voter(1, data -> applyAll(data, "a"));
    String state = root.resolve("state").toString();
    recover("1", "--to", state);
    configured = new int[] {2};

    assertRefused("use the same file", "2", "--from", state);

    assertFalse(Files.exists(data(2).resolve("identity")));
  }

  @Test
  void refusesWhatIsMissingMistypedOrInUse() throws Exception {
    assertRefused("no directory has a state");
    voter(1, data -> applyAll(data, "a"));
    assertRefused("is no data directory", root.resolve("typo").toString());
    assertRefused("is there already", "--to", root.toString());
    assertRefused("that 'recover --to' has written", "2", "--from", root.toString());
    try (DataDirectory running = open(1)) {
      assertRefused("is in use");
      assertRefused("is in use", "--dry-run");
      assertEquals(1, running.machine().applied());
    }
    for (String wrong : List.of("1", "9", "--to", "--force", "--from a --to b")) {
      assertThrows(WrongUse.class, () -> recover(wrong.split(" ", -1)), wrong);
    }
    assertEquals(OLD_ID, clusterId(1));
  }

  // ---------------------------------------------------------------- helpers

  private String recover(String... arguments) throws IOException, BadSettings, WrongUse {
    Settings settings =
        OperatorDirectory.settings(root, IntStream.of(configured).boxed().toList(), "");
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    RunningReplicas none =
        (file, here) ->
            file.members().replicas().stream()
                .collect(Collectors.toMap(id -> id, id -> Presence.ABSENT));
    new RecoverCommand(
            settings,
            List.of(arguments),
            new Surroundings(root, Clock.systemUTC(), none, out, out, any -> 1L << 30))
        .run();
    return said.toString(UTF_8);
  }

  private void assertRefused(String why, String... arguments) {
    assertSays(assertThrows(StoreException.class, () -> recover(arguments)), why);
  }

  private static void assertSays(Object said, String... parts) {
    Stream.of(parts).forEach(part -> assertTrue(("" + said).contains(part), part + " in " + said));
  }

  private Path data(int id) {
    return root.resolve("data/" + id);
  }

  private static Members members(int... ids) {
    return Members.of(IntStream.of(ids).mapToObj(ReplicaId::new).toList());
  }

  private DataDirectory open(int id) {
    return DataDirectory.open(
        data(id), new DataDirectory.Owner("synod", new ReplicaId(id), members(configured)));
  }

  private void voter(int id, Consumer<DataDirectory> history) {
    try (DataDirectory data = open(id)) {
      data.setClusterId(OLD_ID);
      data.journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
      history.accept(data);
    }
  }

  /** Each slot sets one key, and has a sync of its own. */
  private static void applyAll(DataDirectory data, String... keys) {
    for (String key : keys) {
      long slot = data.machine().applied() + 1;
      accept(data, slot, ballot(1), key);
      data.journal().apply(slot);
      data.machine().apply(slot, Transfers.put(slot, key));
      data.journal().sync();
    }
  }

  private static void accept(DataDirectory data, long slot, Ballot ballot, String key) {
    data.journal().accept(new Acceptance(slot, ballot, Transfers.put(slot, key)));
  }

  private static Ballot ballot(int round) {
    return new Ballot(round, new ReplicaId(1));
  }

  /** Those of the keys a to d that a replica starts with. */
  private String keys(int id) {
    try (DataDirectory data = open(id)) {
      return Stream.of("a", "b", "c", "d")
          .filter(key -> data.machine().versions(List.of(Bytes.utf8(key))).get(0) > 0)
          .collect(Collectors.joining(" "));
    }
  }

  private long clusterId(int id) {
    try (DataDirectory data = open(id)) {
      return data.clusterId().orElseThrow();
    }
  }

  /** A hash of each file but the lock, by its name. */
  private static Map<String, Integer> files(Path directory) throws IOException {
    Map<String, Integer> hashes = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        hashes.put(
            directory.relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    hashes.remove("lock");
    return hashes;
  }

  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
    return to;
  }
}
