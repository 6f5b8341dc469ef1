package synod.replica;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Rules;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.EpochGate;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.paxos.proposer.BusyReplicas;
import synod.replica.actors.Roles;
import synod.replica.actors.TraceRecorder;
import synod.replica.remote.AkkaCluster;
import synod.transport.Clock;
import synod.transport.TcpNetwork;

/**
 * Routes the messages of one replica, and refuses those that it must not hear.
 *
 * <pre>
 *   to a role of this replica             its actor
 *   election messages to another replica  Akka remoting
 *   all others                            {@link TcpNetwork}
 * </pre>
 *
 * <p>An operator can cut the links to a peer. Messages to and from it are then lost, as in a
 * network partition, until the link is healed or the process ends.
 */
public final class MessageRouter implements Network, TcpNetwork.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(MessageRouter.class);

  private final ReplicaId self;
  private final Clock clock;
  private final EpochGate gate;
  private final PeerChecks checks;
  private final TraceRecorder trace;
  private final TokenPaths tokenPaths = new TokenPaths();
  private final LongSlots longSlots;
  private final LargeMessages largeMessages = new LargeMessages();
  private volatile List<ReplicaId> cutPeers = List.of();
  private volatile Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> electors = Map.of();
  private volatile Consumer<RoleInput<?>> roles = input -> {};
  private volatile @Nullable TcpNetwork peers;
  private volatile Runnable wakeTicker = () -> {};
  private volatile BiConsumer<Duration, Runnable> timer = (delay, task) -> {};
  private volatile LongSupplier applied = () -> 0;

  MessageRouter(
      ReplicaId self, EpochGate gate, PeerChecks checks, TraceRecorder trace, Clock clock) {
    this.clock = clock;
    this.longSlots = new LongSlots(clock::nowMs);
    this.self = self;
    this.gate = gate;
    this.checks = checks;
    this.trace = trace;
  }

  BusyReplicas busyReplicas() {
    return longSlots;
  }

  /** Tells the peers at once that this replica applies a long slot. */
  void announceLongSlot(List<ReplicaId> members) {
    longSlots.begin();
    members.stream()
        .filter(member -> !member.equals(self))
        .forEach(peer -> send(new Envelope<>(self, peer, LongSlots.NOTICE)));
    TcpNetwork network = peers;
    if (network != null) {
      network.flush(members);
    }
  }

  TraceRecorder trace() {
    return trace;
  }

  // ---------------------------------------------------------------- wiring

  /** Sets the electors of the other replicas. Election messages are lost until then. */
  void connectElectors(Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> others) {
    electors = Map.copyOf(others);
  }

  /** Sets the actors of this replica. Messages to them are lost until then. */
  void connectRoles(Roles own) {
    roles = own::deliver;
    checks.connectRoles(own::rebuild);
  }

  /** Sets the connections to the other replicas. Messages to them are lost until then. */
  void connectPeers(TcpNetwork network) {
    peers = network;
  }

  /** {@code slot}: the last one that is applied here. */
  void connectState(LongSupplier slot) {
    applied = slot;
  }

  /** {@code wake} runs before any message that an idle cluster does not exchange. */
  void connectTicker(Runnable wake) {
    wakeTicker = wake;
  }

  /** Sets the timer that delivers {@link Message.Timed} messages. They are lost until then. */
  void connectTimer(BiConsumer<Duration, Runnable> after) {
    timer = after;
  }

  // ---------------------------------------------------------------- sending

  @Override
  public void send(Envelope<?> envelope) {
    if (!checks.maySend(envelope)) {
      trace.lost(envelope);
    } else if (envelope.to().equals(self)) {
      sendLocally(envelope);
    } else if (isCut(envelope.to())) {
      trace.lost(envelope);
    } else if (AkkaCluster.carries(envelope.message())) {
      wakeTicker.run();
      trace.sentByAkka(envelope);
      sendByAkka(envelope);
    } else if (isWorthSending(envelope)) {
      sendByTcp(envelope);
    } else {
      trace.lost(envelope);
    }
  }

  private void sendLocally(Envelope<?> envelope) {
    RoleInput<?> input = trace.sentLocally(envelope);
    if (envelope.message() instanceof Message.Timed timed) {
      timer.accept(Duration.ofMillis(timed.afterMs()), () -> roles.accept(input));
    } else {
      roles.accept(input);
    }
  }

  private boolean isWorthSending(Envelope<?> envelope) {
    Optional<Long> patience = LargeMessages.patienceMs(envelope.message());
    if (patience.isEmpty()) {
      return true;
    }
    var verdict = largeMessages.judge(envelope.to(), envelope.message(), clock.nowMs());
    if (verdict == LargeMessages.Verdict.FIRST
        && envelope.message() instanceof Message.Accept accept) {
      longSlots.transfers(patience.get());
      if (Rules.of(accept.batch().level()).takesLargeCommands()) {
        sendByTcp(new Envelope<>(self, envelope.to(), LongSlots.NOTICE));
      }
    }
    return verdict != LargeMessages.Verdict.TOO_EARLY;
  }

  private void sendByTcp(Envelope<?> envelope) {
    TcpNetwork network = peers;
    if (network != null) {
      network.send(checks.withChecksum(envelope).of(checks.clusterId(), gate.mark()));
    }
  }

  private void sendByAkka(Envelope<?> envelope) {
    ActorRef<RoleInput<Message.ToElector>> elector = electors.get(envelope.to());
    if (elector != null) {
      elector.tell(Roles.as(envelope.of(checks.clusterId(), gate.mark())));
    }
  }

  /** Whether an idle cluster exchanges such messages: heartbeats, pings, and their answers. */
  private static boolean isIdleTraffic(Message message) {
    return message instanceof Message.Confirm
        || message instanceof Message.Confirmed
        || message instanceof Message.Ping
        || message instanceof Message.Pong
        || message instanceof Message.Accepted
        || message instanceof Message.Chosen
        || message instanceof Message.Fetch
        || (message instanceof Message.Accept accept && accept.batch().noOp())
        || (message instanceof Message.Learned learned && learned.batches().isEmpty());
  }

  // ---------------------------------------------------------------- receiving by TCP

  @Override
  public void received(Envelope<?> envelope, long connection, long position) {
    if (isCut(envelope.from())) {
      return;
    }
    Optional<Envelope<?>> heard = checks.hear(envelope);
    checks.answer(envelope).ifPresent(this::send);
    if (heard.isPresent() && isInEpoch(heard.get())) {
      arrived(heard.get(), connection, position);
    }
  }

  private void arrived(Envelope<?> envelope, long connection, long position) {
    if (admits(envelope)) {
      if (!isIdleTraffic(envelope.message())) {
        wakeTicker.run();
      }
      RoleInput<?> arrived = trace.arrived(envelope, connection, position);
      if (longSlots.heard(envelope.from(), envelope.message())) {
        return;
      }
      if (!(envelope.message() instanceof Message.Pong pong && endsProbe(envelope.from(), pong))) {
        roles.accept(arrived);
      }
    } else {
      LOG.warn("dropped {}: not for this replica", envelope);
    }
  }

  /** Whether the pong answers a probe of {@link TokenPaths}. Any other may cause the next probe. */
  private boolean endsProbe(ReplicaId peer, Message.Pong pong) {
    long now = clock.nowMs();
    if (pong.at() == TokenPaths.PROBE.at()) {
      tokenPaths.answered(peer, now);
      return true;
    }
    if (electors.containsKey(peer) && tokenPaths.takeProbe(peer, now)) {
      sendByAkka(new Envelope<>(self, peer, TokenPaths.PROBE));
    }
    return false;
  }

  /** Whether the peer answers over its link, and the ring's token would not reach it. */
  boolean blocksToken(ReplicaId peer) {
    return tokenPaths.isBlocked(peer);
  }

  /** Whether a role may hear the message. If not, the replica that is behind is helped. */
  private boolean isInEpoch(Envelope<?> envelope) {
    EpochGate.Verdict verdict = gate.judge(envelope);
    if (verdict != EpochGate.Verdict.PASSES) {
      gate.help(envelope, verdict, applied.getAsLong()).ifPresent(this::send);
    }
    return verdict == EpochGate.Verdict.PASSES;
  }

  /** Gives a role a message that arrived too early. */
  void deliver(Envelope<?> envelope) {
    roles.accept(trace.sentLocally(envelope));
  }

  @Override
  public void sent(Envelope<?> envelope, long connection, long position) {
    trace.sent(envelope, connection, position);
  }

  @Override
  public void lost(Envelope<?> envelope) {
    trace.lost(envelope);
  }

  @Override
  public void stopped(ReplicaId peer) {
    longSlots.forget(peer);
    if (!isCut(peer)) {
      wakeTicker.run();
      roles.accept(trace.sentLocally(new Envelope<>(self, self, new Message.Gone(peer))));
    }
  }

  // ---------------------------------------------------------------- admission

  /**
   * Whether to drop the envelope without a warning: its sender is cut off, in another epoch or of
   * another cluster. Election messages do not pass {@link #received}.
   */
  boolean ignores(Envelope<?> envelope) {
    return isCut(envelope.from())
        || (!envelope.from().equals(self)
            && (!checks.admits(envelope) || gate.judge(envelope) != EpochGate.Verdict.PASSES));
  }

  /**
   * Whether the envelope is for this replica, and carries a message that the sender may send.
   * Anyone who can connect can send anything.
   */
  boolean admits(Envelope<?> envelope) {
    boolean own = envelope.from().equals(self);
    return envelope.to().equals(self) && (own || !(envelope.message() instanceof Message.Local));
  }

  /** The replicas that this one refuses, with the reason. */
  Map<ReplicaId, String> refusedPeers() {
    Map<ReplicaId, String> refused = new TreeMap<>(checks.refusals());
    TcpNetwork network = peers;
    if (network != null) {
      refused.putAll(network.refusals());
    }
    return refused;
  }

  /** See {@link TcpNetwork#hasEnded}. */
  boolean hasEnded(ReplicaId peer) {
    TcpNetwork network = peers;
    return network != null && network.hasEnded(peer);
  }

  /** Replicas that are no members and ask this one for the log. */
  Map<ReplicaId, Epoch.Address> newcomers() {
    TcpNetwork network = peers;
    return network == null ? Map.of() : network.guests();
  }

  // ---------------------------------------------------------------- cut links

  synchronized void cut(ReplicaId peer) {
    TreeSet<ReplicaId> more = new TreeSet<>(cutPeers);
    more.add(peer);
    cutPeers = List.copyOf(more);
  }

  synchronized void heal(ReplicaId peer) {
    cutPeers = cutPeers.stream().filter(other -> !other.equals(peer)).toList();
  }

  synchronized void healAll() {
    cutPeers = List.of();
  }

  /** In the order of their ids. */
  List<ReplicaId> cutPeers() {
    return cutPeers;
  }

  /** Called for each message: usually a look at an empty list. */
  private boolean isCut(ReplicaId peer) {
    List<ReplicaId> cut = cutPeers;
    return !cut.isEmpty() && cut.contains(peer);
  }
}
