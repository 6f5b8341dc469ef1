package synod.server.discovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.diagnostics.Contact;
import synod.replica.api.Diagnostics;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.ServerSettings;
import synod.server.call.Subcommands;
import synod.server.data.StoreAccess;
import synod.server.discovery.Topology.Node;
import synod.store.keys.Query;
import synod.store.log.Command.CallLimits;

/**
 * {@code CLUSTER}, and the commands with which clients of a cluster begin. The cluster has one
 * shard with all slots: its master is the leader, and the other members are the replicas. Every
 * member serves every key, so no client is ever sent elsewhere by {@code MOVED}.
 *
 * <p>Source: Redis Cluster specification, and cluster.c of Redis 7.0.
 */
public final class ClusterCommands {
  private static final int LAST_SLOT = HashSlot.COUNT - 1;

  private static final String SHARD = "0".repeat(40);

  private static final long ONLY_THEIR_NUMBER = -1;
  private static final List<Bytes> COUNT = List.of(Bytes.utf8("DBSIZE"));

  /** Keys with one hash tag share a slot, however many they are. */
  private static final int MAX_KEYS = 10_000;

  private final Diagnostics replica;
  private final ServerSettings.Discovery discovery;
  private final ReplicatedStore data;
  private final StoreAccess store;
  private final boolean hasTls;

  public ClusterCommands(
      Diagnostics replica, ReplicatedStore data, StoreAccess store, ServerSettings settings) {
    this.replica = replica;
    this.data = data;
    this.store = store;
    this.hasTls = settings.access().encryption().isPresent();
    this.discovery = settings.discovery();
  }

  public List<CommandSpec> specs() {
    return List.of(
        new Subcommands(
                "cluster",
                Category.SLOW,
                List.of(
                    about("slots", 2, "The leader and the other members, by slots", this::slots),
                    about("shards", 2, "The same, with more about each", this::shards),
                    about("nodes", 2, "The members, one line each", this::nodes),
                    about("info", 2, "The state of the cluster", this::info),
                    about("myid", 2, "The id of this replica", this::myId),
                    about("myshardid", 2, "The id of the only shard", ClusterCommands::shardId),
                    about("replicas", 3, "id of the leader: the other members", this::replicas)
                        .in(Category.ADMIN),
                    about("slaves", 3, "The same as REPLICAS", this::replicas).in(Category.ADMIN),
                    about("getkeysinslot", 4, "slot count: some of its keys", this::keys),
                    about("keyslot", 3, "key: its slot", ClusterCommands::keySlot),
                    about("countkeysinslot", 3, "slot: the number of its keys", this::count)))
            .spec("For clients that find the leader by Cluster"),
        ofConnection(
            "readonly", "At a follower, PUBSUB then counts no subscribers", this::readOnly),
        ofConnection("readwrite", "Ends READONLY", ClusterCommands::readWrite),
        ofConnection(
            "asking",
            "Does nothing: no slot ever moves",
            call -> call.answer(discovery.cluster() ? Reply.OK : disabled().reply())));
  }

  private CommandSpec about(String name, int arity, String summary, Consumer<Call> handler) {
    return CommandSpec.local(
            name,
            arity,
            summary,
            call -> {
              if (!discovery.cluster() || call.client().quirks().trustsClusterCommands()) {
                throw disabled();
              }
              handler.accept(call);
            })
        .in(Category.SLOW);
  }

  private static CommandSpec ofConnection(String name, String summary, Consumer<Call> handler) {
    return CommandSpec.local(name, 1, summary, handler)
        .in(Category.CONNECTION, Category.FAST)
        .with(Trait.OF_CONNECTION);
  }

  /** Every replica serves reads and writes, with or without it. */
  private void readOnly(Call call) {
    call.client().setToFollower(!replica.status().leader().equals(Optional.of(replica.self())));
    call.answer(Reply.OK);
  }

  private static void readWrite(Call call) {
    call.client().setToFollower(false);
    call.answer(Reply.OK);
  }

