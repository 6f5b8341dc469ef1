package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Level;
import synod.gateway.ChangeOutcome.Cause;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Epoch.Member;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;

/** An operator asks replica 4 for a change. The members are 1, 2 and 4, and 5 is a newcomer. */
class MemberChangeTest extends GatewayFixture {
  private static final int AFTER_ROLL_CALL = 1_500;
  private static final int AFTER_TIMEOUT = 15_000;
  private static final Address ELSEWHERE = new Address("new", 2551, 2561, 7001);

  private final List<ChangeOutcome> told = new ArrayList<>();

  private static Member member(int id) {
    return member(id, new Address("host" + id, 2551, 2561, 7001));
  }

  private static Member member(int id, Address address) {
    return new Member(new ReplicaId(id), address, 0, true, Optional.of(new Incarnation(id, 1)));
  }

  @BeforeEach
  void allRun() {
    List<Member> three = List.of(member(1), member(2), member(4));
    members.epoch = new Epoch(1, 1, Level.MEMBERS, 9, three, Quorums.majority(3));
    IntStream.of(1, 2, 4, 5).forEach(id -> listens(id, member(id).address()));
    leader(LEADER);
  }

  private void listens(int id, Address address) {
    members.announced.put(new ReplicaId(id), List.of(address));
  }

  private Epoch next(Member... wanted) {
    return members.epoch.next(Level.MEMBERS, List.of(wanted), Quorums.majority(wanted.length));
  }

  /** Each replica that is asked where it listens answers, from its own disk or from this one. */
  private void request(Epoch wanted, Set<ReplicaId> needed, long otherDisks) {
    gateway.change(wanted, needed, told::add, out);
    out.release();
    for (Envelope<?> envelope : List.copyOf(sent)) {
      ReplicaId id = envelope.to();
      Address at = Optional.ofNullable(members.askedAt.get(id)).orElseThrow();
      if (envelope.message() instanceof Message.AskDisk ask
          && members.announced(id).stream().anyMatch(at::hasSameLink)) {
        var disk = new Incarnation(id.number() + (id.number() == 2 ? otherDisks : 0), 1);
        var answer = new Message.DiskIs(ask.question(), disk, 0, Level.NEWEST);
        gateway.receive(new Envelope<>(id, SELF, answer), out);
      }
    }
  }

  private void request(Epoch wanted) {
    request(wanted, Set.of(), 0);
    tick(AFTER_ROLL_CALL);
  }

  private List<Epoch> proposed() {
    return sent.stream()
        .map(Envelope::message)
        .filter(Message.Change.class::isInstance)
        .map(change -> Epoch.decode(((Message.Change) change).epoch()))
        .toList();
  }

  private void logHas(Epoch next, long slot) {
    members.epoch = next.after(slot);
    applied(slot);
  }

  private void assertNotDone(Cause cause) {
    assertEquals(1, told.size(), told::toString);
    assertEquals(cause, assertInstanceOf(ChangeOutcome.NotDone.class, told.get(0)).cause());
  }

  private void assertRefused(Cause cause) {
    assertNotDone(cause);
    assertEquals(List.of(), proposed());
  }

  // ---------------------------------------------------------------- states

  /** All have applied slot 7, and replica 5 is to get a vote. */
  private void addFive(Verdict verdict) {
    List<Member> three = members.epoch.members();
    members.epoch = new Epoch(1, 1, Level.OLDEST_SPOKEN, 9, three, Quorums.majority(3));
    members.verdicts.put(new ReplicaId(5), verdict);
    gateway.change(next(member(1), member(4), member(5)), Set.of(), told::add, out);
    out.release();
    long question = ((Message.AskDisk) sent.getLast().message()).question();
    for (int id : List.of(1, 4, 5)) {
      var answer = new Message.DiskIs(question, new Incarnation(id, 1), 7, Level.NEWEST);
      gateway.receive(new Envelope<>(new ReplicaId(id), SELF, answer), out);
    }
  }

  @Test
  void givesNoVoteToAnotherState() {
    addFive(Verdict.DIFFERENT);

    tick(AFTER_ROLL_CALL);

    assertRefused(Cause.OTHER_STATE);
  }

  @Test
  void givesAVoteOnlyWhenTheStatesHaveBeenCompared() {
    addFive(Verdict.UNKNOWN);
    tick(100);
    assertEquals(List.of(), proposed());

    members.verdicts.clear();
    tick(200);

    assertEquals(1, proposed().size());
  }

  // ---------------------------------------------------------------- addresses

  private static List<Address> typos(int id) {
    String host = "host" + id;
    return List.of(
        new Address("hots" + id, 2551, 2561, 7001),
        new Address(host, 2555, 2561, 7001),
        new Address(host, 2551, 2565, 7001),
        new Address(host, 2551, 2561, 7005),
        new Address(host, 2561, 2551, 7001));
  }

  static List<Address> typosOfNewcomer() {
    return typos(5);
  }

  static List<Address> typosOfMember() {
    return typos(2);
  }

