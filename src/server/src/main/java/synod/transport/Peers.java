package synod.transport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;

/**
 * The connections to the other replicas: the members of the cluster, and <em>guests</em>. A guest
 * is no member. It has connected here to fetch the log, since it is to become a member, or does not
 * know yet that it was removed. The answers need a connection to the address in its greeting.
 *
 * <p>All methods but {@link #guests} run on the event loop. The time is that of {@link
 * System#nanoTime}.
 */
final class Peers {
  /** Without TLS, anyone who can connect can be a guest. */
  static final int MAX_GUESTS = 8;

  /** A guest without a connection is forgotten after this time. */
  private static final long GUEST_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ReplicaId self;
  private final Function<TransportSettings.Member, OutgoingConnection> opener;
  private final Map<ReplicaId, Peer> peers = new TreeMap<>();
  private final Map<ReplicaId, Guest> guests = new TreeMap<>();
  private volatile Map<ReplicaId, Epoch.Address> published = Map.of();
  private List<TransportSettings.Member> members = List.of();
  private boolean connects;

  private record Peer(TransportSettings.Member at, OutgoingConnection connection) {}

  private record Guest(Epoch.Address address, long lastSeen) {}

  /**
   * @param opener makes a connection that is not open yet
   */
  Peers(ReplicaId self, Function<TransportSettings.Member, OutgoingConnection> opener) {
    this.self = self;
    this.opener = opener;
  }

  /** Starts to connect. */
  void connect() {
    connects = true;
    peers.values().forEach(peer -> peer.connection().connect());
  }

  void forEach(Consumer<OutgoingConnection> action) {
    peers.values().forEach(peer -> action.accept(peer.connection()));
  }

  // ---------------------------------------------------------------- members and guests

  void setMembers(List<TransportSettings.Member> next) {
    members = List.copyOf(next);
    guests.keySet().removeIf(id -> member(id).isPresent());
    update();
  }

  /**
   * A replica has connected, so it is up, and this one connects to it at once.
   *
   * @return false if there is no room for another guest
   */
  boolean welcome(Greeting.Sender sender, long now) {
    boolean isMember = member(sender.id()).isPresent();
    // Else two former members would keep each other as guests for ever.
    if (!isMember && sender.members().replicas().contains(self)) {
      if (guests.size() >= MAX_GUESTS && !guests.containsKey(sender.id())) {
        return false;
      }
      guests.put(sender.id(), new Guest(sender.address(), now));
      update();
    }
    to(sender.id()).ifPresent(OutgoingConnection::connect);
    return true;
  }

  /** Called once a second with the replicas that are connected to this one. */
  void check(Set<ReplicaId> connected, long now) {
    guests.replaceAll(
        (id, guest) -> connected.contains(id) ? new Guest(guest.address(), now) : guest);
    if (guests.values().removeIf(guest -> now - guest.lastSeen() > GUEST_NANOS)) {
      update();
    }
    peers.values().forEach(peer -> peer.connection().check());
  }

  /** Connections to replicas that stay at their address are not touched. */
  private void update() {
    List<TransportSettings.Member> wanted = new ArrayList<>(members);
    wanted.removeIf(member -> member.id().equals(self));
    guests.forEach((id, guest) -> wanted.add(TransportSettings.Member.of(id, guest.address())));
    for (Peer peer : List.copyOf(peers.values())) {
      if (!wanted.contains(peer.at())) {
        peers.remove(peer.at().id());
        peer.connection().close();
      }
    }
    wanted.stream().filter(one -> !peers.containsKey(one.id())).forEach(this::add);
    Map<ReplicaId, Epoch.Address> all = new TreeMap<>();
    guests.forEach((id, guest) -> all.put(id, guest.address()));
    published = Collections.unmodifiableMap(all);
  }

  private void add(TransportSettings.Member one) {
    Peer peer = new Peer(one, opener.apply(one));
    peers.put(one.id(), peer);
    if (connects) {
      peer.connection().connect();
    }
  }

  // ---------------------------------------------------------------- questions

  /** The number of members and guests, including this replica. */
  int size() {
    return peers.size() + 1;
  }

  Optional<TransportSettings.Member> member(ReplicaId id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /** The connection to this replica; empty if it is neither a member nor a guest. */
  Optional<OutgoingConnection> to(ReplicaId id) {
    return Optional.ofNullable(peers.get(id)).map(Peer::connection);
  }

  /** Whether the connection to that replica goes to this address. */
  boolean leadsTo(TransportSettings.Member at) {
    Peer peer = peers.get(at.id());
    return peer != null && peer.at().equals(at);
  }

  /** Any thread may call it. */
  Map<ReplicaId, Epoch.Address> guests() {
    return published;
  }

  void close() {
    peers.values().forEach(peer -> peer.connection().close());
  }
}
