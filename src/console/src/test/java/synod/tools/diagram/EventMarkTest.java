package synod.tools.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.diagnostics.EventText;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

class EventMarkTest {
  /** The reasons are long, and the tooltip has them. */
  @Test
  void anElectedReplicaIsNamedWithoutTheReasons() {
    var merit = new Event.Elected.Merit(Event.Elected.Reason.ID, 12, List.of(), List.of());
    Event elected = new Event.Elected(7, new ReplicaId(5), List.of(new ReplicaId(1)), false, merit);

    assertEquals("names replica 5", EventMark.of(EventText.happened(elected)).label());
  }
}