  private static CommandError disabled() {
    return CommandError.of("This instance has cluster support disabled");
  }

  // ---------------------------------------------------------------- the members

  /**
   * A cut-off replica would name the wrong master. After this error, libraries ask the next.
   * Version 4.3 of redis-py removes the code, and then looks for it in the text.
   */
  private Topology topology() {
    if (replica.contact() != Contact.IN_TOUCH) {
      throw new CommandError("MASTERDOWN this replica is cut off (MASTERDOWN): ask another one");
    }
    return Topology.of(replica, discovery);
  }

  /** As in Redis, without the replicas that are down. */
  private void slots(Call call) {
    Topology topology = topology();
    List<Reply> range = new ArrayList<>(List.of(new Reply.Int(0), new Reply.Int(LAST_SLOT)));
    range.add(addressOf(topology.master()));
    topology.replicas().stream().filter(Node::isUp).forEach(node -> range.add(addressOf(node)));
    call.answer(Reply.array(new Reply.Array(range)));
  }

  private static Reply addressOf(Node node) {
    Reply noMore = new Reply.Pairs(List.of());
    return Reply.array(
        Reply.text(node.host()), new Reply.Int(node.port()), Reply.text(node.name()), noMore);
  }

  private void shards(Call call) {
    Topology topology = topology();
    Reply nodes =
        new Reply.Array(
            topology.nodes().stream()
                .map(node -> shardNode(node, node.equals(topology.master())))
                .toList());
    Reply slots = Reply.array(new Reply.Int(0), new Reply.Int(LAST_SLOT));
    call.answer(
        Reply.array(
            new Reply.Pairs(List.of(Reply.text("slots"), slots, Reply.text("nodes"), nodes))));
  }

  private Reply shardNode(Node node, boolean isMaster) {
    return new Reply.Pairs(
        List.of(
            Reply.text("id"), Reply.text(node.name()),
            Reply.text(hasTls ? "tls-port" : "port"), new Reply.Int(node.port()),
            Reply.text("ip"), Reply.text(node.host()),
            Reply.text("endpoint"), Reply.text(node.host()),
            Reply.text("role"), Reply.text(isMaster ? "master" : "replica"),
            Reply.text("replication-offset"), new Reply.Int(0),
            Reply.text("health"), Reply.text(node.isUp() ? "online" : "failed")));
  }

  /** Lettuce refuses an answer without {@code myself}, so a hidden member lists itself here. */
  private void nodes(Call call) {
    Topology topology = topology();
    Stream<Node> hiddenSelf =
        replica.members().member(replica.self()).filter(discovery::hides).stream()
            .map(self -> new Node(self.id(), self.address(), replica.announced(self), true, false));
    call.answer(
        new Reply.Verbatim(
            Stream.concat(topology.nodes().stream(), hiddenSelf)
                .map(node -> line(node, topology))
                .collect(Collectors.joining())));
  }

  private String line(Node node, Topology topology) {
    boolean isMaster = node.equals(topology.master());
    List<String> flags = new ArrayList<>();
    if (node.id().equals(replica.self())) {
      flags.add("myself");
    }
    flags.add(isMaster ? "master" : "slave");
    if (!node.isUp()) {
      // Lettuce holds the commands for a failed node until it is back, unless it has no address.
      flags.addAll(List.of("fail", "noaddr"));
    }
    if (!node.votes()) {
      flags.add("nofailover");
    }
    return String.format(
        Locale.ROOT,
        "%s %s:%d@%d %s %s 0 0 %d %s%s\n",
        node.name(),
        node.host(),
        node.port(),
        node.address().linkPort(),
        String.join(",", flags),
        isMaster ? "-" : topology.master().name(),
        topology.round(),
        node.isUp() ? "connected" : "disconnected",
        isMaster ? " 0-" + LAST_SLOT : "");
  }

