package synod.tools.console.remote;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.paxos.Ballot;
import synod.tools.console.shell.Screen;

/** The fields that one replica answered. Fields that it does not know are absent. */
public record ReplicaFields(int id, Map<String, String> fields) {

  public boolean has(String name) {
    return !text(name).isEmpty();
  }

  /** The value of a field; empty if it is absent. */
  public String text(String name) {
    return fields.getOrDefault(name, "");
  }

  /** The value of a numeric field; 0 if it is absent. */
  public long number(String name) {
    String text = text(name);
    return text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  /** The round of a ballot, with its epoch as in the rounds of elections; 0 if it is absent. */
  public long round(String name) {
    return has(name) ? Ballot.parse(text(name)).round() : 0;
  }

  /** The time of day of a field in microseconds. */
  public String time(String name) {
    return Screen.time(number(name));
  }

  /** The value of a field that lists replicas. */
  public List<Integer> ids(String name) {
    return has(name)
        ? Arrays.stream(text(name).split(" ", -1)).map(Integer::valueOf).toList()
        : List.of();
  }

  /** Such as {@code replicas 1 2}. */
  public static String replicas(List<Integer> ids) {
    return (ids.size() == 1 ? "replica " : "replicas ") + joined(ids);
  }

  /** Such as {@code 1 2}. */
  public static String joined(Collection<Integer> ids) {
    return ids.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  /**
   * The replicas that refuse to talk to each other because their settings or data differ, taken
   * from the fields {@code refused.ID}.
   */
  public static final class Refusals {
    private static final String REFUSED = "refused.";

    private final TreeMap<String, Refusal> byReason = new TreeMap<>();

    private record Refusal(Set<Integer> refused, Set<Integer> by) {}

    public Refusals(Collection<ReplicaFields> answers) {
      for (ReplicaFields answer : answers) {
        answer.fields().forEach((name, value) -> add(answer.id(), name, value));
      }
    }

    private void add(int id, String name, String reason) {
      if (name.startsWith(REFUSED)) {
        Refusal refusal =
            byReason.computeIfAbsent(reason, r -> new Refusal(new TreeSet<>(), new TreeSet<>()));
        refusal.refused().add(Integer.valueOf(name.substring(REFUSED.length())));
        refusal.by().add(id);
      }
    }

    /** Whether either replica refuses the other. The refused one may not know of it. */
    public boolean separate(int one, int other) {
      return refuses(one, other) || refuses(other, one);
    }

    private boolean refuses(int replica, int peer) {
      return byReason.values().stream()
          .anyMatch(refusal -> refusal.by().contains(replica) && refusal.refused().contains(peer));
    }

    /** The number of replicas that refuse this one. */
    public long countAgainst(int id) {
      return byReason.values().stream()
          .filter(refusal -> refusal.refused().contains(id))
          .flatMap(refusal -> refusal.by().stream())
          .distinct()
          .count();
    }

    /** One line for each reason, such as {@code 3 by 1 2 4 5: it has the replicas 1 2 3, ...}. */
    public List<String> lines() {
      return byReason.entrySet().stream()
          .map(e ->
              String.format(
                  Locale.ROOT,
                  "%s by %s: %s",
                  joined(e.getValue().refused()),
                  joined(e.getValue().by()),
                  e.getKey()))
          .toList();
    }
  }
}
