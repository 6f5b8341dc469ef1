package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.acceptor.admission.StartingState.TIMEOUT_MS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;

/** Replica 1 starts at slot 10, and hears replica 2, which is in the first epoch. */
class StartingStateTest implements StartingState.Host {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final Epoch FIRST = Epoch.of(Members.of(List.of(ONE, TWO, new ReplicaId(3))));
  private static final long READ = -7;

  private final List<Divergence> found = new ArrayList<>();
  private Epoch epoch = FIRST;
  private Kind disk = Kind.VOTING;
  private long applied = 10;
  private final StartingState start = new StartingState(new Incarnation(1, 7), this);

  @Override
  public Epoch epoch() {
    return epoch;
  }

  @Override
  public DiskStatus diskStatus() {
    return DiskStatus.of(disk);
  }

  @Override
  public long applied() {
    return applied;
  }

  @Override
  public void stop(Divergence divergence) {
    found.add(divergence);
  }

  private static Envelope<?> of(Message message) {
    return new Envelope<>(TWO, ONE, 1, FIRST.mark(), message);
  }

  private Optional<Message> questionAt(long slotOfPeer) {
    return start.question(of(new Message.CheckedPing(0, slotOfPeer, 0))).map(Envelope::message);
  }

  private boolean gives(long from, long now) {
    return start.hear(of(new Message.Fetch(from)), now);
  }

  @Test
  void asksOnlyAPeerThatIsBehindAndOnlyUntilALeaderHasAnswered() {
    assertEquals(Optional.empty(), questionAt(10));
    assertEquals(Optional.of(new Message.Read(READ)), questionAt(9));
    assertFalse(gives(10, 0));

    assertFalse(start.hear(of(new Message.ReadIndex(READ, 10)), 0));

    assertEquals(Optional.empty(), questionAt(9));
    assertTrue(gives(10, 0));
    assertEquals(List.of(), found);
  }

  @Test
  void isDivergedIfTheLeaderNamesALowerSlot() {
    start.hear(of(new Message.ReadIndex(READ, 9)), 0);

    assertEquals(List.of(new Divergence(10, List.of(TWO))), found);
  }

  /** It may also be a late answer to the process before. */
  @Test
  void aLowerIndexOfAnotherReadReachesNoGatewayAndProvesNothing() {
    assertFalse(start.hear(of(new Message.ReadIndex(5, 9)), 0));
    assertTrue(start.hear(of(new Message.ReadIndex(6, 10)), 0));
    assertEquals(List.of(), found);
  }

  @Test
  void aFurtherSlotConfirmsTheState() {
    applied = 11;

    assertTrue(gives(1, 0));
  }

  @Test
  void withoutALeaderAVoterGivesItsSlotsAfterAWhile() {
    Envelope<?> hint = new Envelope<>(ONE, TWO, new Message.Chosen(Ballot.NONE, 10));
    assertFalse(gives(1, 100));
    assertFalse(gives(1, 99 + TIMEOUT_MS));
    assertFalse(start.maySend(hint));

    assertTrue(gives(1, 100 + TIMEOUT_MS));
    assertTrue(start.maySend(hint));
  }

  @Test
  void aDiskThatMayNotVoteGivesItsSlotsOnlyToAnEarlierEpoch() {
    disk = Kind.RETURNING;
    assertTrue(gives(11, 0));
    assertFalse(gives(10, TIMEOUT_MS));

    epoch = new Epoch(1, 5, FIRST.level(), FIRST.mark(), FIRST.members(), FIRST.quorums());

    assertTrue(gives(10, TIMEOUT_MS));
  }

  private static Envelope<?> ofALaterEpoch(Message message) {
    Epoch later = FIRST.next(FIRST.level(), FIRST.members(), FIRST.quorums());
    return new Envelope<>(TWO, ONE, 1, later.mark(), message);
  }

  @Test
  void aPeerOfALaterEpochNeverGetsTheStartingSlots() {
    applied = 11;

    assertFalse(start.hear(ofALaterEpoch(new Message.Fetch(10)), 0));
    assertTrue(start.hear(ofALaterEpoch(new Message.Fetch(11)), 0));
  }

  @Test
  void aSoleVoterStopsIfALaterEpochHasFewerSlots() {
    epoch = Epoch.of(Members.of(List.of(ONE)));
    applied = 11;

    start.hear(ofALaterEpoch(new Message.CheckedPing(0, 10, 0)), 0);
    assertEquals(List.of(), found);

    start.hear(ofALaterEpoch(new Message.CheckedPing(0, 9, 0)), 0);
    assertEquals(List.of(new Divergence(10, List.of(TWO))), found);
  }
}