  @ParameterizedTest
  @MethodSource("typosOfNewcomer")
  void neitherAddsNorContactsANewcomerAtAWrongAddress(Address typed) {
    request(next(member(1), member(2), member(4), member(5, typed)));

    assertRefused(Cause.WRONG_ADDRESS);
    assertEquals(0, sent.stream().filter(envelope -> envelope.to().number() == 5).count());
  }

  @ParameterizedTest
  @MethodSource("typosOfMember")
  void movesNoVoterThatIsNeededToAWrongAddress(Address typed) {
    members.announced.remove(new ReplicaId(1));

    request(next(member(1), member(2, typed), member(4)));

    assertRefused(Cause.NO_QUORUM);
  }

  @Test
  void movesAVoterThatIsNeededToWhereItListens() {
    listens(2, ELSEWHERE);

    request(next(member(2, ELSEWHERE), member(4)));

    assertEquals(List.of(next(member(2, ELSEWHERE), member(4))), proposed());
  }

  @Test
  void movesASpareVoterBeforeItListensThere() {
    request(next(member(1), member(2, ELSEWHERE), member(4)));

    assertEquals(1, proposed().size());
  }

  @Test
  void movesNoVoterThatHasMovedToAnotherAddress() {
    listens(2, ELSEWHERE);

    request(next(member(1), member(2, typos(2).get(0)), member(4)));

    assertRefused(Cause.WRONG_ADDRESS);
  }

  @Test
  void aMoveGivesNoVoteToANewDisk() {
    listens(2, ELSEWHERE);
    Epoch wanted = next(member(1), member(2, ELSEWHERE), member(4));

    request(wanted, Set.of(), 100);
    tick(AFTER_ROLL_CALL);

    assertEquals(List.of(wanted), proposed());
  }

  @Test
  void replacesNoDiskOfAReplicaThatGetsNoTokens() {
    listens(2, typos(2).get(1));

    request(next(member(1), member(2), member(4)), Set.of(new ReplicaId(2)), 100);
    tick(AFTER_ROLL_CALL);

    assertRefused(Cause.WRONG_ADDRESS);
  }

  @Test
  void leavesItsOwnMoveToAnotherMember() {
    request(next(member(1), member(2), member(4, ELSEWHERE)));

    assertRefused(Cause.ELSEWHERE);
  }

  // ---------------------------------------------------------------- outcomes

  @Test
  void isDoneWhenASlotFollowsTheChange() {
    request(next(member(1), member(4)));

    logHas(proposed().get(0), 7);
    assertEquals(List.of(), told);
    applied(8);

    assertEquals(List.of(new ChangeOutcome.Done(2)), told);
  }

  @Test
  void anUpgradeIsNotDoneByAnotherChangeToTheSameMembers() {
    Epoch other = next(member(1), member(2), member(4));
    request(members.epoch.next(Level.NEWEST, other.members(), other.quorums()));

    logHas(other, 7);
    applied(8);

    assertNotDone(Cause.CONFLICT);
  }

  /** The learner enters an epoch before the gateway hears of the slot. */
  @Test
  void neverFollowsAChangeThatItsOperatorHasNotSeen() {
    request(next(member(1), member(4)), Set.of(), 0);
    members.epoch = next(member(1), member(2), member(4)).after(7);

    tick(AFTER_ROLL_CALL);
    applied(7);

    assertEquals(List.of(2), proposed().stream().map(Epoch::number).toList());
    assertNotDone(Cause.CONFLICT);
  }

  @Test
  void isUnknownIfTheEpochHasPassedUnseen() {
    request(next(member(1), member(4)));
    members.epoch = proposed().get(0).after(7);

    logHas(next(member(1), member(2), member(4)), 9);

    assertInstanceOf(ChangeOutcome.Unknown.class, told.get(0));
  }

  @Test
  void isUnknownIfALeaderWasAskedInVain() {
    request(next(member(1), member(4)));

    tick(AFTER_TIMEOUT);

    assertInstanceOf(ChangeOutcome.Unknown.class, told.get(0));
  }

  @Test
  void isUnknownIfTheReplicaStopsAfterALeaderWasAsked() {
    request(next(member(1), member(4)));

    gateway.stop();

    assertInstanceOf(ChangeOutcome.Unknown.class, told.get(0));
  }

  @Test
  void isNotDoneIfNoLeaderWasAsked() {
    leader(Ballot.NONE);
    request(next(member(1), member(4)));

    tick(AFTER_TIMEOUT);

    assertRefused(Cause.UNAVAILABLE);
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void theChangeCarriesTheChoiceOfLeases(boolean before, boolean wanted) {
    members.epoch = members.epoch.withLeases(before);

    request(next(member(1), member(2), member(4)).withLeases(wanted), Set.of(), 0);
    tick(AFTER_ROLL_CALL);

    assertEquals(wanted, proposed().get(0).leases());
  }

  @Test
  void otherMembersKeepTheLeases() {
    members.epoch = members.epoch.withLeases(true);

    request(next(member(1), member(2), member(5)), Set.of(), 0);
    tick(AFTER_ROLL_CALL);

    assertTrue(proposed().get(0).after(7).leases());
  }
}
