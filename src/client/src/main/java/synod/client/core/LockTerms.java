package synod.client.core;

import java.util.List;
import java.util.function.Consumer;

/**
 * The name, the mode and the times of a lock.
 *
 * @param candidate the beginning of each owner's name
 * @param interval between two renewals
 * @param clockDrift how much faster one clock may be than another
 */
public record LockTerms(
    String name,
    LockMode mode,
    String candidate,
    long timeToLive,
    long interval,
    double clockDrift) {
  /** A busy replica must not count as a silent one. */
  private static final long MIN_SILENCE = Timers.SECOND;

  public LockTerms {
    name = Request.asStored(name);
    candidate = Request.asStored(candidate);
  }

  /** An exclusive lock. */
  public LockTerms(
      String name, String candidate, long timeToLive, long interval, double clockDrift) {
    this(name, LockMode.EXCLUSIVE, candidate, timeToLive, interval, clockDrift);
  }

  public LockTerms renewedEach(long next) {
    return new LockTerms(name, mode, candidate, timeToLive, next, clockDrift);
  }

  public LockTerms in(LockMode other) {
    return new LockTerms(name, other, candidate, timeToLive, interval, clockDrift);
  }

  /** One key of this lock, as an exclusive lock with the same times. */
  LockTerms ofKey(String key) {
    return new LockTerms(key, candidate, timeToLive, interval, clockDrift);
  }

  boolean isShared() {
    return !mode.equals(LockMode.EXCLUSIVE);
  }

  /** The beginning of each key that an owner can get. */
  String prefix() {
    return isShared() ? name + "/" : name;
  }

  boolean grants(String key) {
    return key.startsWith(name) && mode.grants(key.substring(name.length()));
  }

  /** How long the lock lasts by any clock. */
  long certainTime() {
    return (long) (timeToLiveMs() * Timers.MILLISECOND * (1 - clockDrift));
  }

  private long timeToLiveMs() {
    return timeToLive / Timers.MILLISECOND;
  }

  /** The words of {@code LOCK}, {@code ACQUIRE} or {@code RENEW}. */
  List<byte[]> words(String verb, String owner) {
    return Request.words("SYNOD", verb, name, owner, "PX", timeToLiveMs());
  }

  /** After a silence of a third of its time, another replica can still renew the lock. */
  Request request(Request.Kind kind, List<byte[]> words, Consumer<Outcome> listener) {
    return new Request(kind, words, Math.max(timeToLive / 3, MIN_SILENCE), listener);
  }
}
