package synod.server.discovery;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import synod.commands.SentinelEvent;
import synod.server.call.Connection;
import synod.server.discovery.Topology.Node;

/**
 * Publishes what has changed in the answers of one sentinel. Most libraries ask only at their start
 * and after such an event.
 *
 * <p>Source: Redis, High availability with Redis Sentinel, "Pub/Sub messages".
 */
final class SentinelEvents {
  private final String cluster;
  private final BiConsumer<SentinelEvent, String> publish;
  private final ToIntFunction<Node> sentinelPort;
  private Topology last;

  /** The leader of the last {@code +switch-master}. */
  private Node announced;

  /** The replica that a client has last got as the master while no leader was known. */
  private Node standIn;

  /** Whether a client has got the stand-in since the last {@code +switch-master}. */
  private boolean isStandInNew;

  /**
   * The clients that have got the stand-in, and have not subscribed yet. Jedis asks first, and then
   * subscribes.
   */
  private final Set<Connection> misled = new LinkedHashSet<>();

  SentinelEvents(
      String cluster,
      Topology first,
      ToIntFunction<Node> sentinelPort,
      BiConsumer<SentinelEvent, String> publish) {
    this.sentinelPort = sentinelPort;
    this.cluster = cluster;
    this.publish = publish;
    this.last = first;
    this.announced = first.master();
    this.standIn = first.master();
  }

  /**
   * Records that a client was told the master of this topology. No event announces a stand-in,
   * since during an election each replica would then direct all clients to itself.
   */
  void hasNamedMaster(Topology topology, Connection to) {
    if (topology.hasLeader()) {
      misled.remove(to);
    } else {
      standIn = topology.master();
      isStandInNew = true;
      misled.add(to);
    }
  }

  void publishChanges(Topology now) {
    misled.removeIf(connection -> connection.state().isClosed());
    if (now.hasLeader()) {
      announce(now.master());
    }
    for (Node node : now.nodes()) {
      Optional<Node> before = last.nodes().stream().filter(node::isAt).findFirst();
      if (before.isEmpty()) {
        joined(node, now);
      } else if (before.get().isUp() != node.isUp()) {
        SentinelEvent event = node.isUp() ? SentinelEvent.UP : SentinelEvent.DOWN;
        publish.accept(event, node.equals(now.master()) ? master(now) : replica(node, now));
        publish.accept(event, sentinel(node, now));
      }
    }
    if (!last.nodes().stream().allMatch(old -> now.nodes().stream().anyMatch(old::isAt))) {
      publish.accept(SentinelEvent.RESET, master(now));
    }
    last = now;
  }

  private void announce(Node leader) {
    boolean correctsStandIn = misled.removeIf(Connection::isSubscriber) || isStandInNew;
    Node old = announced.isAt(leader) && correctsStandIn ? standIn : announced;
    if (!old.isAt(leader)) {
      publish.accept(SentinelEvent.NEW_MASTER, cluster + " " + at(old) + " " + at(leader));
    }
    announced = leader;
    isStandInNew = false;
  }

  private void joined(Node node, Topology now) {
    if (!node.equals(now.master())) {
      publish.accept(SentinelEvent.NEW_REPLICA, replica(node, now));
    }
    publish.accept(SentinelEvent.NEW_SENTINEL, sentinel(node, now));
  }

  private String master(Topology now) {
    return "master " + cluster + " " + at(now.master());
  }

  private String replica(Node node, Topology now) {
    return below("slave", node.host() + ":" + node.port(), at(node), now);
  }

  private String sentinel(Node node, Topology now) {
    return below("sentinel", node.name(), node.host() + " " + sentinelPort.applyAsInt(node), now);
  }

  private String below(String type, String name, String address, Topology now) {
    return String.join(" ", type, name, address, "@", cluster, at(now.master()));
  }

  private static String at(Node node) {
    return node.host() + " " + node.port();
  }
}
