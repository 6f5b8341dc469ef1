package synod.tools.transfer.copy;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Notices writes at a server while its keys are read one after another. A job that moves between
 * two keys meanwhile may be copied twice, or not at all.
 *
 * <p>It reads {@code rdb_changes_since_last_save}, which only writes raise. A save lowers that
 * count, and could so hide writes. Therefore it is read often.
 */
final class SourceChanges {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ImportSource server;
  private final boolean isSynod;
  private Optional<Count> last;
  private long lastRead = System.nanoTime();
  private boolean hasChanged;

  /** {@code expired}: the keys that have expired, if the server counts these as changes. */
  private record Count(long changes, long expired) {}

  SourceChanges(ImportSource server) throws ConsoleCommand.Failed {
    this.server = server;
    this.isSynod = server.isSynod();
    this.last = read();
  }

  private Optional<Count> read() throws ConsoleCommand.Failed {
    if (isSynod) {
      server.callSure("DBSIZE"); // brings a replica that is behind up to date
    }
    Map<String, String> info = server.info(isSynod ? "default" : "persistence");
    long expired = Long.parseLong(info.getOrDefault("expired_keys", "0"));
    return Optional.ofNullable(info.get("rdb_changes_since_last_save"))
        .map(changes -> new Count(Long.parseLong(changes), expired));
  }

  /** False if the server does not tell its changes. */
  boolean isKnown() {
    return last.isPresent();
  }

  /** Reads the count if that is due. */
  void poll() throws ConsoleCommand.Failed {
    if (System.nanoTime() - lastRead > INTERVAL_NS) {
      update();
    }
  }

  private void update() throws ConsoleCommand.Failed {
    if (last.isPresent() && !hasChanged) {
      Count before = last.get();
      Count now = read().orElse(before);
      long expired = now.expired() - before.expired();
      long rise = now.changes() - (now.changes() < before.changes() ? 0 : before.changes());
      hasChanged = rise > Math.max(0, expired);
      last = Optional.of(now);
    }
    lastRead = System.nanoTime();
  }

  /** A job that Synod holds for a worker is in none of its keys, and so counts as a change. */
  boolean hasChanged() throws ConsoleCommand.Failed {
    update();
    return hasChanged || (isSynod && !server.callOne("SYNOD", "HELD").items().isEmpty());
  }
}
