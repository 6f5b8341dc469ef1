package synod.server.auth;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.commands.Reply;
import synod.transport.Clock;

/** The requests that were refused for lack of a password or a right, as in {@code ACL LOG}. */
public final class AccessLog {
  private static final int MAX_ENTRIES = 128;

  /** Equal refusals within this time are one entry. */
  private static final long SAME_MS = 60_000;

  /**
   * A refusal.
   *
   * @param reason auth, command, key or channel
   * @param context toplevel or multi
   * @param object the command, the key or the channel
   */
  record Refusal(String reason, String context, String object, String user) {}

  private record Entry(
      long id, long count, Refusal refusal, String client, long createdAt, long updatedAt) {}

  private final ArrayDeque<Entry> entries = new ArrayDeque<>();

  /** By the names in {@code INFO}. */
  private final Map<String, Long> totals = new TreeMap<>();

  private final Clock clock;
  private long nextId;

  AccessLog(Clock clock) {
    this.clock = clock;
  }

  /** Adds a refusal. {@code client} describes the connection, as in {@code CLIENT LIST}. */
  void add(Refusal refusal, String client) {
    totals.merge(refusal.reason().equals("command") ? "cmd" : refusal.reason(), 1L, Long::sum);
    long now = clock.timeOfDayMs();
    Optional<Entry> same =
        entries.stream()
            .filter(entry -> entry.refusal().equals(refusal) && now - entry.updatedAt() < SAME_MS)
            .findFirst();
    same.ifPresent(entries::remove);
    entries.addFirst(
        same.map(old -> new Entry(old.id, old.count + 1, refusal, client, old.createdAt, now))
            .orElseGet(() -> new Entry(nextId++, 1, refusal, client, now, now)));
    if (entries.size() > MAX_ENTRIES) {
      entries.removeLast();
    }
  }

  /** The number of refusals since the start: auth, cmd, key or channel. */
  public long total(String reason) {
    return totals.getOrDefault(reason, 0L);
  }

  void clear() {
    entries.clear();
  }

  /** The newest entries first. */
  Reply latest(int count) {
    return new Reply.Array(entries.stream().limit(count).map(this::reply).toList());
  }

  private Reply reply(Entry entry) {
    double age = (clock.timeOfDayMs() - entry.createdAt()) / 1000.0;
    Map<String, Reply> fields = new LinkedHashMap<>();
    fields.put("count", new Reply.Int(entry.count()));
    fields.put("reason", Reply.text(entry.refusal().reason()));
    fields.put("context", Reply.text(entry.refusal().context()));
    fields.put("object", Reply.text(entry.refusal().object()));
    fields.put("username", Reply.text(entry.refusal().user()));
    fields.put("age-seconds", Reply.text(String.format(Locale.ROOT, "%.3f", age)));
    fields.put("client-info", Reply.text(entry.client()));
    fields.put("entry-id", new Reply.Int(entry.id()));
    fields.put("timestamp-created", new Reply.Int(entry.createdAt()));
    fields.put("timestamp-last-updated", new Reply.Int(entry.updatedAt()));
    return Reply.pairs(fields, value -> value);
  }
}
