package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Message.Opinion;
import synod.paxos.ReplicaId;

class ClusterIdTest implements ClusterId.Host {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final Epoch FIRST =
      Epoch.of(Members.of(Stream.of(1, 2, 3).map(ReplicaId::new).toList()));
  private static final Epoch NEXT = FIRST.next(Level.NEWEST, FIRST.members(), FIRST.quorums());
  private static final Message PING = new Message.Ping(1);
  private static final Message ACCEPT =
      new Message.Accept(new Ballot(1, TWO), 1, new Batch(1, 1, Bytes.EMPTY), 0);

  private final List<Long> stored = new ArrayList<>();
  private final List<Runnable> joining = new ArrayList<>();
  private final ClusterId unknown = new ClusterId(0, this);
  private Epoch epoch = FIRST;
  private Kind disk = Kind.FRESH;

  @Override
  public Epoch epoch() {
    return epoch;
  }

  @Override
  public DiskStatus diskStatus() {
    return DiskStatus.of(disk);
  }

  @Override
  public void store(long id) {
    stored.add(id);
  }

  @Override
  public void join(long id, Runnable whenStored) {
    epoch = Epoch.unknown(FIRST.members(), FIRST.quorums());
    joining.add(whenStored);
  }

  private static Envelope<?> from(long cluster, Epoch epoch, Message message) {
    return new Envelope<>(TWO, ONE, message).of(cluster, epoch.mark());
  }

  private static Message met(Opinion opinion) {
    return new Message.Met(new Incarnation(1, 1), Kind.FRESH, opinion);
  }

  @Test
  void refusesAndNamesAReplicaOfAnotherClusterUntilItIsSilent() {
    ClusterId known = new ClusterId(7, this);

    assertFalse(known.hear(from(8, NEXT, PING), 100));
    assertFalse(known.hear(from(8, NEXT, ACCEPT), 600));

    assertEquals(
        List.of(new ClusterId.ForeignReplica(TWO, 8, 1, 100, 600)), known.foreignReplicas(3_599));
    assertEquals(List.of(), known.foreignReplicas(3_600));
    assertEquals(7, known.number());
    assertEquals(List.of(), joining);
  }

  @Test
  void admitsAReplicaWithoutAnIdUnlessItProposes() {
    ClusterId known = new ClusterId(7, this);

    assertTrue(known.hear(from(7, FIRST, ACCEPT), 0));
    assertTrue(known.hear(from(0, FIRST, PING), 0));
    assertFalse(known.hear(from(0, FIRST, ACCEPT), 0));
    assertTrue(unknown.hear(from(0, FIRST, ACCEPT), 0));
  }

  @Test
  void takesNoIdFromAReplicaThatNeitherLeadsNorTrustsItsDisk() {
    assertFalse(unknown.hear(from(8, FIRST, PING), 0));
    assertTrue(unknown.hear(from(8, FIRST, met(Opinion.OBJECTS)), 0));
    assertFalse(unknown.hear(from(8, FIRST, new Message.Fetch(5)), 0));

    assertEquals(0, unknown.number());
    assertEquals(List.of(), stored);
  }

  @Test
  void takesTheIdOfAReplicaThatTrustedItsDiskBeforeItHadOne() {
    unknown.hear(from(0, FIRST, met(Opinion.TRUSTS)), 0);
    unknown.hear(from(0, FIRST, met(Opinion.ABSTAINS)), 0);

    assertTrue(unknown.hear(from(8, FIRST, PING), 0));
    unknown.firstSlotApplied(9);

    assertEquals(8, unknown.number());
    assertEquals(List.of(8L), stored);
  }

  @Test
  void takesTheIdOfALeaderOnlyIfItDoesNotVote() {
    disk = Kind.VOTING;
    assertFalse(unknown.hear(from(8, FIRST, ACCEPT), 0));

    disk = Kind.FRESH;
    assertTrue(unknown.hear(from(8, FIRST, ACCEPT), 0));
    assertEquals(List.of(8L), stored);
  }

  @Test
  void keepsTheIdOfItsOwnFirstSlot() {
    unknown.firstSlotApplied(9);

    assertFalse(unknown.hear(from(8, NEXT, ACCEPT), 0));
    assertEquals(List.of(9L), stored);
    assertEquals(FIRST, epoch);
  }

  @Test
  void aSoleFounderHasGuessedWrongIfAnOlderClusterCallsIt() {
    epoch = Epoch.of(Members.of(List.of(ONE)));
    ClusterId restored = new ClusterId(7, this);
    unknown.firstSlotApplied(9);

    assertTrue(unknown.showsMistakenBootstrap(from(8, NEXT, PING)));
    assertFalse(unknown.showsMistakenBootstrap(from(8, FIRST, PING)));
    assertFalse(unknown.showsMistakenBootstrap(from(8, NEXT, new Message.Fetch(5))));
    assertFalse(restored.showsMistakenBootstrap(from(8, NEXT, PING)));
  }

  @Test
  void answersOnlyThePingOfAStrangerSoThatTwoDoNotAnswerEachOtherForEver() {
    ClusterId known = new ClusterId(7, this);

    Envelope<?> answer = known.answer(from(8, NEXT, PING)).orElseThrow();

    assertEquals(TWO, answer.to());
    assertTrue(known.answer(from(8, NEXT, answer.message())).isEmpty());
    assertTrue(known.answer(from(7, NEXT, PING)).isEmpty());
  }

  @Test
  void joinsWhenItHearsOfALaterEpochAndLearnsOnlyWhenThatIsDurable() {
    assertFalse(unknown.hear(from(8, NEXT, PING), 0));
    assertFalse(unknown.hear(from(8, NEXT, PING), 0));
    assertTrue(epoch.isUnknown());
    assertEquals(1, joining.size());

    joining.get(0).run();

    assertTrue(unknown.hear(from(8, NEXT, PING), 0));
    assertEquals(List.of(), unknown.foreignReplicas(0));
  }
}