  private void info(Call call) {
    Topology topology = Topology.of(replica, discovery);
    boolean serves = topology.hasLeader() && replica.contact() == Contact.IN_TOUCH;
    int served = serves ? HashSlot.COUNT : 0;
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("cluster_state", serves ? "ok" : "fail");
    lines.put("cluster_slots_assigned", HashSlot.COUNT);
    lines.put("cluster_slots_ok", served);
    lines.put("cluster_slots_pfail", 0);
    lines.put("cluster_slots_fail", HashSlot.COUNT - served);
    lines.put("cluster_known_nodes", topology.nodes().size());
    lines.put("cluster_size", 1);
    lines.put("cluster_current_epoch", topology.round());
    lines.put("cluster_my_epoch", topology.round());
    lines.put("cluster_stats_messages_sent", 0);
    lines.put("cluster_stats_messages_received", 0);
    call.answer(
        new Reply.Verbatim(
            lines.entrySet().stream()
                .map(line -> line.getKey() + ":" + line.getValue() + "\r\n")
                .collect(Collectors.joining())));
  }

  private void myId(Call call) {
    call.answer(Reply.text(Topology.nameOf(replica.self())));
  }

  private static void shardId(Call call) {
    call.answer(Reply.text(SHARD));
  }

  private void replicas(Call call) {
    Topology topology = topology();
    if (!topology.master().name().equals(call.text(2))) {
      throw CommandError.of(
          topology.nodes().stream().anyMatch(node -> node.name().equals(call.text(2)))
              ? "The specified node is not a master"
              : "Unknown node " + call.quoted(2));
    }
    call.answer(
        Reply.texts(
            topology.replicas().stream().map(node -> line(node, topology).strip()).toList()));
  }

  // ---------------------------------------------------------------- slots

  private static void keySlot(Call call) {
    call.answer(new Reply.Int(HashSlot.of(call.argument(2))));
  }

  private void count(Call call) {
    long slot = call.integer(2);
    if (slot < 0 || slot > LAST_SLOT) {
      throw CommandError.of("Invalid slot");
    }
    answerFromKeys(call, slot, ONLY_THEIR_NUMBER);
  }

  private void keys(Call call) {
    long slot = call.integer(2);
    long count = call.integer(3);
    if (slot < 0 || slot > LAST_SLOT || count < 0) {
      throw CommandError.of("Invalid slot or number of keys");
    }
    answerFromKeys(call, slot, Math.min(count, MAX_KEYS + 1));
  }

  private void answerFromKeys(Call call, long slot, long wanted) {
    CallLimits limits = store.limits(call);
    Usage command = call.command().usage().named(call.command().name());
    data.read(
        time -> data.state().read(COUNT, limits, time) instanceof Reply.NeedsSlot,
        Outcomes.ifDone(
            call, read -> call.answerAsync(() -> search(slot, wanted, command, limits))));
  }

  /** Finds the keys of the slot that the user may read. */
  private Reply search(long slot, long wanted, Usage command, CallLimits limits) {
    List<Reply> keys = new ArrayList<>();
    long found = 0;
    String cursor = "0";
    do {
      List<Bytes> scan = Stream.of("SCAN", cursor, "COUNT", "1000").map(Bytes::utf8).toList();
      Reply page = data.state().read(new Query.ListingFor(command, Query.of(scan)), limits);
      if (!(page instanceof Reply.Array parts)) {
        return page;
      }
      cursor = ((Reply.Bulk) parts.items().get(0)).bytes().utf8();
      for (Reply key : Reply.itemsOf(parts.items().get(1))) {
        if (HashSlot.of(((Reply.Bulk) key).bytes()) == slot && found++ < wanted) {
          keys.add(key);
        }
      }
    } while (!cursor.equals("0") && keys.size() != wanted);
    if (keys.size() > MAX_KEYS) {
      return Reply.error(
          "the slot has more than " + MAX_KEYS + " keys: give a smaller count, or use SCAN");
    }
    return wanted == ONLY_THEIR_NUMBER ? new Reply.Int(found) : new Reply.Array(keys);
  }
}
