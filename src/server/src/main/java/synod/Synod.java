package synod;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.BadSettings;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.config.SettingsFile;
import synod.paxos.ReplicaId;
import synod.replica.RunningReplica;
import synod.server.Server;
import synod.server.ServerConfiguration;
import synod.server.audit.AuditLog;
import synod.server.settings.ConfigCommands;
import synod.server.settings.Host;
import synod.server.settings.RunningSettings;
import synod.transport.EventLoopThread;
import synod.transport.NotifySocket;

/**
 * A replica and its server inside an application. It has an actor system and threads of its own,
 * and never ends the process.
 *
 * <pre>{@code
 * try (Synod synod = Synod.start(Path.of("synod.conf"), 1)) {
 *   SynodClient client = SynodClient.connect("127.0.0.1:" + synod.port());
 *   ...
 * }
 * }</pre>
 */
public final class Synod implements Extension, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Synod.class);
  private static final Id ID = new Id();

  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final EventLoopThread loop;
  private final RunningReplica replica;
  private final Server server;

  /**
   * Starts the replica and its server.
   *
   * @param file empty if the settings come from none
   * @param log takes the settings of the log; empty if that is an application's
   */
  private Synod(
      Settings settings,
      Settings.Member self,
      Optional<SettingsFile> file,
      Optional<Consumer<LiveSettings>> log) {
    settings.warnings().forEach(LOG::warn);
    self.listen().loopbackWarning(self.id()).ifPresent(LOG::warn);
    this.loop = EventLoopThread.start("loop");
    try {
      this.replica = RunningReplica.open(settings, self.id(), loop, failure::complete);
    } catch (RuntimeException e) {
      loop.close();
      throw e;
    }
    Set<String> fixed = log.isPresent() ? Set.of() : Host.LOGGING;
    Host host = new Host(settings.live(), file, fixed, replica::apply);
    try {
      this.server =
          Server.open(ServerConfiguration.of(settings, self), loop, replica.service(), host);
    } catch (RuntimeException e) {
      replica.close();
      loop.close();
      throw e;
    }
    log.ifPresent(follower -> loop.await(() -> server.settings().follow(follower)));
    String at = self.listen().clientHost();
    LOG.info("replica {} takes clients on {}:{}", self.id(), at, server.port());
    server
        .sentinelPort()
        .ifPresent(port -> LOG.info("replica {} is a sentinel on {}:{}", self.id(), at, port));
  }

  /**
   * Starts a replica. It serves as soon as a quorum of the replicas runs.
   *
   * @param configuration the same file for all replicas
   * @throws BadSettings if the file is invalid, or does not list this replica
   */
  public static Synod start(Path configuration, int replica) throws BadSettings {
    SettingsFile file = SettingsFile.open(configuration, Map.of());
    Settings settings = file.atStart();
    return new Synod(
        settings,
        settings
            .member(new ReplicaId(replica))
            .orElseThrow(
                () -> new BadSettings(List.of("no replica " + replica + " in " + configuration))),
        Optional.of(file),
        Optional.empty());
  }

  static Synod start(Settings settings, Settings.Member self) {
    return new Synod(settings, self, Optional.empty(), Optional.empty());
  }

  /** Starts the replica of a process of its own, whose log follows the settings. */
  static Synod start(
      SettingsFile file, Settings.Member self, Optional<Consumer<LiveSettings>> log) {
    return new Synod(file.atStart(), self, Optional.of(file), log);
  }

  /** Reads the file again after a signal, which only the log can answer. */
  void reloadAfterSignal() {
    RunningSettings settings = server.settings();
    settings.reload(
        loop,
        change -> AuditLog.reloadedBySignal(true, settings.describe(change)),
        problems -> AuditLog.reloadedBySignal(false, ConfigCommands.notReloaded(problems)));
  }

  /**
   * Returns the replica of an actor system. The first call starts it with the settings {@code
   * synod.replica.configuration} and {@code synod.replica.id}. It stops when the system terminates.
   */
  public static Synod get(ClassicActorSystemProvider system) {
    return ID.get(system);
  }

  private static final class Id extends AbstractExtensionId<Synod> {
    @Override
    public Synod createExtension(ExtendedActorSystem system) {
      Config config = system.settings().config().getConfig("synod.replica");
      try {
        Synod synod = start(Path.of(config.getString("configuration")), config.getInt("id"));
        system.registerOnTermination(synod::close);
        return synod;
      } catch (BadSettings e) {
        throw new IllegalArgumentException("synod.replica: " + e.getMessage(), e);
      }
    }
  }

  /** The port for clients. */
  public int port() {
    return server.port();
  }

  /**
   * Completes with the reason if the replica fails fatally, for example after a disk error. The
   * replica then answers no requests. Close it, fix the cause, and start it again.
   */
  public CompletableFuture<String> failure() {
    return failure;
  }

  /**
   * Tells a service manager how this replica is.
   *
   * @param socket the value of {@code NOTIFY_SOCKET}
   * @param timeout see {@link ServiceReport}
   */
  ServiceReport reportTo(String socket, Duration timeout) {
    return ServiceReport.begin(
        replica.service(), loop, new NotifySocket(loop, socket)::send, timeout);
  }

  /** Stops the replica gracefully. Its data stays. */
  @Override
  public synchronized void close() {
    server.close();
    if (!failure.isDone()) {
      replica.awaitLastReports();
    }
    replica.close();
    loop.close();
  }
}
