package synod.server.discovery;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.diagnostics.Contact;
import synod.diagnostics.Status;
import synod.diagnostics.Subscription;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Guards.Guard;
import synod.server.call.ServerSettings;
import synod.server.call.StoreEvents;
import synod.server.call.Subcommands;
import synod.server.discovery.Topology.Node;
import synod.server.pubsub.PubSub;

/**
 * {@code SENTINEL}: each replica is also a sentinel, which leads clients to the leader. The one
 * master that it watches has the name of the cluster.
 *
 * <p>The answers have all fields of Redis 7: some libraries need them. Those about the internals of
 * a sentinel are 0. Source: Redis, Sentinel client spec.
 */
public final class SentinelCommands {
  private final Diagnostics replica;
  private final ServerSettings.Discovery discovery;
  private final String cluster;
  private final SentinelEvents events;

  /** The offset from a member's client port to the port on which these commands are served. */
  private final int portOffset;

  public SentinelCommands(
      Diagnostics replica, ServerSettings settings, PubSub pubSub, int portOffset) {
    this.portOffset = portOffset;
    this.replica = replica;
    this.discovery = settings.discovery();
    this.cluster = settings.cluster();
    this.events =
        new SentinelEvents(
            cluster, Topology.of(replica, discovery), this::sentinelPort, pubSub::publish);
  }

  public CommandSpec spec() {
    return new Subcommands(
            "sentinel",
            Category.ADMIN,
            List.of(
                about("get-master-addr-by-name", "The host and port of the leader", this::address),
                CommandSpec.admin("masters", 2, "The leader, as the only master", this::masters),
                about("master", "The leader", this::master),
                about(
                    "get-primary-addr-by-name",
                    "The same as GET-MASTER-ADDR-BY-NAME",
                    this::address),
                CommandSpec.admin("primaries", 2, "The same as MASTERS", this::masters),
                about("primary", "The same as MASTER", this::master),
                about("replicas", "The members that do not lead", this::replicas),
                about("slaves", "The members that do not lead", this::replicas),
                about("sentinels", "The other members", this::sentinels),
                about("ckquorum", "Whether enough members answer for an election", this::quorum),
                CommandSpec.admin("myid", 2, "The id of this replica", this::myId)))
        .spec("For clients that find the leader by Sentinel");
  }

  private CommandSpec about(String name, String summary, Consumer<Call> handler) {
    return CommandSpec.admin(
        name,
        3,
        "name: " + summary,
        call -> {
          boolean isKnown = call.text(2).equals(cluster);
          if (isKnown) {
            handler.accept(call);
          } else if (name.endsWith("-addr-by-name")) {
            call.answer(Reply.NO_ARRAY);
          } else {
            throw CommandError.of("No such master with that name");
          }
        });
  }

  // ---------------------------------------------------------------- answers

  /**
   * A replica that is cut off knows no master, so that the client asks another one. The answer
   * waits until a doubt has ended, since Lettuce asks no other one while its program starts.
   */
  private void address(Call call) {
    if (replica.contact() == Contact.IN_DOUBT) {
      call.after(Duration.ofMillis(50), () -> address(call));
      return;
    }
    if (replica.contact() == Contact.CUT_OFF && takesNilAsFinal(call)) {
      call.connection().guarded(Guard.CUT_OFF);
      call.connection().close();
      return;
    }
    Topology topology = toNameMaster(call);
    Node master = topology.master();
    call.answer(
        isUsable(topology)
            ? Reply.texts(List.of(master.host(), String.valueOf(master.port())))
            : Reply.NO_ARRAY);
  }

  private Topology toNameMaster(Call call) {
    Topology topology = Topology.of(replica, discovery);
    events.hasNamedMaster(topology, call.connection());
    return topology;
  }

  /** Such a client asks the next sentinel only if this one closes. It uses the sentinel port. */
  private boolean takesNilAsFinal(Call call) {
    return portOffset != 0 && call.client().quirks().takesNilAsFinal(call.protocol());
  }

  private boolean isUsable(Topology topology) {
    return replica.contact() == Contact.IN_TOUCH
        && (topology.hasLeader() || votersUp(topology) >= replica.members().quorums().phase1());
  }

  private long votersUp(Topology topology) {
    Status status = replica.status();
    return topology.nodes().stream()
        .filter(node -> node.votes() && status.reaches(node.id()))
        .count();
  }

  private void masters(Call call) {
    if (portOffset == 0 && call.client().quirks().trustsSentinelCommands()) {
      throw CommandError.of("This instance is no sentinel");
    }
    call.answer(Reply.array(describeMaster(toNameMaster(call))));
  }

  private void master(Call call) {
    call.answer(describeMaster(toNameMaster(call)));
  }

