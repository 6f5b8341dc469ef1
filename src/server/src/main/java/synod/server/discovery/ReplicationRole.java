package synod.server.discovery;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.diagnostics.Contact;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.server.call.CommandSpec;
import synod.server.call.ServerSettings;
import synod.server.discovery.Topology.Node;

/**
 * The role that this replica claims in {@code ROLE}, {@code HELLO} and {@code INFO}. It takes
 * writes in either role.
 *
 * <p>By default each replica is a master without replicas, since some libraries send no writes to
 * any other server. Others check that the roles agree with the answers of the sentinels. For these
 * the roles follow the {@link Topology}. An offset is a slot.
 *
 * <p>A replica that is cut off always claims to be a replica whose link is down. Proxies check for
 * {@code role:master}, and must send their clients elsewhere.
 */
public final class ReplicationRole {
  private final Diagnostics replica;
  private final ServerSettings.Discovery discovery;

  public ReplicationRole(Diagnostics replica, ServerSettings.Discovery discovery) {
    this.replica = replica;
    this.discovery = discovery;
  }

  /** {@code master} is empty if this replica is one, and only then it has {@code replicas}. */
  private record Claim(Optional<Node> master, List<Node> replicas) {}

  private boolean isCutOff() {
    return replica.contact() == Contact.CUT_OFF;
  }

  /** The last known leader, unless this replica led. */
  private Optional<Node> likelyMaster() {
    ReplicaId last = replica.status().ballot().replica();
    return Topology.of(replica, discovery).nodes().stream()
        .filter(node -> node.votes() && !node.id().equals(replica.self()))
        .max(Comparator.comparing(node -> node.id().equals(last)));
  }

  private Claim claim() {
    if (isCutOff()) {
      return new Claim(likelyMaster(), List.of());
    }
    if (!discovery.followersAreReplicas()) {
      return new Claim(Optional.empty(), List.of());
    }
    Topology topology = Topology.of(replica, discovery);
    return topology.master().id().equals(replica.self())
        ? new Claim(Optional.empty(), topology.replicas().stream().filter(Node::isUp).toList())
        : new Claim(Optional.of(topology.master()), List.of());
  }

  /** The role in the reply to {@code HELLO}. */
  public String name() {
    return claim().master().isPresent() ? "replica" : "master";
  }

  public CommandSpec spec() {
    return CommandSpec.local(
            "role", 1, "master or slave; both take writes", call -> call.answer(role()))
        .in(Category.ADMIN, Category.FAST);
  }

  private Reply role() {
    Claim claim = claim();
    Reply offset = new Reply.Int(discovery.followersAreReplicas() ? replica.status().applied() : 0);
    if (claim.master().isPresent()) {
      Node master = claim.master().get();
      return Reply.array(
          Reply.text("slave"),
          Reply.text(master.host()),
          new Reply.Int(master.port()),
          Reply.text(isCutOff() ? "connect" : "connected"),
          offset);
    }
    List<Reply> replicas =
        claim.replicas().stream()
            .<Reply>map(node -> Reply.texts(List.of(node.host(), String.valueOf(node.port()), "0")))
            .toList();
    return Reply.array(Reply.text("master"), offset, new Reply.Array(replicas));
  }

  /** The section Replication of {@code INFO}. */
  public Map<String, Object> info() {
    Claim claim = claim();
    long applied = replica.status().applied();
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("role", claim.master().isPresent() ? "slave" : "master");
    if (claim.master().isPresent()) {
      Node master = claim.master().get();
      lines.put("master_host", master.host());
      lines.put("master_port", master.port());
      lines.put("master_link_status", master.isUp() && !isCutOff() ? "up" : "down");
      lines.put("slave_repl_offset", applied);
      lines.put("slave_read_only", 0);
    }
    lines.put("connected_slaves", claim.replicas().size());
    for (int i = 0; i < claim.replicas().size(); i++) {
      Node node = claim.replicas().get(i);
      lines.put("slave" + i, "ip=" + node.host() + ",port=" + node.port() + ",state=online");
    }
    lines.put("master_repl_offset", applied);
    lines.put("fencing_token_bound", replica.state().tokenBound());
    lines.put("leader", replica.leader().map(Object::toString).orElse(""));
    lines.put("replicas", replica.status().ring().size());
    return lines;
  }
}
