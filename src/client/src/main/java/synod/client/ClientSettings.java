package synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import synod.client.core.ClientCore;

/**
 * The settings of a {@link SynodClient}.
 *
 * @param replicas the client addresses of the replicas, each as {@code host:port} or as a URL
 *     ({@link Endpoint}); the client uses one at a time, and learns the addresses of the other
 *     members. The login, database and TLS of a URL apply to all replicas
 * @param timeout how long a request may take, elections included
 * @param silence the failover timeout. The client switches to another replica if a request gets no
 *     reply within min(silence, timeout / 3)
 * @param clockDrift how much faster one clock may be than another: 0.1 for 10 %. The client counts
 *     a lock as lost earlier by this fraction of its time to live
 * @param access the credentials and TLS settings; a login in a URL takes precedence
 * @param executor see {@link #withExecutor}
 * @param releasesOnClose see {@link #withReleaseOnClose}
 */
public record ClientSettings(
    List<String> replicas,
    Duration timeout,
    Duration silence,
    double clockDrift,
    Access access,
    Optional<Executor> executor,
    boolean releasesOnClose) {
  public ClientSettings {
    replicas = List.copyOf(replicas);
    if (replicas.isEmpty()) {
      throw new IllegalArgumentException("no replicas: name at least one as host:port");
    }
    Endpoint.requireAlike(replicas.stream().map(Endpoint::parse).toList());
    if (timeout.compareTo(silence) < 0 || silence.isNegative() || silence.isZero()) {
      throw new IllegalArgumentException(
          "the timeout (" + timeout + ") must be at least the silence (" + silence + ")");
    }
    if (!(clockDrift >= 0 && clockDrift < 1)) {
      throw new IllegalArgumentException("the clock drift must be from 0 to 1, not " + clockDrift);
    }
  }

  /** Creates settings without an executor and without {@link #withReleaseOnClose}. */
  public ClientSettings(
      List<String> replicas, Duration timeout, Duration silence, double clockDrift, Access access) {
    this(replicas, timeout, silence, clockDrift, access, Optional.empty(), false);
  }

  /** Settings with a timeout of 30 s, a silence of 5 s and a clock drift of 10 %. */
  public static ClientSettings of(List<String> replicas) {
    return new ClientSettings(
        replicas, Duration.ofSeconds(30), Duration.ofSeconds(5), 0.1, Access.OPEN);
  }

  public ClientSettings withTimeout(Duration next) {
    Duration shorter = silence.compareTo(next) > 0 ? next : silence;
    return new ClientSettings(
        replicas, next, shorter, clockDrift, access, executor, releasesOnClose);
  }

  public ClientSettings withClockDrift(double next) {
    return new ClientSettings(replicas, timeout, silence, next, access, executor, releasesOnClose);
  }

  public ClientSettings withAccess(Access next) {
    return new ClientSettings(
        replicas, timeout, silence, clockDrift, next, executor, releasesOnClose);
  }

  /**
   * Runs the listeners of watches, elections and live maps on this executor. Each listener still
   * gets its events in order. Futures, {@code onLost} and the tasks of leaders stay on threads of
   * the client, so a busy executor cannot delay them. A listener that the executor rejects also
   * runs on a thread of the client.
   */
  public ClientSettings withExecutor(Executor next) {
    return new ClientSettings(
        replicas, timeout, silence, clockDrift, access, Optional.of(next), releasesOnClose);
  }

  /**
   * Whether {@link SynodClient#close} releases the locks that are still held, once all their {@code
   * onLost} tasks have ended. By default they expire, since a thread may still rely on one. A
   * {@link FencedLock} always expires.
   */
  public ClientSettings withReleaseOnClose(boolean next) {
    return new ClientSettings(replicas, timeout, silence, clockDrift, access, executor, next);
  }

  /** The replicas as {@code host:port}. Unlike {@link #replicas}, they hold no password. */
  public List<String> addresses() {
    return endpoints().map(Endpoint::hostAndPort).toList();
  }

  /** The database that an address names, or 0. */
  int database() {
    return Endpoint.database(endpoints().toList());
  }

  /** {@link #access} with what the URLs say. */
  Access accessInEffect() {
    return Endpoint.access(endpoints().toList(), access);
  }

  private Stream<Endpoint> endpoints() {
    return replicas.stream().map(Endpoint::parse);
  }

  /** Omits the password, so that it does not end up in logs. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "ClientSettings[replicas=%s, timeout=%s, silence=%s, clockDrift=%s, access=%s]",
        endpoints().toList(),
        timeout,
        silence,
        clockDrift,
        accessInEffect());
  }

  ClientCore.Settings ofCore() {
    return new ClientCore.Settings(addresses(), database(), timeout.toNanos(), silence.toNanos());
  }
}
