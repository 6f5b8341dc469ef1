package synod.lease;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.client.Access;
import synod.client.ClientSettings;
import synod.client.Endpoint;
import synod.client.SynodClient;

/**
 * The connections of an actor system to the clusters that keep its leases, one for each.
 *
 * <p>When the first lease creates a client, that client tests its settings by taking and releasing
 * a lock, and logs any failure. If the Split Brain Resolver uses a lease, this happens at startup.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
public final class LeaseClients {
  private static final Duration PROBE = Duration.ofSeconds(10);

  private final Map<ClientSettings, SynodClient> clients = new ConcurrentHashMap<>();

  /** Has a thread only while it has tasks, so it needs no shutdown. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, LeaseClients::timerThread);

  private final Toolkit toolkit;
  private final Consumer<String> info;
  private final Consumer<String> error;

  /** {@code info} and {@code error} write to the log of the actor system. */
  public LeaseClients(Toolkit toolkit, Consumer<String> info, Consumer<String> error) {
    this.toolkit = toolkit;
    this.info = info;
    this.error = error;
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  private static Thread timerThread(Runnable task) {
    Thread thread = new Thread(task, "synod-lease-timer");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Creates a lease at the cluster that its configuration names.
   *
   * @param timeout of one operation
   * @throws IllegalArgumentException if the configuration has a wrong value
   */
  public LockLease lease(LockLease.Terms terms, Config config, Duration timeout) {
    SynodClient client = clients.computeIfAbsent(clientSettings(config, timeout), this::connect);
    return new LockLease(
        toolkit,
        terms,
        client,
        (delay, task) -> timer.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
  }

  public void close() {
    clients.values().forEach(SynodClient::close);
  }

  private ClientSettings clientSettings(Config config, Duration timeout) {
    try {
      return ClientSettings.of(replicas(config))
          .withTimeout(timeout)
          .withClockDrift(config.getDouble("clock-drift"))
          .withAccess(access(config));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the configuration of the lease (" + toolkit.path() + "): " + e.getMessage(), e);
    }
  }

  /** A text is for {@code replicas = ${REDIS_URL}}. */
  private static List<String> replicas(Config config) {
    return config.getValue("replicas").unwrapped() instanceof String text
        ? Endpoint.split(text)
        : config.getStringList("replicas");
  }

  private static Access access(Config config) {
    Access login = Access.OPEN.withLogin(config.getString("user"), config.getString("password"));
    String certificates = config.getString("certificates");
    return certificates.isEmpty() ? login : login.withCertificates(Path.of(certificates));
  }

  /** A wrong set-up shows now, and not when the first lease is needed. */
  private SynodClient connect(ClientSettings settings) {
    SynodClient client = SynodClient.connect(settings);
    client
        .lock("synod-lease-probe/" + UUID.randomUUID(), PROBE)
        .tryAcquire()
        .thenCompose(lock -> lock.orElseThrow().release())
        .whenComplete((isReleased, failure) -> {
          if (failure == null) {
            info.accept("Leases are kept by the replicas " + settings.addresses());
          } else {
            error.accept(
                String.format(
                    Locale.ROOT,
                    "No lease can be acquired: check %s.replicas, now %s. %s",
                    toolkit.path(),
                    settings.addresses(),
                    failure.getMessage()));
          }
        });
    return client;
  }
}
