package synod.tools.console.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.tools.console.remote.EventStream;
import synod.tools.load.Chart;

final class LoadEventsTest {
  private static final Fact.Happened DOWN = ofConnection(EventStream.UNREACHABLE);
  private static final Fact.Happened ENDED = ofConnection(EventStream.DISCONNECTED);

  private final LoadEvents.Marks marks = new LoadEvents.Marks(1);

  private static Fact.Happened ofConnection(String kind) {
    return new Fact.Happened("process", kind, "", 0, "");
  }

  private void handle(int replica, Event event, long nowNs) {
    marks.handle(replica, EventText.happened(event), nowNs);
  }

  private static Ballot ballot(long round, int replica) {
    return new Ballot(round, new ReplicaId(replica));
  }

  @Test
  void marksANewLeader() {
    handle(1, new Event.Led(ballot(4, 1), 70), 10);
    handle(2, new Event.LeaderChanged(ballot(5, 3)), 20);
    handle(3, new Event.Led(ballot(5, 3), 71), 30);
    handle(3, new Event.Led(ballot(6, 3), 72), 40);

    assertEquals(List.of(new Chart.Mark(30, "leader 3")), marks.all());
  }

  @Test
  void marksACrashedRole() {
    handle(2, new Event.RoleCrashed("proposer", "on purpose"), 10);
    handle(2, new Event.RoleStarted("proposer", 1), 11);

    assertEquals(List.of(new Chart.Mark(10, "proposer of 2 crashed")), marks.all());
  }

  @Test
  void marksTheEndAndTheReturnOfAProcessOnce() {
    marks.handle(2, ENDED, 10);
    marks.handle(2, DOWN, 20);
    marks.handle(2, DOWN, 30);
    handle(2, new Event.RoleStarted("elector", 0), 40);
    handle(2, new Event.Applied(9, 3), 50);
    marks.handle(2, ENDED, 60);

    assertEquals(
        List.of(
            new Chart.Mark(10, "replica 2 ended"),
            new Chart.Mark(40, "replica 2 is back"),
            new Chart.Mark(60, "replica 2 ended")),
        marks.all());
  }

  @Test
  void marksAReplicaThatIsDownFromTheStart() {
    marks.handle(4, DOWN, 5);
    marks.handle(4, DOWN, 6);

    assertEquals(List.of(new Chart.Mark(5, "replica 4 is down")), marks.all());
  }

  @Test
  void ignoresEventsOfEverySlot() {
    handle(1, new Event.Proposed(ballot(4, 1), 8, 120), 1);
    handle(1, new Event.SlotChosen(ballot(4, 1), 8, List.of()), 2);

    assertEquals(List.of(), marks.all());
  }
}
