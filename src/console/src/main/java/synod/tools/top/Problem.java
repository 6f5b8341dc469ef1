package synod.tools.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Something that is wrong with a replica although it answers.
 *
 * @param kind one word: state, clock, disk, slowed, memory, clients, certificate, pauses, busy,
 *     slow or behind
 */
public record Problem(String kind, int replica, String text) {
  private static final long MEBIBYTE = 1 << 20;
  private static final String REFUSES = "refuses to store more: ";

  /** The problems that the replicas report, in the order of kinds and replicas. */
  public static List<Problem> of(Map<Integer, ReplicaStatus> statuses) {
    List<Problem> problems = new ArrayList<>();
    for (String field :
        List.of(
            "state",
            "clock",
            "clock_rate",
            "disk",
            "slowed",
            "memory",
            "clients",
            "certificate",
            "pauses",
            "busy")) {
      String kind = field.equals("clock_rate") ? "clock" : field;
      new TreeMap<>(statuses)
          .forEach((id, status) -> {
            String text = kind.equals("state") ? state(status, statuses) : text(field, status);
            if (field.equals("memory") && !text.isEmpty()) {
              problems.addAll(ofMemory(id, status, statuses));
            } else if (!List.of("", "right").contains(text)) {
              problems.add(new Problem(kind, id, text));
            }
          });
    }
    return problems.stream().distinct().toList();
  }

  /** The smallest limit of all members holds for all, also while that member is down. */
  private static List<Problem> ofMemory(
      int id, ReplicaStatus full, Map<Integer, ReplicaStatus> all) {
    List<Integer> smallest = full.ids("maxmemory_of");
    if (smallest.isEmpty()) {
      return List.of(new Problem("memory", id, text("memory", full)));
    }
    List<Problem> problems = new ArrayList<>();
    for (int member : smallest) {
      boolean isUp =
          all.containsKey(member) && all.get(member).presence() == ReplicaStatus.Presence.UP;
      String text =
          "its limit of "
              + size(full.number("maxmemory"))
              + " holds for all, so they refuse to store more: "
              + (isUp ? "raise its" : "start it with a higher")
              + " store.max-memory"
              + (isUp ? "" : ", or remove it from the members");
      problems.add(new Problem("memory", member, text));
    }
    return List.copyOf(problems);
  }

  private static String size(long bytes) {
    return bytes < MEBIBYTE ? bytes + " bytes" : bytes / MEBIBYTE + " MiB";
  }

  /** A difference from a replica that has stopped is no problem of the others. */
  private static String state(ReplicaStatus status, Map<Integer, ReplicaStatus> all) {
    if (!status.field("diverged").isEmpty()) {
      return status.field("diverged");
    }
    List<String> others = new ArrayList<>(List.of(status.field("differs_from").split(" ", -1)));
    others.remove("");
    all.forEach((id, other) -> {
      if (!other.field("diverged").isEmpty()) {
        others.remove(String.valueOf(id));
      }
    });
    return others.isEmpty()
        ? ""
        : "its state differs from that of replica " + String.join(" ", others) + ": see 'verify'";
  }

  private static String text(String kind, ReplicaStatus status) {
    if (kind.equals("slowed")) {
      long ms = status.number("sync_delay_ms");
      return ms == 0 ? "" : "by command, each sync takes " + ms + " ms longer; 'heal' ends that";
    }
    boolean isFull = status.field("full").equals(kind);
    if (kind.equals("memory")) {
      return isFull
          ? String.format(
              Locale.ROOT,
              "%sits keys take %s, and %s are allowed (store.max-memory)",
              REFUSES,
              size(status.number("memory")),
              size(status.number("maxmemory")))
          : "";
    }
    return (isFull ? REFUSES : "") + status.field(kind);
  }

  /** Such as {@code disk: replica 2: has not answered for 3 s}. */
  public String line() {
    return kind + ": replica " + replica + ": " + text;
  }
}
