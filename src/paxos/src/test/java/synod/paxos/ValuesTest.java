package synod.paxos;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** The limits of the protocol's values, and their text. */
class ValuesTest {
  private static final ReplicaId ONE = new ReplicaId(1);

  static List<Executable> impossible() {
    return List.of(
        () -> new ReplicaId(-1),
        () -> new Ballot(-1, ONE),
        () -> new Acceptance(0, ballot(1, 1), batch("a")),
        () -> new Incarnation(0, 1),
        () -> new Incarnation(7, 0),
        () -> new Snapshot(-1, 7, 0),
        () -> new Snapshot(0, 7, -1),
        () -> new Quorums(1, 0),
        () -> new Sizes(0, 8, 16),
        () -> new Sizes(ProposerSettings.MAX_OPEN + 1, 8, 16),
        () -> settings(new Quorums(1, 2)));
  }

  /** Each by as little as can be. */
  @ParameterizedTest
  @MethodSource("impossible")
  void impossibleValuesAreRefused(Executable making) {
    assertThrows(Invariant.Violation.class, making);
  }

  static List<Executable> possible() {
    return List.of(
        () -> new ReplicaId(0),
        () -> new Ballot(0, ONE),
        () -> new Acceptance(1, ballot(1, 1), batch("a")),
        () -> new Incarnation(-7, 1),
        () -> new Snapshot(0, 7, 0),
        () -> new Quorums(1, 1),
        () -> new Sizes(1, 8, 16),
        () -> new Sizes(ProposerSettings.MAX_OPEN, 8, 16),
        () -> settings(new Quorums(2, 2)));
  }

  @ParameterizedTest
  @MethodSource("possible")
  void valuesAtTheLimitAreAccepted(Executable making) {
    assertDoesNotThrow(making);
  }

  private static ProposerSettings settings(Quorums quorums) {
    return new ProposerSettings(
        Probe.replicas(3), quorums, new Timing(100, 50, 500), new Sizes(2, 8, 16));
  }

  @Test
  void aSizeIncludesMoreThanTheCommands() {
    Batch batch = batch("abc");

    assertTrue(batch.size() > batch.commands().size());
    assertTrue(new Acceptance(1, ballot(1, 1), batch).size() > batch.size());
  }

  @Test
  void bytesAreEqualIfTheirContentIs() {
    Bytes abc = Bytes.utf8("abc");

    assertEquals(Bytes.utf8("abc"), abc);
    assertEquals(Bytes.utf8("abc").hashCode(), abc.hashCode());
    assertNotEquals(Bytes.utf8("abd"), abc);
    assertNotEquals(Bytes.utf8("abd").hashCode(), abc.hashCode());
  }

  @Test
  void shortBytesReadAsTextAndLongOnesAsTheirNumber() {
    assertEquals("x".repeat(32), Bytes.utf8("x".repeat(32)).toString());
    assertEquals("33 bytes", Bytes.utf8("x".repeat(33)).toString());
  }

  @Test
  void aStatusNamesItsSlotIfItHasOne() {
    assertEquals("voting", DiskStatus.of(DiskStatus.Kind.VOTING).toString());
    assertEquals("quarantined", DiskStatus.of(DiskStatus.Kind.QUARANTINED).toString());
    assertEquals("repairing at slot 80", DiskStatus.repairing(ballot(3, 1), 80).toString());
  }

  @Test
  void anEnvelopeThatLeavesBearsItsClusterAndMembersAndIsElseTheSame() {
    Message.Ping ping = new Message.Ping(3);

    assertEquals(
        new Envelope<>(ONE, new ReplicaId(2), 99, 7, ping),
        new Envelope<>(ONE, new ReplicaId(2), ping).of(99, 7));
  }

  @Test
  void aBallotSurvivesItsText() {
    Ballot later = new Ballot(Ballot.roundBefore(3) + 7, new ReplicaId(2));

    assertEquals("3.7.2", later.toString());
    for (Ballot ballot : List.of(Ballot.NONE, ballot(7, 2), later)) {
      assertEquals(ballot, Ballot.parse(ballot.toString()));
    }
    assertTrue(later.isAbove(ballot((1L << 40) - 1, 5)));
  }
}
