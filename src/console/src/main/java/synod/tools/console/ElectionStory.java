package synod.tools.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import synod.diagnostics.Fact;

/**
 * Tells an election in one line for each step: from the first suspicion to the new leader. It
 * follows the round that succeeded, and leaves out competing tokens and what other replicas repeat.
 * State: the events so far. Thread-safe.
 */
final class ElectionStory {
  private final List<Seen> events = new ArrayList<>();

  private record Seen(long ms, int replica, Fact.Happened event) {
    boolean has(String field, Object value) {
      return event.field(field).equals(String.valueOf(value));
    }
  }

  /** {@code ms}: when the event arrived, on a monotonic clock. */
  synchronized void add(long ms, int replica, Fact.Happened event) {
    if (event.severity() != Fact.Severity.DEBUG) {
      events.add(new Seen(ms, replica, event));
    }
  }

  /** The times count from the first step. */
  synchronized List<String> lines() {
    List<Seen> steps = steps();
    List<String> lines = new ArrayList<>();
    long ms = 0;
    for (Seen step : steps) {
      // Each replica has its own connection, so an effect may arrive before its cause.
      ms = Math.max(ms, step.ms() - steps.get(0).ms());
      lines.add(
          String.format(
              Locale.ROOT, "%5d ms  replica %d %s", ms, step.replica(), say(step.event())));
    }
    return lines;
  }

  /** Goes backwards from the new leader, since only the end shows which token has won. */
  private List<Seen> steps() {
    Optional<Seen> led = last("Led", any -> true);
    String ballot = field(led, "ballot");
    int leader = led.map(Seen::replica).orElse(0);
    String round = field(last("Elected", seen -> seen.has("winner", leader)), "round");
    Optional<Seen> closed = last("RingClosed", seen -> seen.has("round", round));
    String initiator = field(closed, "initiator");
    return Stream.of(
            ofKind("Suspected").findFirst(),
            last(
                "TokenStarted",
                seen -> seen.has("round", round) && initiator.equals("" + seen.replica())),
            closed,
            ofKind("Elected")
                .filter(seen -> seen.has("round", round) && seen.has("winner", leader))
                .findFirst(),
            last("Prepared", seen -> seen.has("ballot", ballot)),
            last("Recovered", seen -> seen.has("ballot", ballot)),
            led)
        .flatMap(Optional::stream)
        .toList();
  }

  private Stream<Seen> ofKind(String kind) {
    return events.stream().filter(seen -> seen.event().kind().equals(kind));
  }

  private Optional<Seen> last(String kind, Predicate<Seen> fits) {
    return ofKind(kind).filter(fits).reduce((earlier, later) -> later);
  }

  private static String field(Optional<Seen> seen, String name) {
    return seen.map(one -> one.event().field(name)).orElse("");
  }

  private static String say(Fact.Happened event) {
    return switch (event.kind()) {
      case "Suspected" -> "suspects the leader: silent for " + event.field("silent_ms") + " ms";
      case "TokenStarted" -> "sends a token round the ring";
      case "RingClosed" -> "closes the ring: the token has visited " + event.field("path");
      case "Elected" -> "reads the token, which nominates replica " + event.field("winner");
      case "Prepared" -> "begins phase 1: prepare at ballot " + event.ballot();
      case "Recovered" -> "has a quorum of promises; slots adopted: " + event.field("adopted");
      default -> "leads: its no-op is chosen in slot " + event.slot();
    };
  }
}
