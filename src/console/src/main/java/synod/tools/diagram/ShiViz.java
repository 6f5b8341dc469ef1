package synod.tools.diagram;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/**
 * A trace as a log for ShiViz (bestchai.bitbucket.io/shiviz). Each entry has two lines, the first
 * with its vector clock (Fidge 1988; Mattern 1989). A log that is uploaded begins with the regular
 * expression for its entries, and with a delimiter between runs, which is empty here.
 */
public final class ShiViz {
  /** The regular expression. A user who pastes a log has to paste it too. */
  public static final String PARSER = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";

  private ShiViz() {}

  public static String log(List<Entry> entries) {
    StringBuilder log = new StringBuilder(PARSER).append("\n\n");
    for (Stamped stamped : stamped(entries)) {
      Entry entry = stamped.entry();
      log.append(host(entry.replica())).append(' ').append(json(stamped.clock())).append('\n');
      log.append(text(entry.fact()).replace('\n', ' ').replace('\r', ' ')).append('\n');
    }
    return log.toString();
  }

  /** An entry and its vector clock, which counts this entry too. */
  record Stamped(Entry entry, Map<Integer, Long> clock) {}

  static List<Stamped> stamped(List<Entry> entries) {
    Map<Integer, Map<Integer, Long>> clocks = new TreeMap<>();
    Map<String, Map<Integer, Long>> sent = new TreeMap<>();
    return Merge.of(entries).stream()
        .map(entry -> {
          Map<Integer, Long> clock =
              clocks.computeIfAbsent(entry.replica(), replica -> new TreeMap<>());
          clock.merge(entry.replica(), 1L, Long::sum);
          if (entry.fact() instanceof Fact.Arrived arrived) {
            sent.getOrDefault(arrived.id(), new TreeMap<>())
                .forEach((replica, count) -> clock.merge(replica, count, Math::max));
          }
          Map<Integer, Long> now = new TreeMap<>(clock);
          if (entry.fact() instanceof Fact.Sent said) {
            sent.put(said.id(), now);
          }
          return new Stamped(entry, now);
        })
        .toList();
  }

  private static String host(int replica) {
    return "replica-" + replica;
  }

  private static String json(Map<Integer, Long> clock) {
    return clock.entrySet().stream()
        .map(each -> "\"" + host(each.getKey()) + "\":" + each.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String text(Fact fact) {
    if (fact instanceof Fact.Sent f) {
      return f.said().from()
          + " sends "
          + MessageStyle.label(f.said())
          + " to "
          + f.to()
          + ": "
          + f.said().text();
    }
    if (fact instanceof Fact.Received f) {
      return f.said().to()
          + " gets "
          + MessageStyle.label(f.said())
          + " of "
          + f.from()
          + ": "
          + f.said().text();
    }
    if (fact instanceof Fact.Dropped f) {
      return MessageStyle.label(f.said()) + " of " + f.from() + " is dropped: the mailbox was full";
    }
    if (fact instanceof Fact.Lost f) {
      return MessageStyle.label(f.said()) + " to " + f.to() + " is lost";
    }
    return fact instanceof Fact.Synced f
        ? f.role() + " synced in " + f.tookMicros() + " us"
        : happened((Fact.Happened) fact);
  }

  private static String happened(Fact.Happened happened) {
    return happened.role() + ": " + happened.text();
  }
}
