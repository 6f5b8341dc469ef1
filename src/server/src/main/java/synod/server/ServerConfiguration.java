package synod.server;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.HeldPops.Orphans;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.server.call.ServerSettings;
import synod.server.net.OpenFiles;
import synod.tls.PemFiles;

/** Finds the settings of one replica's server in the configuration of its cluster. */
public final class ServerConfiguration {
  private static final Logger LOG = LoggerFactory.getLogger(ServerConfiguration.class);

  private ServerConfiguration() {}

  public static ServerSettings of(Settings settings, Settings.Member self) {
    Settings.Server server = settings.server();
    Settings.Discovery discovery = settings.discovery();
    LiveSettings live = settings.live();
    return new ServerSettings(
        settings.cluster(),
        self.listen().clientHost(),
        self.listen().clientPort(),
        new ServerSettings.Limits(
            Math.toIntExact(server.maxKey()),
            Math.toIntExact(server.maxValue()),
            Math.toIntExact(server.maxInFlight()),
            server.maxMemory(),
            server.maxArguments(),
            maxClients(live.maxConnections(), discovery.sentinelPortOffset() == 0 ? 1 : 2),
            live.idleTimeout(),
            Math.toIntExact(settings.links().maxMessage())),
        new ServerSettings.Monitoring(live.slowerThan(), live.monitor(), server.metrics()),
        access(settings, self),
        server.keepAlive(),
        new ServerSettings.Discovery(
            discovery.sentinelPortOffset(),
            discovery.followersAreReplicas(),
            discovery.cluster(),
            discovery.hidesNonVoting()),
        server.databases(),
        server.dropsOrphans() ? Orphans.DROP : Orphans.RETURN);
  }

  /** A client's certificate is as good as a password. */
  private static ServerSettings.Access access(Settings settings, Settings.Member self) {
    Settings.Server server = settings.server();
    Settings.Security security = settings.security();
    Optional<PemFiles> certificates =
        security
            .certificates()
            .filter(directory -> security.clients() != Settings.ClientTls.OFF)
            .map(directory -> PemFiles.ofReplica(directory, self.id().number()));
    boolean isMutual = certificates.isPresent() && security.clients() == Settings.ClientTls.MUTUAL;
    return new ServerSettings.Access(
        !security.insecure() && !isMutual,
        server.password().map(Settings.Secret::value),
        server.rescue().map(Settings.Secret::value),
        certificates.map(files -> new ServerSettings.Encryption(files, isMutual)));
  }

  /** The connections of each port: fewer than configured if the limit of open files is too low. */
  private static int maxClients(int configured, int ports) {
    int clients = Math.min(configured, OpenFiles.maxClients(ports));
    if (clients < configured) {
      LOG.warn(
          "takes at most {} clients, not {} (clients.max-connections): the system allows this process"
              + " only {} open files; raise that with ulimit -n, or LimitNOFILE in systemd",
          clients,
          configured,
          OpenFiles.limit().orElseThrow());
    }
    return clients;
  }
}
