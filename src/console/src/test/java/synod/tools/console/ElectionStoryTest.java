package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.diagnostics.EventText;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

final class ElectionStoryTest {
  private static final Ballot OLD = new Ballot(3, new ReplicaId(5));
  private static final Ballot NEW = new Ballot(9, new ReplicaId(4));
  private static final Event.Elected.Merit MERIT =
      new Event.Elected.Merit(Event.Elected.Reason.values()[0], 79, List.of(), List.of());

  private final ElectionStory story = new ElectionStory();

  private void add(long ms, int replica, Event event) {
    story.add(ms, replica, EventText.happened(event));
  }

  private static List<ReplicaId> ids(Integer... ids) {
    return Stream.of(ids).map(ReplicaId::new).toList();
  }

  @Test
  void followsTheTokenThatWinsAndTellsEachStepOnce() {
    add(600, 1, new Event.Suspected(OLD, 512));
    add(601, 1, new Event.TokenStarted(9));
    add(602, 2, new Event.Suspected(OLD, 514));
    add(603, 2, new Event.TokenStarted(9));
    add(604, 3, new Event.TokenStarted(9));
    add(605, 2, new Event.TokenForwarded(9, new ReplicaId(2), new ReplicaId(3), 1));
    add(619, 4, new Event.Prepared(NEW, 80));
    add(620, 2, new Event.RingClosed(9, new ReplicaId(2), ids(2, 3, 4, 1)));
    add(621, 2, new Event.Elected(9, new ReplicaId(4), ids(1, 2, 3), false, MERIT));
    add(625, 1, new Event.Promised(NEW));
    add(630, 4, new Event.Recovered(NEW, 80, 2, 0, ids(1, 2, 4)));
    add(640, 4, new Event.Led(NEW, 82));
    add(641, 1, new Event.LeaderChanged(NEW));

    assertEquals(
        List.of(
            "    0 ms  replica 1 suspects the leader: silent for 512 ms",
            "    3 ms  replica 2 sends a token round the ring",
            "   20 ms  replica 2 closes the ring: the token has visited 2 3 4 1",
            "   21 ms  replica 2 reads the token, which nominates replica 4",
            "   21 ms  replica 4 begins phase 1: prepare at ballot 9.4",
            "   30 ms  replica 4 has a quorum of promises; slots adopted: 2",
            "   40 ms  replica 4 leads: its no-op is chosen in slot 82"),
        story.lines());
  }

  @Test
  void withoutANewLeaderOnlyTheSuspicionIsTold() {
    add(600, 1, new Event.Suspected(OLD, 512));
    add(601, 1, new Event.TokenStarted(9));

    assertEquals(1, story.lines().size());
  }
}
