package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.tools.diagram.Diagram;
import synod.tools.sim.output.Recording;
import synod.tools.sim.script.Script;

/** Each script in docs/scripts shows what the manual says about it. */
class TeachingScriptsTest {
  private static List<Entry> recorded(String name) {
    return recorded(name, Optional.empty());
  }

  private static List<Entry> recorded(String name, Optional<String> invariant) {
    Script script = Script.read(Path.of("docs", "scripts", name + ".txt"));
    Recording recording = new Recording(script);
    Simulation.Result result = new Simulation(script, List.of(recording)).go();
    assertEquals(invariant, result.failure().map(Simulation.Failure::name));
    List<Entry> entries = recording.entries();
    long arrows = drawn(entries).lines().filter(line -> line.startsWith("<g class=\"m\">")).count();
    assertTrue(arrows < 120, () -> name + " has " + arrows + " arrows");
    everyReceiptHasItsSending(entries);
    return entries;
  }

  private static String drawn(List<Entry> entries) {
    return Diagram.svg(entries, new Diagram.Options("one", OptionalLong.empty(), false));
  }

  private static void everyReceiptHasItsSending(List<Entry> entries) {
    TreeSet<String> sent = new TreeSet<>();
    long before = 0;
    for (Entry entry : entries) {
      if (entry.fact() instanceof Fact.Sent one) {
        assertTrue(sent.add(one.id()), one.id() + " is sent twice");
      } else if (entry.fact() instanceof Fact.Received one && !sent.contains(one.id())) {
        before++;
      }
    }
    assertTrue(before <= 20, before + " receipts of messages that were sent before");
  }

  private static Stream<Fact.Happened> events(List<Entry> entries, String name) {
    return entries.stream()
        .map(Entry::fact)
        .filter(Fact.Happened.class::isInstance)
        .map(Fact.Happened.class::cast)
        .filter(event -> event.kind().equals(name));
  }

  private static Stream<MessageSummary> sent(List<Entry> entries, String kind) {
    return entries.stream()
        .map(Entry::fact)
        .filter(Fact.Sent.class::isInstance)
        .map(fact -> ((Fact.Sent) fact).said())
        .filter(said -> said.kind().equals(kind));
  }

  private static int indexOf(List<Entry> entries, Predicate<Entry> wanted) {
    for (int i = 0; i < entries.size(); i++) {
      if (wanted.test(entries.get(i))) {
        return i;
      }
    }
    throw new AssertionError("it does not happen");
  }

  private static Predicate<Entry> event(String name) {
    return entry -> entry.fact() instanceof Fact.Happened event && event.kind().equals(name);
  }

  @Test
  void inAPlainWriteOneSlotIsChosenAtOneBallotAndAppliedByAll() {
    List<Entry> entries = recorded("plain-round");

    Fact.Happened chosen = events(entries, "SlotChosen").findFirst().orElseThrow();
    assertEquals(3, sent(entries, "accept").filter(said -> said.slot() == chosen.slot()).count());
    assertEquals(3, events(entries, "Applied").filter(it -> it.slot() == chosen.slot()).count());
    assertEquals(0, sent(entries, "prepare").count());
    assertFalse(drawn(entries).matches("(?s).*(process dead|lost message).*"), "in the legend");
  }

  @Test
  void duellingProposersRejectEachOther() {
    List<Entry> entries = recorded("duelling-proposers");

    TreeSet<String> rejected = new TreeSet<>();
    sent(entries, "rejected").forEach(said -> rejected.add(said.ballot().replaceAll(".*\\.", "")));
    assertTrue(rejected.containsAll(List.of("1", "2")), rejected::toString);
  }

  @Test
  void aValueIsAdoptedAtAHigherBallot() {
    List<Entry> entries = recorded("adoption");

    assertTrue(
        events(entries, "Recovered").anyMatch(it -> it.text().contains("1 adopted")),
        () -> events(entries, "Recovered").toList().toString());
    long slot = events(entries, "Recovered").findFirst().orElseThrow().slot();
    TreeSet<String> ballots = new TreeSet<>();
    sent(entries, "accept").filter(s -> s.slot() == slot).forEach(s -> ballots.add(s.ballot()));
    assertEquals(2, ballots.size(), ballots::toString);
  }

  private static Set<String> chosen(List<Entry> entries, long slot) {
    TreeSet<String> ballots = new TreeSet<>();
    events(entries, "SlotChosen")
        .filter(it -> it.slot() == slot)
        .forEach(it -> ballots.add(it.ballot()));
    TreeSet<String> values = new TreeSet<>();
    sent(entries, "accept")
        .filter(it -> it.slot() == slot && ballots.contains(it.ballot()))
        .forEach(it -> values.add(it.value()));
    return values;
  }

  @Test
  void aValueThatAClientReliesOnOutlivesItsLeader() {
    List<Entry> entries = recorded("adoption");

    long slot = sent(entries, "accept").findFirst().orElseThrow().slot();
    assertEquals(new TreeSet<>(List.of("x=red")), chosen(entries, slot));
    assertEquals(
        List.of("OK: x=red", "OK: x=blue"),
        events(entries, "ClientIsTold").map(Fact.Happened::text).toList());
  }

  @Test
  void twoValuesAreChosenForOneSlotWithoutAdoption() {
    List<Entry> entries = recorded("without-adoption", Optional.of("I1"));

    long slot = sent(entries, "accept").findFirst().orElseThrow().slot();
    assertEquals(new TreeSet<>(List.of("x=red", "x=blue")), chosen(entries, slot));
    assertEquals(
        List.of("OK: x=red", "OK: x=blue"),
        events(entries, "ClientIsTold").map(Fact.Happened::text).toList());
  }

  @Test
  void aLeaderIsLostAndTheWriteIsBroughtToItsEndByAnother() {
    List<Entry> entries = recorded("leader-lost");

    int lost = indexOf(entries, event("Ended"));
    int suspected = indexOf(entries, event("Suspected"));
    int led = indexOf(entries, event("Led"));
    assertEquals(2, events(entries, "SlotChosen").count(), "the write and one no-op, no heartbeat");
    assertEquals(0, sent(entries, "fetch").count());
    assertTrue(lost < suspected && suspected < led);
    assertTrue(entries.get(led).replica() != entries.get(lost).replica());
    assertTrue(sent(entries, "token").count() > 0 && sent(entries, "coordinator").count() > 0);
    assertTrue(events(entries, "Recovered").anyMatch(it -> it.text().contains("1 adopted")));
  }

  @Test
  void aCrashedProposerLeadsAgainWithoutAnElection() {
    List<Entry> entries = recorded("role-crash");

    int crashed = indexOf(entries, event("RoleCrashed"));
    int led = indexOf(entries, event("Led"));
    assertTrue(crashed < led);
    long yellow = drawn(entries).lines().filter(line -> line.contains("class=\"leads\"")).count();
    assertEquals(3, yellow, "in the legend, before the crash, and after phase 1");
    assertEquals(entries.get(crashed).replica(), entries.get(led).replica());
    assertEquals(0, sent(entries, "token").count());
    assertEquals(
        List.of("OK: x=1"), events(entries, "ClientIsTold").map(Fact.Happened::text).toList());
  }

  @Test
  void aDeadSuccessorIsSkipped() {
    List<Entry> entries = recorded("dead-successor");

    assertTrue(events(entries, "HopSkipped").count() > 0);
    assertTrue(events(entries, "Elected").count() > 0);
    assertTrue(events(entries, "Led").count() > 0);
  }
}
