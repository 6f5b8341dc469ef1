package synod.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.backup.Verification.Damage;

/**
 * Finds the files of a history that are missing or cut, by their {@link Receipt}s and the headers
 * of their blocks. A log file counts only if no other file has the slots that it lacks.
 */
final class Losses {
  private final BackupFiles files;

  /** In the order of their first slots. */
  private final List<LogFile.Extent> logs;

  Losses(BackupFiles files, List<LogFile.Extent> logs) {
    this.files = files;
    this.logs = logs;
  }

  /** The missing snapshots after a slot, and the log files that have lost slots after it. */
  List<Damage> after(long slot) {
    Map<Path, Damage> found = new TreeMap<>();
    List<Damage> all = new ArrayList<>();
    files.receipts().forEach(receipt -> check(receipt, slot, all));
    logs.forEach(log -> check(log, slot, all));
    all.forEach(loss -> found.putIfAbsent(loss.file(), loss));
    return List.copyOf(found.values());
  }

  /** A replica that removes an old file meanwhile removes its receipt first. */
  private void check(Receipt receipt, long slot, List<Damage> found) {
    Path file = receipt.file();
    if (receipt.snapshot().filter(snapshot -> snapshot.point().slot() > slot).isPresent()
        && Files.notExists(file)
        && Files.exists(receipt.path())) {
      found.add(new Damage(file, "it is missing"));
    }
    if (receipt.log().isPresent()) {
      long lost = firstLacking(Math.max(slot + 1, receipt.log().get().first()));
      if (lost <= receipt.extent() && Files.exists(receipt.path())) {
        String state = Files.exists(file) ? "it is cut" : "it is missing";
        found.add(new Damage(file, state + ", and had slots " + lost + " to " + receipt.extent()));
      }
    }
  }

  /** The receipt of a file that its writer never closed names only its first slots. */
  private void check(LogFile.Extent log, long slot, List<Damage> found) {
    long next = log.end().slot();
    if (log.isTorn() && next > slot && firstLacking(next) == next && log.standsStill()) {
      String cause = ": it was cut, or its writer was interrupted";
      found.add(new Damage(log.file().path(), "it ends within the block of slot " + next + cause));
    }
  }

  private long firstLacking(long from) {
    long next = from;
    for (LogFile.Extent log : logs) {
      if (log.file().first() <= next) {
        next = Math.max(next, log.end().slot());
      }
    }
    return next;
  }
}
