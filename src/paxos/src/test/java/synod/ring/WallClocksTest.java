package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.Clocks;
import synod.paxos.Event;
import synod.paxos.Outbox;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.paxos.time.TimeOfDay;

class WallClocksTest {
  private static final long DAY = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final List<ReplicaId> ALL =
      IntStream.rangeClosed(1, 5).mapToObj(ReplicaId::new).toList();

  private long elapsed = 10_000;
  private long ahead;
  private final LogClock log = Clocks.by(() -> elapsed, () -> DAY + elapsed + ahead);
  private final WallClocks clocks = new WallClocks(ONE, Ring.of(ALL), log);
  private final List<String> events = new ArrayList<>();
  private final Outbox out =
      Outbox.speaking(new Outbox.Owner(ONE, new ReadOnlyJournal(), envelope -> {}, this::say));

  private void say(Event event) {
    Event.ClockCompared compared = (Event.ClockCompared) event;
    events.add(compared.state() + " " + compared.aheadMs());
  }

  /** Replicas 2, 3, … answer, and their wall clocks are ahead by so much. */
  private List<String> answer(long... theirs) {
    List<ReplicaId> reach = new ArrayList<>(List.of(ONE));
    for (int i = 0; i < theirs.length; i++) {
      reach.add(ALL.get(i + 1));
      clocks.answered(ALL.get(i + 1), elapsed - 20, DAY + elapsed - 10 + theirs[i]);
    }
    clocks.compare(reach, out);
    out.release();
    List<String> said = List.copyOf(events);
    events.clear();
    return said;
  }

  /** The time of day at this process, less the right one. */
  private long error() {
    return log.since(Long.MAX_VALUE / 2, DAY - HOUR) - HOUR - elapsed;
  }

  @ParameterizedTest
  @CsvSource({
    // the own wall clock, those of 2 to 5, what is said, and the error of what is taken for right
    "0, 0, 0, 0, 0, '', 0",
    "0, 5, -7, 3600000, -3600000, '', 0",
    "3600000, 0, 0, 0, 0, WRONG 3600000, 0",
    "-3600000, 0, 0, 0, 3600000, WRONG -3600000, 0",
    "0, 3600000, 7200000, 9200000, -3600000, '', 0",
  })
  void aMajorityDecides(
      long own, long two, long three, long four, long five, String said, long error) {
    ahead = own;

    String told = String.join(" ", answer(two, three, four, five));

    assertEquals(said, told);
    assertEquals(error, error());
  }

  /** It would be a majority by itself, since there is only one voter. */
  @Test
  void theClockOfANonVotingMemberDoesNotCount() {
    ReplicaId voter = ALL.get(1);
    Ring ring = new Ring(List.of(voter), List.of(ONE), Map.of(), Quorums.majority(1));
    WallClocks ofNonVoter = new WallClocks(ONE, ring, log);
    ahead = -HOUR;

    ofNonVoter.answered(voter, elapsed, DAY + elapsed);
    ofNonVoter.compare(List.of(ONE, voter), out);
    out.release();

    assertEquals(List.of("WRONG -3600000"), events);
    assertEquals(0, error());
  }

  @Test
  void aClockThatIsCorrectedIsRightAgain() {
    ahead = -HOUR;
    assertEquals(List.of("WRONG -3600000"), answer(0, 0, 0, 0));
    assertEquals(List.of(), answer(0, 0, 0, 0), "it is said once");

    ahead = 0;

    assertEquals(List.of("RIGHT 0"), answer(0, 0, 0, 0));
  }

  /** As at each start: the first answers make a majority, but not one that agrees. */
  @Test
  void aDisputeIsNoNewsUntilItLasts() {
    ahead = HOUR;

    assertEquals(List.of(), answer(0, 0));
    elapsed += 100;
    assertEquals(List.of("WRONG 3600000"), answer(0, 0, 0));
  }

  /** Two dead machines and a wrong clock: the three that are left agree on nothing. */
  @Test
  void theAgreedTimeStaysWhileNoMajorityAnswers() {
    answer(0, 0, 0, 0);
    ahead = HOUR;

    assertEquals(List.of(), answer(0, 0));
    elapsed += TimeOfDay.TOLERANCE_MS;
    assertEquals(List.of("DISPUTED 0"), answer(0, 0));
    answer(0);

    assertEquals(0, error());
  }

  /** It says little of the moment at which the other clock was read. */
  @Test
  void anAnswerThatTookLongIsNotBelieved() {
    clocks.answered(ALL.get(1), elapsed - TimeOfDay.TOLERANCE_MS, DAY + HOUR);
    clocks.answered(ALL.get(2), elapsed - TimeOfDay.TOLERANCE_MS, DAY + HOUR);

    clocks.compare(ALL, out);

    assertEquals(0, error());
  }
}
