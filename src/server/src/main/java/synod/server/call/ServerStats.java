package synod.server.call;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;
import synod.base.UserText;
import synod.transport.Clock;

/** Counters of a server since its start or reset, and rates of some of them. */
public final class ServerStats {
  public final Count connections = new Count();
  public final Count rejectedConnections = new Count();
  public final Count stalledConnections = new Count();
  public final Count evictedClients = new Count();
  public final Count commands = new Count();
  public final Count protocolErrors = new Count();
  public final Count eventsDropped = new Count();
  public final Count monitorDropped = new Count();
  public final Count bytesIn = new Count();
  public final Count bytesOut = new Count();
  public final Count hits = new Count();
  public final Count misses = new Count();
  public final Count expiredKeys = new Count();
  public final Count evictedKeys = new Count();

  /** Elements of blocking pops whose delivery their replica never confirmed. */
  public final Count orphansReturned = new Count();

  public final Count orphansDropped = new Count();
  public final Guards guards;
  public final LongScript longScript;
  public final ScriptLimits scriptLimits =
      new ScriptLimits(LoggerFactory.getLogger(ScriptLimits.class)::warn);
  public final Rate commandRate = new Rate(commands);
  public final Rate inputRate = new Rate(bytesIn);
  public final Rate outputRate = new Rate(bytesOut);

  /** As in Redis, an error counts as ERR if its first word has at least this length. */
  private static final int MAX_CODE = 32;

  /** A script can invent codes. Those beyond this number are counted together, as in Valkey. */
  private static final int MAX_CODES = 128;

  /** The server's own codes always have a counter. */
  static final Set<String> OWN_CODES =
      Set.of(
          """
          ANSWERLOST BUSY BUSYGROUP BUSYKEY DENIED DIVERGED ELSEWHERE ERR EXECABORT EXPIRED
          FORGOTTEN IMPORTING INVALIDOBJ LOADING MASTERDOWN MISCONF NOAUTH NOGROUP NOPERM NOPROTO
          NOSCRIPT NOTBUSY NOTDONE NOTMEMBER NOTVOTING OOM OTHERCOMMAND TESTFAILED TOOOLD TRYAGAIN
          UNBLOCKED UNKNOWN WRONGPASS WRONGTYPE\
          """
              .split("\\s", -1));

  private static final String OTHER_CODES = "ERRORSTATS_OVERFLOW";

  private final long startedAt;
  private final Map<String, Long> errors = new TreeMap<>();
  private long peakMemory;

  public ServerStats(Clock clock) {
    this.longScript = new LongScript(clock, LoggerFactory.getLogger(LongScript.class)::info);
    this.guards = new Guards(clock);
    this.startedAt = clock.timeOfDayMs();
  }

  /** Takes a sample of the memory of the state, and returns the greatest one so far. */
  public long peakMemory(long used) {
    peakMemory = Math.max(peakMemory, used);
    return peakMemory;
  }

  public void reset() {
    List.of(connections, rejectedConnections, stalledConnections, commands, protocolErrors)
        .forEach(Count::reset);
    List.of(eventsDropped, monitorDropped, bytesIn, bytesOut, hits, misses, expiredKeys)
        .forEach(Count::reset);
    List.of(evictedClients, evictedKeys, orphansReturned, orphansDropped).forEach(Count::reset);
    scriptLimits.reset();
    guards.reset();
    errors.clear();
    peakMemory = 0;
  }

  /** Counts an error reply by its code, the first word. */
  public void recordError(String text) {
    int blank = text.indexOf(' ');
    // A script chooses its code, which INFO and the metrics show.
    String code =
        blank < 0 || blank >= MAX_CODE ? "ERR" : UserText.inLine(text.substring(0, blank));
    boolean isNew =
        !errors.containsKey(code) && errors.size() >= MAX_CODES && !OWN_CODES.contains(code);
    errors.merge(isNew ? OTHER_CODES : code, 1L, Long::sum);
  }

  public Map<String, Long> errors() {
    return new TreeMap<>(errors);
  }

  public void sampleRates(long now) {
    List.of(commandRate, inputRate, outputRate).forEach(rate -> rate.sample(now));
  }

  /** In ms since 1970. */
  public long startedAt() {
    return startedAt;
  }

  /** The growth of a counter per second, over the last {@link #SAMPLES} samples. */
  public static final class Rate {
    /** The number of samples that a rate covers. The server takes one every half second. */
    private static final int SAMPLES = 4;

    private final Count counter;
    private final long[] counts = new long[SAMPLES];
    private final long[] times = new long[SAMPLES];
    private long taken;
    private long perSecond;

    private Rate(Count counter) {
      this.counter = counter;
    }

    private void sample(long now) {
      int next = (int) (taken % SAMPLES);
      int oldest = taken < SAMPLES ? 0 : next;
      long count = counter.sum();
      if (taken > 0 && now - times[oldest] > 0) {
        double growth = Math.max(0, count - counts[oldest]);
        perSecond = Math.round(growth * 1e9 / (now - times[oldest]));
      }
      counts[next] = count;
      times[next] = now;
      taken++;
    }

    public long perSecond() {
      return perSecond;
    }
  }
}
