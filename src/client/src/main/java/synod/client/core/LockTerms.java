package synod.client.core;

import java.util.List;
import java.util.function.Consumer;

/**
 * The name and the times of a lock.
 *
 * @param candidate the beginning of each owner's name
 * @param interval between two renewals
 * @param clockDrift how much faster one clock may be than another
 */
public record LockTerms(
    String name, String candidate, long timeToLive, long interval, double clockDrift) {
  /** A busy replica must not count as a silent one. */
  private static final long MIN_SILENCE = Timers.SECOND;

  public LockTerms renewedEach(long next) {
    return new LockTerms(name, candidate, timeToLive, next, clockDrift);
  }

  /** How long the lock lasts by any clock. */
  long certainTime() {
    return (long) (timeToLiveMs() * Timers.MILLISECOND * (1 - clockDrift));
  }

  private long timeToLiveMs() {
    return timeToLive / Timers.MILLISECOND;
  }

  /** The words of {@code LOCK} or {@code RENEW}. */
  List<byte[]> words(String verb, String owner) {
    return Request.words("SYNOD", verb, name, owner, "PX", timeToLiveMs());
  }

  /** After a silence of a third of its time, another replica can still renew the lock. */
  Request request(Request.Kind kind, List<byte[]> words, Consumer<Outcome> listener) {
    return new Request(kind, words, Math.max(timeToLive / 3, MIN_SILENCE), listener);
  }
}
