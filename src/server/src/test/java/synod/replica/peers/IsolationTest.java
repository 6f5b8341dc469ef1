package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.diagnostics.Contact;
import synod.paxos.Members;
import synod.paxos.ReplicaId;

/** Replica 1 of five has reached all others. The suspect timeout is a second. */
final class IsolationTest implements Isolation.View {
  private final Isolation isolation = new Isolation(new ReplicaId(1), this, Duration.ofSeconds(1));
  private int leader = 2;
  private String reached = "12345";
  private String ended = "-";
  private long now;

  @Override
  public Members voters() {
    return Members.of(IntStream.rangeClosed(1, 5).mapToObj(ReplicaId::new).toList());
  }

  @Override
  public Optional<ReplicaId> leader() {
    return leader == 0 ? Optional.empty() : Optional.of(new ReplicaId(leader));
  }

  @Override
  public boolean reaches(ReplicaId replica) {
    return reached.contains(replica.toString());
  }

  @Override
  public boolean hasEnded(ReplicaId replica) {
    return ended.contains(replica.toString());
  }

  private void pass(long ms, int nextLeader, String nextReached) {
    isolation.check(now);
    leader = nextLeader;
    reached = nextReached;
    for (long end = now + ms; now < end; ) {
      now += 50;
      isolation.check(now);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a leader is alone,                1, 1,    -,     950, IN_DOUBT",
    "it stays alone,                   1, 1,    -,    1000, CUT_OFF",
    "a follower is in a minority,      0, 13,   -,    1000, CUT_OFF",
    "it hears a leader and is unheard, 2, 1,    -,    1000, CUT_OFF",
    "it reaches only the leader,       2, 12,   -,   60000, IN_TOUCH",
    "a leader has a bare quorum,       1, 145,  -,   60000, IN_TOUCH",
    "an election takes long,           0, 1345, -,   60000, IN_TOUCH",
    "a silent leader is not suspected, 2, 1345, -,    2950, IN_TOUCH",
    "the others keep that leader,      2, 1345, -,    3000, CUT_OFF",
    "a majority has ended,             0, 12,   345, 60000, IN_TOUCH",
    "the rest is too small to serve,   0, 1,    45,  60000, IN_TOUCH",
    "the rest can serve,               0, 1,    5,    1000, CUT_OFF",
  })
  void clientsLeaveOnlyIfOthersMayServeThem(
      String story, int leads, String reaches, String haveEnded, long ms, Contact expected) {
    ended = haveEnded;

    pass(ms, leads, reaches);

    assertEquals(expected, isolation.contact(), story);
  }

  @Test
  void aPauseOfTheOwnProcessIsNoCut() {
    pass(50, 0, "1");

    isolation.check(now + 60_000);

    assertEquals(Contact.IN_DOUBT, isolation.contact());
  }

  @Test
  void aReplicaThatStartsFirstKeepsItsClients() {
    reached = "1";

    pass(60_000, 0, "1");

    assertEquals(Contact.IN_TOUCH, isolation.contact());
  }

  @Test
  void aHealedLinkAndALeaderInReachCountBeforeTheNextCheck() {
    pass(5000, 0, "1");
    isolation.restart();
    assertEquals(Contact.IN_DOUBT, isolation.contact());

    pass(5000, 0, "1");
    pass(0, 2, "12");
    assertEquals(Contact.IN_TOUCH, isolation.contact());
  }
}
