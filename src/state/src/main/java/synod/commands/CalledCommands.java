package synod.commands;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * The commands that the scripts of one request have called, for {@code MONITOR}, {@code INFO
 * commandstats} and {@code CLIENT TRACKING}, and the first limit that one of the scripts has met.
 * They decide nothing, so they count as neither work nor memory.
 */
public final class CalledCommands {
  /** Later calls are only counted. */
  private static final int MAX_LISTED = 1000;

  /** No budget has their arguments once a script has ended, and a transaction has many scripts. */
  private static final long MAX_BYTES = 4 << 20;

  private static final int ITEM_BYTES = 64;

  /** Of a function, for the log and the metrics. */
  private static final int MAX_NAME_BYTES = 128;

  private final List<Call> first = new ArrayList<>(4);
  private final Map<String, Count> counts = new LinkedHashMap<>(8);
  private List<Bytes> keysOfPatterns = List.of();
  private @Nullable List<Bytes> request;
  private boolean hasUnlistedKeys;
  private long listedBytes;
  private long unlisted;
  private @Nullable Bytes script;
  private Optional<MetLimit> limit = Optional.empty();

  /**
   * A script has met a limit.
   *
   * @param script its hash, or the name of a function
   * @param setting see {@link RefusalCode#limit}
   */
  public record MetLimit(String script, String setting) {}

  /** A call, and the database that was selected. */
  public record Call(int database, List<Bytes> arguments) {}

  /** The calls of one command. */
  public static final class Count {
    private long calls;
    private long failed;

    public long calls() {
      return calls;
    }

    public long failed() {
      return failed;
    }
  }

  /** A command begins that may read keys which it does not name. Only the first one is kept. */
  public void beginRequest(List<Bytes> arguments) {
    request = request == null ? arguments : request;
  }

  public Optional<List<Bytes>> request() {
    return Optional.ofNullable(request);
  }

  /** A pattern of {@code SORT} has named this key. */
  public void addKeyOfPattern(Bytes key) {
    hasUnlistedKeys |= keysOfPatterns.size() == MAX_LISTED || listedBytes + key.size() > MAX_BYTES;
    if (!hasUnlistedKeys) {
      keysOfPatterns = keysOfPatterns.isEmpty() ? new ArrayList<>() : keysOfPatterns;
      keysOfPatterns.add(key);
      listedBytes += ITEM_BYTES + key.size();
    }
  }

  public List<Bytes> keysOfPatterns() {
    return keysOfPatterns;
  }

  /** Whether it lists all calls, and all keys of patterns. */
  public boolean isComplete() {
    return unlisted == 0 && !hasUnlistedKeys;
  }

  /** A script begins, with this hash or name. */
  public void begin(Bytes name) {
    script = name;
  }

  /** The next command of a transaction begins, so a refusal no longer concerns the last script. */
  public void forgetScript() {
    script = null;
  }

  /** The last script was refused, or one of its commands. */
  public void refused(Refusal refusal) {
    if (script != null && limit.isEmpty() && !refusal.code().limit().isEmpty()) {
      String name = script.utf8();
      String shown = name.substring(0, Math.min(name.length(), MAX_NAME_BYTES));
      limit = Optional.of(new MetLimit(shown, refusal.code().limit()));
    }
  }

  public Optional<MetLimit> limit() {
    return limit;
  }

  public void add(String name, Call call, boolean hasFailed) {
    Count count = counts.computeIfAbsent(name, unseen -> new Count());
    count.calls++;
    count.failed += hasFailed ? 1 : 0;
    long bytes = sizeOf(call);
    if (unlisted == 0 && first.size() < MAX_LISTED && listedBytes + bytes <= MAX_BYTES) {
      first.add(call);
      listedBytes += bytes;
    } else {
      unlisted++;
    }
  }

  private static long sizeOf(Call call) {
    long bytes = 0;
    for (Bytes argument : call.arguments()) {
      bytes += ITEM_BYTES + argument.size();
    }
    return bytes;
  }

  /** About how many bytes it keeps in memory. */
  public long memory() {
    return (long) ITEM_BYTES * counts.size() + listedBytes;
  }

  /** Keeps only the counts. */
  public void unlist() {
    unlisted += first.size();
    first.clear();
    hasUnlistedKeys |= !keysOfPatterns.isEmpty();
    keysOfPatterns = List.of();
    listedBytes = 0;
  }

  public List<Call> first() {
    return first;
  }

  /** The number of calls after the {@link #first}. */
  public long unlisted() {
    return unlisted;
  }

  /** By the name of the command. A blank precedes that of a subcommand. */
  public Map<String, Count> counts() {
    return counts;
  }
}
