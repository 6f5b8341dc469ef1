package synod.tools.transfer.copy;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Notices writes at a server while its keys are read one after another. A job that moves between
 * two keys meanwhile may be copied twice, or not at all.
 *
 * <p>It reads {@code rdb_changes_since_last_save}. A save lowers that count, and could so hide
 * writes. Therefore it is read often. Two kinds of server also count the keys that expire: Synod,
 * and a replica of a Redis, to which its master sends a deletion for each of them.
 */
final class SourceChanges {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final CommandSender server;
  private final boolean isSynod;
  private final boolean isReplica;
  private Optional<Count> last;
  private long lastRead = System.nanoTime();
  private boolean hasChanged;
  private boolean mayHaveDeleted;

  /**
   * The counts of one process.
   *
   * @param expired those of the changes that may be keys that have expired
   */
  private record Count(String process, long changes, long expired) {}

  SourceChanges(CommandSender server, boolean isSynod) throws ConsoleCommand.Failed {
    this.server = server;
    this.isSynod = isSynod;
    this.isReplica = !isSynod && "slave".equals(info("replication").get("role"));
    this.last = read();
  }

  private Map<String, String> info(String section) throws ConsoleCommand.Failed {
    return ImportSource.fieldsOfInfo(server.callOne("INFO", section));
  }

  private Optional<Count> read() throws ConsoleCommand.Failed {
    if (isSynod) {
      server.callSure("DBSIZE"); // brings a replica that is behind up to date
    }
    Map<String, String> info = info(isSynod ? "default" : isReplica ? "all" : "persistence");
    long expired =
        isReplica
            ? calls(info, "del") + calls(info, "unlink")
            : Long.parseLong(info.getOrDefault("expired_keys", "0"));
    return Optional.ofNullable(info.get("rdb_changes_since_last_save"))
        .map(it -> new Count(info.getOrDefault("run_id", ""), Long.parseLong(it), expired));
  }

  private static long calls(Map<String, String> info, String command) {
    String line = info.getOrDefault("cmdstat_" + command, "calls=0");
    return Long.parseLong(line.replaceFirst("^calls=([0-9]+).*", "$1"));
  }

  /** False if the server does not tell its changes. */
  boolean isKnown() {
    return last.isPresent();
  }

  boolean isReplica() {
    return isReplica;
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
      hasChanged = rise > Math.max(0, expired) || !now.process().equals(before.process());
      mayHaveDeleted |= isReplica && expired > 0;
      last = Optional.of(now);
    }
    lastRead = System.nanoTime();
  }

  boolean hasChanged() throws ConsoleCommand.Failed {
    update();
    return hasChanged;
  }

  /** Whether a program may have deleted keys: a replica cannot tell that from their expiry. */
  boolean mayHaveDeleted() {
    return mayHaveDeleted;
  }

  /** A job that Synod holds for a worker is in none of its keys. */
  boolean holdsJobs() throws ConsoleCommand.Failed {
    return isSynod && !server.callOne("SYNOD", "HELD").items().isEmpty();
  }
}
