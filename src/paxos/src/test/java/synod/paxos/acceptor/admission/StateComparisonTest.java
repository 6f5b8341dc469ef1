package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.paxos.acceptor.admission.StateComparison.Verdict;

/** The right checksum of a slot is its number. */
class StateComparisonTest implements StateComparison.Host {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final long OTHER = -1;

  private final List<Divergence> found = new ArrayList<>();
  private final StateComparison comparison = new StateComparison(ONE, Optional.empty(), this);
  private Epoch epoch = of(1, 2, 3);
  private int level = Level.COMPARED_STATES;
  private long applied = 10;

  private static List<ReplicaId> ids(Integer... numbers) {
    return Stream.of(numbers).map(ReplicaId::new).toList();
  }

  private static Epoch of(Integer... voters) {
    return Epoch.of(Members.of(ids(voters)));
  }

  @Override
  public Epoch epoch() {
    return epoch;
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public long applied() {
    return applied;
  }

  @Override
  public OptionalLong checksum(long slot) {
    return slot >= 5 && slot <= applied ? OptionalLong.of(slot) : OptionalLong.empty();
  }

  @Override
  public void diverged(Divergence divergence) {
    found.add(divergence);
  }

  private Optional<Envelope<?>> ping(int from, long slot, long checksum, long now) {
    var ping = new Message.CheckedPing(77, slot, checksum);
    return comparison.hear(new Envelope<>(new ReplicaId(from), ONE, 1, epoch.mark(), ping), now);
  }

  @Test
  void aPingCarriesTheChecksumOnlyAtALevelThatAllKnow() {
    Envelope<?> ping = new Envelope<>(ONE, TWO, new Message.Ping(77));

    assertEquals(new Message.CheckedPing(77, 10, 10), comparison.withChecksum(ping).message());
    level = Level.COMPARED_STATES - 1;
    assertEquals(ping, comparison.withChecksum(ping));
  }

  @Test
  void goesOnWhileOnlyAMinorityOfTheVotersDiffers() {
    ping(4, 9, OTHER, 0);
    ping(3, 9, 9, 0);

    assertEquals(new Message.Ping(77), ping(2, 9, OTHER, 0).orElseThrow().message());
    assertEquals(ids(2, 4), comparison.differing(0));
    assertEquals(Verdict.EQUAL, comparison.verdict(new ReplicaId(3), 0));
    assertEquals(List.of(), found);
  }

  @Test
  void stopsOnceWhenAMajorityDiffers() {
    ping(2, 8, OTHER, 0);
    ping(3, 9, OTHER, 0);

    assertEquals(Optional.empty(), ping(2, 10, OTHER, 0));
    assertEquals(List.of(new Divergence(9, ids(2, 3))), found);
    assertTrue(comparison.maySend(new Envelope<>(ONE, TWO, new Message.Ping(1))));
    assertFalse(comparison.maySend(new Envelope<>(ONE, TWO, new Message.Fetch(1))));
    assertFalse(comparison.maySend(new Envelope<>(ONE, ONE, new Message.Confirm(Ballot.NONE, 1))));
  }

  @Test
  void stillGivesItsOpinionOnTheDisksOfOthers() {
    var stopped = new StateComparison(ONE, Optional.of(new Divergence(9, ids(2, 3))), this);
    Incarnation disk = new Incarnation(1, 1);
    Message hello = new Message.Hello(IncarnationHistory.of(disk), Kind.FRESH);
    Message met = new Message.Met(disk, Kind.FRESH, Message.Opinion.TRUSTS);

    assertTrue(stopped.hear(new Envelope<>(TWO, ONE, hello), 0).isPresent());
    assertTrue(stopped.maySend(new Envelope<>(ONE, TWO, met)));
    assertFalse(stopped.admits(new Envelope<>(TWO, ONE, new Message.Fetch(1))));
  }

  @Test
  void aDifferenceCountsNeitherAfterARepairNorAfterALongSilence() {
    ping(2, 8, OTHER, 0);
    ping(2, 9, 9, 0);
    ping(3, 9, OTHER, 0);
    ping(2, 10, OTHER, 10_000);

    assertEquals(ids(2), comparison.differing(10_000));
    assertEquals(List.of(), found);
  }

  @Test
  void comparesWithAReplicaThatIsAlwaysAhead() {
    ping(2, 12, OTHER, 0);
    applied = 11;
    ping(2, 13, OTHER, 0);
    assertEquals(Verdict.UNKNOWN, comparison.verdict(TWO, 0));

    applied = 12;
    ping(2, 14, OTHER, 0);

    assertEquals(Verdict.DIFFERENT, comparison.verdict(TWO, 0));
  }

  @Test
  void aSlotThatIsForgottenProvesNothing() {
    ping(2, 4, OTHER, 0);

    assertEquals(Verdict.UNKNOWN, comparison.verdict(TWO, 0));
  }

  @Test
  void aSoleVoterYieldsOnlyToALaterEpoch() {
    epoch = of(1);
    ping(2, 9, OTHER, 0);
    assertEquals(List.of(), found);

    long later = epoch.next(level, of(1, 2).members(), of(1, 2).quorums()).mark();
    comparison.hear(new Envelope<>(TWO, ONE, 1, later, new Message.CheckedPing(1, 9, OTHER)), 0);

    assertEquals(List.of(new Divergence(9, ids(2))), found);
  }
}
