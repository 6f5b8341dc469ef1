package synod.replica.remote;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.Subscribe;
import akka.remote.artery.QuarantinedEvent;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import synod.config.HostAddress;
import synod.config.Settings;
import synod.diagnostics.StatusBoard;
import synod.paxos.ReplicaId;

/**
 * Configures Akka for a replica, and shows the members of Akka Cluster in the status.
 *
 * <p>Membership is for display only. No decision of Paxos depends on it: two replicas may reach a
 * quorum together while Akka Cluster calls one of them unreachable.
 */
public final class AkkaCluster {
  private AkkaCluster() {}

  /**
   * Returns Akka's configuration: the file {@code replica.conf} of this package, with addresses and
   * bounds from the settings. It ignores the {@code application.conf} of an application that embeds
   * the replica.
   */
  public static Config config(Settings settings, ReplicaId id) {
    Settings.Member self =
        settings
            .member(id)
            .orElseThrow(() -> new IllegalArgumentException("not configured: " + id));
    return ConfigFactory.empty()
        .withValue("akka.remote.artery.canonical.hostname", value(host(self)))
        .withValue("akka.remote.artery.canonical.port", value(self.arteryPort()))
        .withValue("akka.remote.artery.bind.hostname", value(self.listen().host()))
        .withValue("akka.remote.artery.bind.port", value(self.listen().arteryPort()))
        .withValue("synod.mailbox.bound", value(settings.links().maxMailbox()))
        .withValue("akka.remote.artery.transport", value(transport(settings)))
        .withFallback(ConfigFactory.parseResources(AkkaCluster.class, "replica.conf"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  private static String transport(Settings settings) {
    return settings.security().certificates().isPresent() ? "tls-tcp" : "tcp";
  }

  private static ConfigValue value(Object plain) {
    return ConfigValueFactory.fromAnyRef(plain);
  }

  public static String address(Settings settings, Settings.Member member) {
    return "akka://" + settings.cluster() + "@" + host(member) + ":" + member.arteryPort();
  }

  /** Returns the member's host as a URI spells it, since Akka compares addresses as text. */
  private static String host(Settings.Member member) {
    return HostAddress.inUri(member.host());
  }

  /**
   * Joins Akka Cluster. All replicas are seeds, in one order, so a replica that starts alone waits
   * for the first.
   */
  public static void join(ActorSystem<?> system, Settings settings) {
    List<Address> seeds =
        settings.replicas().stream()
            .map(member -> AddressFromURIString.parse(address(settings, member)))
            .toList();
    Cluster.get(system).manager().tell(new JoinSeedNodes(seeds));
  }

  /**
   * Returns an actor that logs when Akka quarantines a peer, which an operator would otherwise
   * mistake for a firewall. The shipped settings hide Artery's own warnings.
   */
  public static Behavior<QuarantinedEvent> quarantineLog() {
    return Behaviors.setup(context -> {
      context
          .getSystem()
          .eventStream()
          .tell(new EventStream.Subscribe<>(QuarantinedEvent.class, context.getSelf()));
      return Behaviors.receiveMessage(event -> {
        LoggerFactory.getLogger(AkkaCluster.class)
            .warn(
                "Akka has quarantined {}: the token cannot reach that replica until it restarts",
                event.uniqueAddress().address());
        return Behaviors.same();
      });
    });
  }

  /** Copies the state of each member to the status board. */
  public static Behavior<ClusterEvent.ClusterDomainEvent> watcher(
      Supplier<Settings> settings, StatusBoard board) {
    return Behaviors.setup(context -> {
      Cluster.get(context.getSystem())
          .subscriptions()
          .tell(Subscribe.create(context.getSelf(), ClusterEvent.ClusterDomainEvent.class));
      return Behaviors.receiveMessage(event -> {
        update(event, settings.get(), board);
        return Behaviors.same();
      });
    });
  }

  private static void update(
      ClusterEvent.ClusterDomainEvent event, Settings settings, StatusBoard board) {
    if (event instanceof ClusterEvent.UnreachableMember unreachable) {
      update(unreachable.member(), "unreachable", settings, board);
    } else if (event instanceof ClusterEvent.ReachableMember reachable) {
      update(reachable.member(), status(reachable.member()), settings, board);
    } else if (event instanceof ClusterEvent.MemberEvent changed) {
      update(changed.member(), status(changed.member()), settings, board);
    }
  }

  private static String status(Member member) {
    return member.status().toString().toLowerCase(Locale.ROOT);
  }

  private static void update(Member member, String status, Settings settings, StatusBoard board) {
    Address address = member.address();
    for (Settings.Member replica : settings.replicas()) {
      if (address.getHost().filter(host(replica)::equals).isPresent()
          && address.getPort().filter(port -> port == replica.arteryPort()).isPresent()) {
        board.member(replica.id(), status);
      }
    }
  }
}
