package synod.tools.diagram;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.store.log.CommandId;

/** Selects the entries of a trace that concern one slot, or elections. */
public final class TraceFilter {
  private static final Set<String> ELECTION_MESSAGES =
      new TreeSet<>(
          List.of(
              "token",
              "token-ack",
              "coordinator",
              "ask-suspicion",
              "suspicion",
              "elect",
              "gone",
              "take-over",
              "hand-over",
              "successor",
              "outbid",
              "lead",
              "step-down",
              "proposer-started",
              "leading",
              "not-leading",
              "stood-down",
              "prepare",
              "promise",
              "rejected"));

  private static final Set<String> ELECTION_EVENTS =
      new TreeSet<>(
          List.of(
              "BallotMade",
              "Prepared",
              "Recovered",
              "Led",
              "StoodDown",
              "Outbid",
              "HandsOver",
              "GoesOn",
              "Promised",
              "Rejected"));

  private TraceFilter() {}

  /** If a slot is given, keeps only its entries. If {@code election} is set, only elections. */
  public static List<Entry> filter(List<Entry> entries, OptionalLong slot, boolean election) {
    return ofSlot(entries, slot).stream()
        .filter(entry -> !election || isElection(entry.fact()))
        .toList();
  }

  /** Crashes and restarts concern every slot. */
  private static List<Entry> ofSlot(List<Entry> entries, OptionalLong slot) {
    if (slot.isEmpty()) {
      return entries;
    }
    SlotFilter filter = new SlotFilter(entries, slot.getAsLong());
    return entries.stream()
        .filter(entry ->
            filter.matches(entry.fact())
                || (entry.fact() instanceof Fact.Happened event && isLifecycle(event)))
        .toList();
  }

  private static boolean isElection(Fact fact) {
    return fact instanceof Fact.Happened event
        ? isElection(event)
        : fact.message().filter(TraceFilter::isElection).isPresent();
  }

  static boolean isElection(MessageSummary message) {
    return ELECTION_MESSAGES.contains(message.kind());
  }

  /** An election, or a crash that may lead to one. */
  static boolean isElection(Fact.Happened event) {
    return isLifecycle(event)
        || event.role().equals("elector")
        || ELECTION_EVENTS.contains(event.kind());
  }

  /** The start or the end of a process or of a role. */
  private static boolean isLifecycle(Fact.Happened event) {
    return event.role().equals("process")
        || event.kind().equals("RoleCrashed")
        || event.kind().equals("RoleStarted");
  }

  /** Matches messages and events of one slot, and the submits of the commands in it. */
  static final class SlotFilter {
    private final long slot;
    private final List<CommandId.Range> commands;

    /** The accepts among the entries tell which commands are in the slot. */
    SlotFilter(List<Entry> entries, long slot) {
      this.slot = slot;
      this.commands =
          entries.stream()
              .flatMap(entry -> entry.fact().message().stream())
              .filter(message -> message.slot() == slot)
              .flatMap(message -> message.commands().stream())
              .distinct()
              .toList();
    }

    boolean matches(Fact fact) {
      return fact.message().map(this::matches).orElse(fact.slot() == slot);
    }

    /**
     * A command that was sent again may be in another slot too. The accept of that slot does not
     * match.
     */
    boolean matches(MessageSummary message) {
      return message.slot() == slot
          || (message.slot() == 0
              && message.commands().stream()
                  .anyMatch(range -> commands.stream().anyMatch(range::overlaps)));
    }
  }
}
