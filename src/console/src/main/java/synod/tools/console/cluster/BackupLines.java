package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import synod.tools.console.remote.ReplicaFields;

/** The lines of {@code status} about the backup directories; none if no replica has one. */
final class BackupLines {
  private static final String AGE = "restorable_age_ms";

  private BackupLines() {}

  static List<String> of(Collection<ReplicaFields> replicas) {
    List<ReplicaFields> with = replicas.stream().filter(one -> one.has("backup")).toList();
    if (with.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        with.stream()
            .filter(one -> one.has(AGE))
            .min(Comparator.comparingLong(one -> one.number(AGE)))
            .map(BackupLines::newest)
            .orElse("backups: nothing can be restored from " + directory(with.get(0))));
    Map<String, List<String>> problems = new LinkedHashMap<>();
    for (ReplicaFields one : with) {
      if (!one.text("backup").equals("right")) {
        String text = directory(one) + ": " + one.text("backup");
        problems.computeIfAbsent(text, same -> new ArrayList<>()).add(String.valueOf(one.id()));
      }
    }
    problems.forEach(
        (text, ids) -> lines.add("backups: replica " + String.join(" ", ids) + ": " + text));
    return List.copyOf(lines);
  }

  private static String directory(ReplicaFields replica) {
    return replica.text("backup_directory");
  }

  private static String newest(ReplicaFields replica) {
    return String.format(
        Locale.ROOT,
        "backups: restorable up to %s ago (slot %s) from %s",
        age(replica.number(AGE) / 1000),
        replica.text("restorable_slot"),
        directory(replica));
  }

  private static String age(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    return seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
  }
}
