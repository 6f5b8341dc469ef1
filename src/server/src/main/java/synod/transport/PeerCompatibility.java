package synod.transport;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Level;
import synod.base.Levels;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;

/**
 * Decides whether this replica and a peer may exchange messages. They need the same cluster and a
 * {@link Level} that both speak. Where no operator has changed the members yet, they need the same
 * members and quorums. Later, {@link synod.paxos.EpochGate} judges each message instead. It
 * remembers the refused peers with the reason, and logs each reason once.
 *
 * <p>All methods but {@link #refusals} run on the event loop.
 */
final class PeerCompatibility {
  private static final Logger LOG = LoggerFactory.getLogger(PeerCompatibility.class);

  /** Bounds the memory: anyone who can connect can send a greeting with any id. */
  private static final int MAX_REFUSALS = 100;

  /**
   * A refused peer reconnects five times a second. After this time without a greeting it is down.
   */
  private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final TransportSettings settings;
  private final Map<ReplicaId, Refusal> refusals = new TreeMap<>();
  private volatile Map<ReplicaId, String> published = Map.of();

  /** What the log says about a peer that was refused, until it has been accepted for a while. */
  private final Map<ReplicaId, Told> told = new TreeMap<>();

  private record Refusal(String why, long at) {}

  private record Told(String why, Optional<Long> acceptedAt) {}

  PeerCompatibility(TransportSettings settings) {
    this.settings = settings;
  }

  /** The greeting of this replica. */
  Greeting greeting(ReplicaId to, long connection) {
    return new Greeting(self(), to, connection);
  }

  /** The greeting of a newcomer, which the receiver answers whichever members it has. */
  Greeting greetingAsGuest(ReplicaId to, long connection) {
    Greeting.Sender guest =
        new Greeting.Sender(
            settings.self(),
            settings.cluster(),
            Levels.SPOKEN,
            Epoch.UNKNOWN,
            Members.of(List.of(to)),
            settings.address());
    return new Greeting(guest, to, connection);
  }

  private Greeting.Sender self() {
    Epoch epoch = settings.epoch().get();
    return new Greeting.Sender(
        settings.self(),
        settings.cluster(),
        Levels.SPOKEN,
        epoch.number(),
        new Members(epoch.ids(), epoch.quorums()),
        settings.address());
  }

  /** Whether the sender of the greeting is compatible. */
  boolean admits(Greeting greeting) {
    Optional<String> why = difference(greeting);
    why.ifPresentOrElse(
        difference -> refuse(greeting.from(), difference), () -> accept(greeting.from()));
    return why.isEmpty();
  }

  /** The same, but a compatible sender is not accepted yet. */
  boolean mayAdmit(Greeting greeting) {
    return difference(greeting).isEmpty() || admits(greeting);
  }

  /** The peer has refused this replica and answered with its own greeting. */
  void refusedBy(ReplicaId peer, Greeting greeting) {
    refuse(peer, difference(greeting).orElseGet(() -> whyRefusedBy(peer, greeting)));
  }

  private String whyRefusedBy(ReplicaId peer, Greeting greeting) {
    if (!greeting.from().equals(peer)) {
      return String.format(
          Locale.ROOT,
          "replica %s listens at its address: correct host and link-port",
          greeting.from());
    }
    return self().epoch() == 0 && greeting.sender().epoch() > 0
        ? "its cluster had other initial members than the configuration here lists: stop this"
            + " replica, and start it with 'join'"
        : "it has reached its limit of non-member peers";
  }

  private Optional<String> difference(Greeting greeting) {
    Greeting.Sender self = self();
    Greeting.Sender sender = greeting.sender();
    if (!sender.cluster().equals(self.cluster())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "it is of cluster '%s', this one of '%s'",
              sender.cluster(),
              self.cluster()));
    }
    if (sender.levels().newest() < self.levels().oldest()) {
      return Optional.of("it " + Levels.OUTDATED);
    }
    if (!sender.levels().overlap(self.levels())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "it speaks levels %s of the log, this one %s: upgrade one version after the other",
              sender.levels(),
              self.levels()));
    }
    boolean areFirst = sender.epoch() == 0 && self.epoch() == 0;
    if (areFirst && !sender.members().equals(self.members())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "it has the %s, this one the %s: give all replicas the same configuration",
              sender.members().unlike(self.members()),
              self.members().unlike(sender.members())));
    }
    if (sender.epoch() == 0 && settings.epoch().get().beganWithout(sender.members())) {
      return Optional.of(
          "its configuration lists other replicas than the initial members of the cluster:"
              + " stop it, and"
              + " start it with 'join'");
    }
    boolean isPeer =
        !sender.id().equals(self.id())
            && (!areFirst || self.members().replicas().contains(sender.id()));
    if (!greeting.to().equals(self.id()) || !isPeer) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "replica %s wants replica %s, this is %s: correct host and link-port",
              greeting.from(),
              greeting.to(),
              self.id()));
    }
    return Optional.empty();
  }

  void refuse(ReplicaId peer, String why) {
    Refusal before = refusals.get(peer);
    if (before == null && refusals.size() >= MAX_REFUSALS) {
      return;
    }
    refusals.put(peer, new Refusal(why, System.nanoTime()));
    if (before == null || !before.why().equals(why)) {
      publish();
    }
    Told last = told.put(peer, new Told(why, Optional.empty()));
    if (last == null || !last.why().equals(why)) {
      LOG.warn("replica {} is refused: {}", peer, why);
    }
  }

  /** One of the two connections with a peer may be accepted while the other one is refused. */
  void accept(ReplicaId peer) {
    if (refusals.remove(peer) != null) {
      told.computeIfPresent(
          peer, (id, last) -> new Told(last.why(), Optional.of(System.nanoTime())));
      publish();
    }
  }

  /** Called once a second: forgets the peers that are down, and tells which are accepted again. */
  void check() {
    long now = System.nanoTime();
    if (refusals.values().removeIf(refusal -> now - refusal.at() > EXPIRY_NANOS)) {
      publish();
    }
    told.entrySet().removeIf(peer -> isOver(peer.getKey(), peer.getValue().acceptedAt(), now));
  }

  private boolean isOver(ReplicaId peer, Optional<Long> acceptedAt, long now) {
    boolean isSure = acceptedAt.filter(at -> now - at > EXPIRY_NANOS).isPresent();
    if (isSure) {
      LOG.info("replica {} is accepted again", peer);
    }
    boolean isDown = acceptedAt.isEmpty() && !refusals.containsKey(peer);
    return isSure || isDown;
  }

  private void publish() {
    Map<ReplicaId, String> all = new TreeMap<>();
    refusals.forEach((peer, refusal) -> all.put(peer, refusal.why()));
    published = Collections.unmodifiableMap(all);
  }

  /** The refused peers with the reason. Any thread may call it. */
  Map<ReplicaId, String> refusals() {
    return published;
  }
}