  private void replicas(Call call) {
    Topology topology = Topology.of(replica, discovery);
    call.answer(
        new Reply.Array(
            topology.replicas().stream().map(node -> describeReplica(node, topology)).toList()));
  }

  private void sentinels(Call call) {
    call.answer(
        new Reply.Array(
            Topology.of(replica, discovery).nodes().stream()
                .filter(node -> !node.id().equals(replica.self()))
                .map(this::describeSentinel)
                .toList()));
  }

  private void quorum(Call call) {
    long up = votersUp(Topology.of(replica, discovery));
    int needed = replica.members().quorums().phase1();
    String text = String.format(Locale.ROOT, "%d usable Sentinels. ", up);
    call.answer(
        up >= needed
            ? new Reply.Simple("OK " + text + "Quorum and failover authorization can be reached")
            : new Reply.Failure(
                "NOQUORUM " + text + "Not enough available Sentinels to reach the majority"));
  }

  private void myId(Call call) {
    call.answer(Reply.text(Topology.nameOf(replica.self())));
  }

  // ---------------------------------------------------------------- descriptions

  /** The section Sentinel of {@code INFO}. */
  public Map<String, Object> info() {
    Topology topology = Topology.of(replica, discovery);
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("sentinel_masters", 1);
    lines.put("sentinel_tilt", 0);
    lines.put(
        "master0",
        String.format(
            Locale.ROOT,
            "name=%s,status=%s,address=%s:%d,slaves=%d,sentinels=%d",
            cluster,
            isUsable(topology) ? "ok" : "odown",
            topology.master().host(),
            topology.master().port(),
            topology.replicas().size(),
            topology.nodes().size()));
    return lines;
  }

  private Reply describeMaster(Topology topology) {
    Map<String, String> fields = describe(cluster, topology.master(), "master");
    if (!isUsable(topology)) {
      fields.put("flags", "s_down,o_down,master");
    }
    fields.put("config-epoch", String.valueOf(topology.round()));
    fields.put("num-slaves", String.valueOf(topology.nodes().size() - 1));
    fields.put("num-other-sentinels", String.valueOf(topology.nodes().size() - 1));
    fields.put("quorum", String.valueOf(replica.members().quorums().phase1()));
    fields.put("failover-timeout", "0");
    fields.put("parallel-syncs", "0");
    return Reply.fields(fields);
  }

  /** The priority 0 stands for a replica that never becomes the master. */
  private static Reply describeReplica(Node node, Topology topology) {
    Map<String, String> fields = describe(node.host() + ":" + node.port(), node, "slave");
    fields.put("master-link-down-time", "0");
    fields.put("master-link-status", node.isUp() ? "ok" : "err");
    fields.put("master-host", topology.master().host());
    fields.put("master-port", String.valueOf(topology.master().port()));
    fields.put("slave-priority", node.votes() ? "100" : "0");
    fields.put("slave-repl-offset", "0");
    fields.put("replica-announced", "1");
    return Reply.fields(fields);
  }

  private Reply describeSentinel(Node node) {
    Map<String, String> fields = describe(node.name(), node, "sentinel");
    fields.put("port", String.valueOf(sentinelPort(node)));
    fields.put("last-hello-message", "0");
    fields.put("voted-leader", "?");
    fields.put("voted-leader-epoch", "0");
    return Reply.fields(fields);
  }

  private int sentinelPort(Node node) {
    return portOffset == 0 ? node.port() : node.announced().sentinelPort(portOffset);
  }

  private static Map<String, String> describe(String name, Node node, String role) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("ip", node.host());
    fields.put("port", String.valueOf(node.port()));
    fields.put("runid", node.name());
    fields.put("flags", node.isUp() ? role : "s_down," + role + ",disconnected");
    fields.put("link-pending-commands", "0");
    fields.put("link-refcount", "1");
    fields.put("last-ping-sent", "0");
    fields.put("last-ok-ping-reply", "0");
    fields.put("last-ping-reply", "0");
    fields.put("down-after-milliseconds", "0");
    if (!role.equals("sentinel")) {
      fields.put("info-refresh", "0");
      fields.put("role-reported", role);
      fields.put("role-reported-time", "0");
    }
    return fields;
  }

  // ---------------------------------------------------------------- events

  /** Publishes a new leader without delay, until the subscription is closed. */
  public Subscription announceLeaders(StoreEvents store) {
    return replica.followLeader(() -> store.loop().post(() -> store.run(this::publishChanges)));
  }

  /** Tells the subscribers at this replica what has changed since the last call. */
  public void publishChanges() {
    events.publishChanges(Topology.of(replica, discovery));
  }
}
