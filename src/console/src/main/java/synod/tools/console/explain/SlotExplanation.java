package synod.tools.console.explain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import synod.tools.console.remote.FieldLine;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Screen;

/**
 * Describes the life of one slot from what each replica remembers. The lines are in the order of
 * cause and effect, because the clocks of the replicas may differ.
 */
final class SlotExplanation {
  private static final int MAX_COMMANDS = 10;

  private final long slot;
  private final List<Integer> replicas;
  private final List<ReplicaFields> answers;
  private final List<String> lines = new ArrayList<>();

  private SlotExplanation(long slot, List<Integer> replicas, List<ReplicaFields> answers) {
    this.slot = slot;
    this.replicas = replicas;
    this.answers = answers;
  }

  /**
   * Returns the explanation.
   *
   * @param replicas all configured replicas
   * @param answers to {@code SYNOD EXPLAIN SLOT}, of those that answered
   */
  static List<String> lines(long slot, List<Integer> replicas, List<ReplicaFields> answers) {
    SlotExplanation explanation = new SlotExplanation(slot, replicas, answers);
    explanation.addLines();
    return explanation.lines;
  }

  private void addLines() {
    List<ReplicaFields> counters = withField("counted.at");
    addHeadline(counters);
    addCommands();
    withField("proposed.at").forEach(this::addProposed);
    withField("accepted.at").forEach(this::addAccepted);
    counters.forEach(this::addChosen);
    withField("applied.at").forEach(this::addApplied);
    addSpared(counters);
    addUnknown();
  }

  /** The replicas that remember this time, the earliest first. */
  private List<ReplicaFields> withField(String time) {
    return answers.stream()
        .filter(answer -> answer.has(time))
        .sorted(Comparator.comparingLong((ReplicaFields answer) -> answer.number(time)))
        .toList();
  }

  private void addHeadline(List<ReplicaFields> counters) {
    long applied = answers.stream().mapToLong(a -> a.number("applied")).max().orElse(0);
    if (!counters.isEmpty()) {
      lines.add("slot " + slot + ", chosen at ballot " + counters.get(0).text("counted.ballot"));
    } else if (slot <= applied) {
      lines.add("slot " + slot + " is chosen; no replica remembers by which quorum");
    } else {
      lines.add("slot " + slot + " is not known to be chosen; the last applied one is " + applied);
    }
  }

  private void addCommands() {
    answers.stream()
        .filter(answer -> answer.has("batch.commands"))
        .findFirst()
        .ifPresentOrElse(
            this::addCommands,
            () -> lines.add("  sent      no log that could be asked still has its commands"));
  }

  private void addCommands(ReplicaFields answer) {
    long count = answer.number("batch.commands");
    if (count == 0) {
      lines.add(
          "  no-op     without a client: a heartbeat, a filled gap, or a new leader's first slot");
    }
    for (int i = 1; i <= Math.min(count, MAX_COMMANDS); i++) {
      lines.add("  sent      " + command(answer.text("command." + i)));
    }
    if (count > MAX_COMMANDS) {
      lines.add(
          "  sent      and " + (count - MAX_COMMANDS) + " more commands; 'log " + slot + " 1'");
    }
  }

  /** Describes a command of a batch and its origin. */
  static String command(String line) {
    return FieldLine.parse(line, "replica", "session", "number", "client")
        .map(SlotExplanation::command)
        .orElse(line);
  }

  private static String command(FieldLine command) {
    String client = command.field("client");
    return String.format(
        Locale.ROOT,
        "%s: by a client through replica %s (its session %s, number %s%s)",
        command.rest(),
        command.field("replica"),
        command.field("session"),
        command.field("number"),
        client.equals("-")
            ? ""
            : ", of a client's session and number " + client.replace(".", ", "));
  }

  private void addProposed(ReplicaFields leader) {
    String ballot = leader.text("proposed.ballot");
    if (leader.has("adopted.from")) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  adopted   by replica %d for ballot %s: an acceptor had it since ballot %s, and it may"
                  + " have been chosen",
              leader.id(),
              ballot,
              leader.text("adopted.from")));
    }
    lines.add(
        String.format(
            Locale.ROOT,
            "  proposed  %s by replica %d at ballot %s, %s bytes",
            leader.time("proposed.at"),
            leader.id(),
            ballot,
            leader.text("proposed.bytes")));
    if (leader.has("resent.at")) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  resent    %s by replica %d, for the %s. time: not enough had answered",
              leader.time("resent.at"),
              leader.id(),
              leader.text("resent.times")));
    }
  }

  private void addAccepted(ReplicaFields acceptor) {
    lines.add(
        String.format(
            Locale.ROOT,
            "  accepted  %s by replica %d at ballot %s, its disk took %s",
            acceptor.time("accepted.at"),
            acceptor.id(),
            acceptor.text("accepted.ballot"),
            Screen.duration(acceptor.number("accepted.sync"))));
  }

  private void addChosen(ReplicaFields counter) {
    lines.add(
        String.format(
            Locale.ROOT,
            "  chosen    %s by the quorum %s, counted by replica %d",
            counter.time("counted.at"),
            counter.text("counted.by"),
            counter.id()));
  }

  private void addApplied(ReplicaFields learner) {
    lines.add("  applied   " + learner.time("applied.at") + " by replica " + learner.id());
  }

  private void addSpared(List<ReplicaFields> counters) {
    List<Integer> spared =
        answers.stream()
            .filter(answer -> answer.has("applied.at") && !answer.has("accepted.at"))
            .map(ReplicaFields::id)
            .toList();
    if (!counters.isEmpty() && !spared.isEmpty()) {
      lines.add(
          "  spared    "
              + ReplicaFields.replicas(spared)
              + " learned it without accepting it: the leader asks a quorum and tells the others");
    }
  }

  private void addUnknown() {
    for (int id : replicas) {
      if (answers.stream().noneMatch(answer -> answer.id() == id)) {
        lines.add(
            "  unknown   what replica " + id + " did: it does not answer; 'start " + id + "'");
      }
    }
    answers.stream().filter(answer -> !answer.has("applied.at")).forEach(this::addUnknown);
  }

  /** Says why a replica that answers does not know when it applied the slot. */
  private void addUnknown(ReplicaFields answer) {
    if (slot > answer.number("applied")) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  not yet   replica %d has applied up to slot %s",
              answer.id(),
              answer.text("applied")));
    } else if (slot >= answer.number("oldest")) {
      lines.add("  unknown   replica " + answer.id() + " skipped it by means of a snapshot");
    } else if (answer.text("full").equals("yes")) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  unknown   when replica %d did it: older than the last 16,384 slots, its memory begins"
                  + " with slot %s",
              answer.id(),
              answer.text("oldest")));
    } else {
      lines.add(
          String.format(
              Locale.ROOT,
              "  unknown   when replica %d did it: its process began later, with slot %s",
              answer.id(),
              answer.text("oldest")));
    }
  }
}
