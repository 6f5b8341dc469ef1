package synod.tools.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;

/** Selects the entries that a diagram shows, and counts the messages that it leaves out. */
final class DiagramFilter {
  /** Messages that replicas exchange all the time, or that repeat what another message shows. */
  private static final List<String> CHATTER =
      List.of(
          "ping",
          "pong",
          "heard",
          "progress",
          "known",
          "recalled",
          "journaled",
          "proposed",
          "voting",
          "leader",
          "hello",
          "met",
          "leading",
          "proposer-started",
          "step-down",
          "alarm",
          "gone");

  /** Events that are shown only in the diagram of their slot. */
  private static final List<String> MINOR_EVENTS =
      List.of("ReachChanged", "Stands", "Proposed", "Accepted", Diagram.ALREADY_LEADS);

  /** Events that the diagram of any slot shows, since they tell which replica leads. */
  private static final List<String> LEADER_EVENTS = List.of("Led", "StoodDown", "RoleCrashed");

  private final Diagram.Options options;
  private final Optional<TraceFilter.SlotFilter> slot;
  private final List<Entry> shown = new ArrayList<>();
  private final TreeMap<String, Integer> leftOut = new TreeMap<>();

  /** The acceptors whose next sync belongs to a message that is shown. */
  private final TreeSet<Integer> awaitedSyncs = new TreeSet<>();

  /** The first slot of each ballot: it makes a leader of a candidate. */
  private final TreeMap<String, Long> firstSlots = new TreeMap<>();

  DiagramFilter(Diagram.Options options, List<Entry> entries) {
    this.options = options;
    this.slot =
        options.slot().isPresent()
            ? Optional.of(new TraceFilter.SlotFilter(entries, options.slot().getAsLong()))
            : Optional.empty();
    for (Entry entry : entries) {
      if (isShown(entry)) {
        shown.add(entry);
      }
    }
  }

  List<Entry> shown() {
    return shown;
  }

  /** How many messages of each kind were sent and are not shown. */
  Map<String, Integer> leftOut() {
    return leftOut;
  }

  private boolean isShown(Entry entry) {
    if (entry.fact() instanceof Fact.Happened event) {
      return isShown(event);
    }
    if (entry.fact() instanceof Fact.Synced synced) {
      boolean everything = slot.isEmpty() && !options.election();
      return everything
          || (synced.role().equals("acceptor") && awaitedSyncs.remove(entry.replica()));
    }
    boolean isShown = entry.fact().message().filter(this::isShown).isPresent();
    if (isShown) {
      awaitSync(entry);
    } else if (entry.fact() instanceof Fact.Sent sent) {
      leftOut.merge(sent.said().kind(), 1, Integer::sum);
    }
    return isShown;
  }

  /** An acceptor writes before it answers one of these. */
  private void awaitSync(Entry entry) {
    if (entry.fact() instanceof Fact.Received received
        && (received.said().kind().equals("accept") || received.said().kind().equals("prepare"))) {
      awaitedSyncs.add(entry.replica());
    }
  }

  private boolean isShown(MessageSummary message) {
    boolean empty = message.kind().equals("applied") && message.commands().isEmpty();
    if (empty || CHATTER.contains(message.kind())) {
      return false;
    }
    if (slot.isPresent()) {
      return slot.get().matches(message);
    }
    return !options.election() || TraceFilter.isElection(message) || isOfFirstSlot(message);
  }

  private boolean isOfFirstSlot(MessageSummary message) {
    boolean phase2 = message.kind().equals("accept") || message.kind().equals("accepted");
    return phase2
        && firstSlots.computeIfAbsent(message.ballot(), ballot -> message.slot()) == message.slot();
  }

  private boolean isShown(Fact.Happened event) {
    String name = event.kind();
    if (event.role().equals("process")) {
      return true;
    }
    boolean empty = event.field("commands").equals("0");
    if (empty || MINOR_EVENTS.contains(name)) {
      return isOfSlot(event);
    }
    if (slot.isPresent()) {
      return isOfSlot(event) || LEADER_EVENTS.contains(name);
    }
    return !options.election()
        || TraceFilter.isElection(event)
        || (name.equals("SlotChosen")
            && firstSlots.getOrDefault(event.ballot(), -1L) == event.slot());
  }

  private boolean isOfSlot(Fact.Happened event) {
    return slot.filter(filter -> filter.matches(event)).isPresent();
  }
}
