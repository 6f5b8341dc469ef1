package synod.diagnostics;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.fixtures.Samples;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Event;
import synod.paxos.Event.Elected.Obstacle;
import synod.paxos.Event.Elected.PassedOver;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;

class EventTextTest {
  private static final Path KNOWN = Path.of("src/server/src/test/resources/events.txt");
  private static final Ballot BALLOT = new Ballot(7, new ReplicaId(4));

  /** One event of each kind, and the others that have a sentence of their own. */
  private static List<Event> events() {
    List<Event> events = new ArrayList<>();
    Arrays.stream(Event.class.getPermittedSubclasses())
        .sorted(Comparator.comparing(Class::getSimpleName))
        .forEach(type -> events.add((Event) Samples.sample(type)));
    events.add(new Event.RoleStarted("learner", 0));
    events.add(new Event.RoleCrashed("learner", "no quorum {answered} in time"));
    events.add(new Event.LeaderChanged(Ballot.NONE));
    events.add(new Event.Suspected(Ballot.NONE, 5));
    Stream.of(DiskStatus.Kind.values())
        .forEach(kind -> events.add(new Event.Stands(new DiskStatus(kind, BALLOT, 12))));
    Stream.of(Event.ClockState.values())
        .forEach(state -> events.add(new Event.ClockCompared(state, 12_000)));
    events.add(new Event.ClockCompared(Event.ClockState.WRONG, -12_000));
    events.addAll(withEachReason());
    events.add(new Event.Downtime(12_000, false));
    return events;
  }

  private static List<Event> withEachReason() {
    List<ReplicaId> two = List.of(new ReplicaId(1), new ReplicaId(2));
    List<Event> events = new ArrayList<>();
    for (var reason : Event.StoodDown.Reason.values()) {
      events.add(new Event.StoodDown(BALLOT, Ballot.NONE, reason));
    }
    for (var reason : Event.Elected.Reason.values()) {
      var merit =
          new Event.Elected.Merit(reason, 12, List.of(two.get(0), BALLOT.replica()), List.of());
      events.add(new Event.Elected(7, BALLOT.replica(), two, false, merit));
    }
    for (var reason : Event.ElectionAborted.Reason.values()) {
      events.add(new Event.ElectionAborted(7, reason, 2, 5));
    }
    for (var reason : Event.TakeoverEnded.Reason.values()) {
      events.add(new Event.TakeoverEnded(reason, two));
    }
    for (var cause : Slowness.Cause.values()) {
      events.add(new Event.Nominates(BALLOT, new Slowness(cause, 50, 200, two.get(1), 3)));
    }
    return events;
  }

  /**
   * Programs know the kinds and the names of the fields, and people search the log for the
   * sentences. Add lines for new events to the file, and leave the others as they are.
   */
  @Test
  void everyEventHasTheFieldsAndTheSentenceThatAreKnown() throws IOException {
    String lines =
        events().stream().map(EventText::happened).map(EventLine::write).collect(joining("\n"));

    assertEquals(Files.readString(KNOWN).strip(), lines);
  }

  @Test
  void anElectionTellsWhyHigherIdsHaveLost() {
    List<ReplicaId> ids = Stream.of(1, 2, 3, 4, 5, 6).map(ReplicaId::new).toList();
    var losers =
        List.of(
            new PassedOver(ids.get(3), Obstacle.LED_BEFORE),
            new PassedOver(ids.get(4), Obstacle.ABSENT),
            new PassedOver(ids.get(5), Obstacle.ABSENT));
    var merit = new Event.Elected.Merit(Event.Elected.Reason.ID, 12, ids.subList(0, 3), losers);

    assertEquals(
        "it was asked for; replicas 5 6 took no part; replica 4 led before, so it ranked last;"
            + " replica 3 had the highest id among replicas 1 2 3, all at slot 12",
        ReasonText.of(new Event.Elected(7, ids.get(2), ids.subList(0, 4), true, merit)));
  }

  @Test
  void everyEventSurvivesARoundTrip() {
    for (Event event : events()) {
      Fact.Happened happened = EventText.happened(event);

      assertEquals(happened, EventLine.parse(EventLine.write(happened)));
    }
  }

  @Test
  void aLineWithoutAKindIsNoEvent() {
    assertThrows(IllegalArgumentException.class, () -> EventLine.parse("severity=notice\ttext=x"));
    assertThrows(IllegalArgumentException.class, () -> EventLine.parse("leads at ballot 7.4"));
  }

  @Test
  void knowsFrequentEventsWithoutTheirSentence() {
    for (Event event : events()) {
      boolean debug = EventText.happened(event).severity() == Fact.Severity.DEBUG;

      assertEquals(debug, EventText.isFrequent(event), event::toString);
    }
  }

  @Test
  void anEventWithoutABallotOrASlotHasNoSuchField() {
    Fact.Happened nobodyLeads = EventText.happened(new Event.LeaderChanged(Ballot.NONE));

    assertEquals("", nobodyLeads.ballot());
    assertEquals(0, nobodyLeads.slot());
  }
}
