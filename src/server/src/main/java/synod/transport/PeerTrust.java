package synod.transport;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import synod.paxos.ReplicaId;
import synod.system.LinkKey;

/**
 * Keeps other users of the machine away from replicas without certificates. A peer is
 * <em>proven</em> after a {@link Handshake}, and the {@link Demand} decides about the others.
 *
 * <p>The event loop calls all methods but {@link #seal}.
 */
public final class PeerTrust implements AutoCloseable {
  /** A disk that hangs takes one thread for each key on it. */
  private static final int MAX_READS = 32;

  /** Which peers must be proven. The ordinals are on the wire. */
  public enum Demand {
    NONE,
    /** The last release sends it below level 14. It counts as {@link #OF_ALL}. */
    OF_NEW,
    OF_ALL
  }

  /** What a handshake has shown about a peer. */
  enum Standing {
    PROVEN(""),
    FAILED(
        "the store has a password, and the two replicas cannot read each other's file "
            + LinkKey.FILE
            + ": run all replicas as one user that sees all data directories, or set"
            + " tls.certificates"),
    /** There was no handshake, as on each connection between two machines. */
    NOT_OFFERED(
        "the store has a password, and the peer does not prove that it runs as the same user: run"
            + " it on this machine, or set tls.certificates");

    private final String refusal;

    Standing(String refusal) {
      this.refusal = refusal;
    }

    String refusal() {
      return refusal;
    }
  }

  private final Optional<LinkKey> key;
  private final Optional<Supplier<Demand>> own;
  private final WorkerThread reader = new WorkerThread("link-keys", MAX_READS);
  private final Map<String, CompletableFuture<Optional<PairKey>>> reads = new ConcurrentHashMap<>();

  /** By the process that listens at a peer's address. */
  private final Map<ReplicaId, PairKey> seals = new ConcurrentHashMap<>();

  /** An empty or outdated directory does not tell of the password, but a proven peer does. */
  private boolean hasHeardDemand;

  private PeerTrust(Optional<LinkKey> key, Optional<Supplier<Demand>> own) {
    this.key = key;
    this.own = own;
  }

  /** For a replica with certificates, or without files. */
  public static PeerTrust withoutKey() {
    return new PeerTrust(Optional.empty(), Optional.empty());
  }

  /** For a replica that accepts any peer. It still proves itself to those that do not. */
  public static PeerTrust insecure(LinkKey key) {
    return new PeerTrust(Optional.of(key), Optional.empty());
  }

  /** For a replica whose own settings and state make this demand. */
  public static PeerTrust demanding(LinkKey key, Supplier<Demand> demand) {
    return new PeerTrust(Optional.of(key), Optional.of(demand));
  }

  /** The key for a handshake on this connection. Other machines cannot read it. */
  Optional<LinkKey> keyFor(Channel channel) {
    boolean isLocal =
        channel.remoteAddress() instanceof InetSocketAddress at
            && at.getAddress().isLoopbackAddress();
    return key.filter(any -> isLocal);
  }

  /** Reads a peer's key in the background. The result is empty if that is impossible. */
  CompletableFuture<Optional<PairKey>> pairWith(String location) {
    LinkKey mine = key.orElseThrow();
    reads.values().removeIf(CompletableFuture::isDone);
    if (reads.size() >= MAX_READS && !reads.containsKey(location)) {
      throw new IllegalArgumentException("too many handshakes wait for a disk");
    }
    return reads.computeIfAbsent(
        location,
        any ->
            CompletableFuture.supplyAsync(
                () -> mine.readOther(location).map(other -> new PairKey(mine.secret(), other)),
                reader));
  }

  // ---------------------------------------------------------------- demands

  Demand ownDemand() {
    return own.map(Supplier::get).orElse(Demand.NONE);
  }

  /** A proven peer has this {@link #ownDemand}. */
  void heard(Demand demand) {
    hasHeardDemand |= own.isPresent() && demand != Demand.NONE;
  }

  /** Whether unproven peers are refused, and messages without a valid {@link #seal} dropped. */
  public boolean demandsProofs() {
    return hasHeardDemand || ownDemand() != Demand.NONE;
  }

  /** Asked for each message, since a slot can set a password. */
  boolean refuses(Standing peer) {
    return peer != Standing.PROVEN && demandsProofs();
  }

  /** Whether unproven peers are accepted now, and would be refused if the store had a password. */
  boolean acceptsUntilPassword() {
    return own.isPresent() && !demandsProofs();
  }

  // ---------------------------------------------------------------- messages beside the links

  /** The link to this peer is open. The key is empty unless the peer is proven. */
  void linked(ReplicaId peer, Optional<PairKey> pair) {
    pair.ifPresentOrElse(known -> seals.put(peer, known), () -> seals.remove(peer));
  }

  /** Signs a message between this replica and a peer. Empty unless the peer is proven. */
  public Optional<byte[]> seal(ReplicaId peer, byte[] message) {
    return Optional.ofNullable(seals.get(peer))
        .map(pair -> pair.sign(PairKey.Purpose.SEALS, message));
  }

  /** Whether the message has the {@link #seal} of this peer. */
  public boolean hasSealed(ReplicaId peer, byte[] message, byte[] seal) {
    return seal(peer, message).filter(right -> MessageDigest.isEqual(right, seal)).isPresent();
  }

  @Override
  public void close() {
    reader.close();
  }
}
