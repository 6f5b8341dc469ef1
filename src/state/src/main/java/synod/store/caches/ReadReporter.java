package synod.store.caches;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import synod.base.Bytes;
import synod.store.log.Command.OfCaches;
import synod.store.tables.Hash64;

/**
 * Counts the reads of cached keys at one replica, and sums them up for the log from time to time.
 * No read waits for that. A report has only the keys whose entry would change notably, so the more
 * often a key is read, the more rarely it is in one. A report that is lost is not repeated.
 *
 * <p>As in Redis, EXISTS, TYPE, TTL and OBJECT are no use of a key. Nor are stale reads, blocking
 * reads of streams, and the keys that a read does not name, such as those of SORT with GET.
 */
public final class ReadReporter {
  /** The shortest time between two reports, in ms. It holds while keys are being evicted. */
  public static final long PAUSE_MS = 10;

  /** Otherwise no decision waits for a report. */
  private static final long CALM_PAUSE_MS = 200;

  /** Reads of further keys are not counted until the next report. */
  private static final int MAX_KEYS = 4096;

  /** A use that does not raise the counter is reported if the last one is so old. */
  private static final long STALE_MS = 10_000;

  /** The same where only the time of a use counts. */
  private static final long STALE_TIME_MS = 1000;

  /** The same for each unit of the weight of a key, while keys are being evicted. */
  private static final long STALE_MS_PER_WEIGHT = 100;

  private final Map<Long, Integer> reads = new LinkedHashMap<>();
  private long seed;
  private long lastMs = Long.MIN_VALUE / 2;
  private long lastEvicted;

  /** {@code seed} should differ between replicas. */
  public ReadReporter(long seed) {
    this.seed = seed;
  }

  /** A client has read a key, which need not exist. */
  public void read(Caches caches, int database, Bytes name) {
    Cache cache = caches.of(database, name);
    if (cache == null || !cache.policy().countsReads()) {
      return;
    }
    long place = CacheEntry.placeOf(cache, name);
    if (reads.size() < MAX_KEYS || reads.containsKey(place)) {
      reads.merge(place, 1, (some, one) -> some == Integer.MAX_VALUE ? some : some + one);
    }
  }

  /** Whether reads wait for their report. */
  public boolean hasReads() {
    return !reads.isEmpty();
  }

  /**
   * Returns the next report, if one is due and has something to say.
   *
   * @param entries finds the entry at a place in the state of these caches
   * @param now the time of the log
   */
  public Optional<OfCaches.Reads> next(
      Caches caches, LongFunction<Optional<CacheEntry>> entries, long now) {
    long evicted = caches.all().stream().mapToLong(Cache::evicted).sum();
    boolean isEvicting = evicted != lastEvicted;
    boolean isUrgent = isEvicting || reads.size() >= MAX_KEYS / 2;
    if (Math.abs(now - lastMs) < (isUrgent ? PAUSE_MS : CALM_PAUSE_MS)) {
      return Optional.empty();
    }
    lastMs = now;
    lastEvicted = evicted;
    List<OfCaches.Read> news = new ArrayList<>();
    reads.forEach((place, uses) -> {
      Optional<Cache> cache = caches.withId(CacheEntry.idOf(place));
      Optional<CacheEntry> entry = entries.apply(place);
      if (cache.isPresent() && entry.isPresent()) {
        seed = Hash64.mix(seed, place);
        int steps = entry.get().stepsFor(uses, now, seed);
        long staleMs = staleMs(cache.get(), entry.get().weight(now), isEvicting);
        if (steps > 0 || entry.get().idleMs(now) >= staleMs) {
          news.add(new OfCaches.Read(place, steps));
        }
      }
    });
    reads.clear();
    return news.isEmpty() ? Optional.empty() : Optional.of(new OfCaches.Reads(news));
  }

  private static long staleMs(Cache cache, int weight, boolean isEvicting) {
    return switch (cache.policy().order()) {
      case FREQUENCY -> STALE_MS;
      case USES_PER_IDLE_TIME -> isEvicting ? STALE_MS_PER_WEIGHT * weight : STALE_MS;
      default -> isEvicting ? 0 : STALE_TIME_MS;
    };
  }
}
