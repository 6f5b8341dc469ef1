package synod.replica;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.EpochGate;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.paxos.proposer.BusyReplicas;
import synod.replica.figures.Gauges;
import synod.replica.hosting.RoleContext;
import synod.replica.hosting.Roles;
import synod.replica.hosting.TraceRecorder;
import synod.replica.peers.LongSlots;
import synod.replica.peers.PeerChecks;
import synod.replica.peers.TokenPaths;
import synod.replica.platform.Links;
import synod.replica.remote.TokenRoute;
import synod.store.KvStateMachine;
import synod.transport.EventLoop;
import synod.transport.TcpNetwork;

/**
 * Routes the messages of one replica, and refuses those that it must not hear.
 *
 * <pre>
 *   to a role of this replica             its mailbox
 *   election messages to another replica  {@link Links#sendToElector}
 *   all others                            {@link Links#send}
 * </pre>
 *
 * <p>An operator can cut the links to a peer. Messages to and from it are then lost, as in a
 * network partition, until the link is healed or the process ends.
 */
final class MessageRouter implements Network, TcpNetwork.Listener, RoleContext.Filter {
  private static final Logger LOG = LoggerFactory.getLogger(MessageRouter.class);

  private final ReplicaId self;
  private final EventLoop loop;
  private final EpochGate gate;
  private final PeerChecks checks;
  private final KvStateMachine machine;
  private final TraceRecorder trace;
  private final TokenPaths tokenPaths = new TokenPaths();
  private final Map<ReplicaId, Long> pongAt = new ConcurrentHashMap<>();
  private final LongSlots longSlots;
  private final PeerFlow flow;
  private final Gauges gauges;
  private volatile List<ReplicaId> cutPeers = List.of();
  private volatile Links links = Links.NONE;
  private volatile Roles roles = Roles.NONE;
  private volatile Runnable wakeTicker = () -> {};
  private volatile BiConsumer<ReplicaId, Message.Backlog> backlogs = (peer, backlog) -> {};

  MessageRouter(ReplicaParts parts, TraceRecorder trace) {
    this.self = parts.self();
    this.loop = parts.loop();
    this.gate = parts.membership().gate();
    this.checks = parts.checks();
    this.machine = parts.storage().machine();
    this.trace = trace;
    this.gauges = parts.gauges();
    this.longSlots = new LongSlots(loop::nowMs);
    this.flow = new PeerFlow(parts, longSlots, this::sendUnlessCut, this::deliver);
  }

  /**
   * Connects the router to the links and the roles. Until then it drops all messages.
   *
   * @param wake runs before any message that an idle cluster does not exchange
   */
  void connect(Links peers, Roles own, Runnable wake) {
    links = peers;
    flow.connect(peers);
    roles = own;
    wakeTicker = wake;
    checks.connectRoles(own::rebuild);
  }

  /** Replaces the receiver of the peers' backlogs. It runs on the event loop. */
  void followBacklogs(BiConsumer<ReplicaId, Message.Backlog> listener) {
    backlogs = listener;
  }

  void rebuildRoles() {
    roles.rebuild();
  }

  PeerFlow flow() {
    return flow;
  }

  BusyReplicas busyReplicas() {
    return longSlots;
  }

  /**
   * Whether a pong of this peer has arrived lately. The elector ignores a pong that has waited long
   * in a queue, but such a pong shows that there is no partition.
   */
  boolean hasAnsweredWithin(ReplicaId peer, Duration time) {
    Long at = pongAt.get(peer);
    return at != null && loop.nowMs() - at < time.toMillis();
  }

  /** Tells the peers at once that this replica applies a long slot. */
  void announceLongSlot(List<ReplicaId> members) {
    longSlots.begin();
    members.stream()
        .filter(member -> !member.equals(self))
        .forEach(peer -> send(new Envelope<>(self, peer, LongSlots.NOTICE)));
    links.flush(members);
  }

  TraceRecorder trace() {
    return trace;
  }

  // ---------------------------------------------------------------- sending

  @Override
  public void send(Envelope<?> envelope) {
    ReplicaId to = envelope.to();
    Message message = envelope.message();
    if (!checks.maySend(envelope)) {
      trace.lost(envelope);
    } else if (to.equals(self)) {
      sendLocally(message, trace.sentLocally(envelope));
    } else if (isCut(to)) {
      trace.lost(envelope);
    } else if (Message.isOfRing(message)) {
      wakeTicker.run();
      trace.sentByAkka(envelope);
      sendToElector(envelope);
    } else {
      sendToPeer(envelope);
    }
  }

  private void sendLocally(Message message, RoleInput<?> input) {
    if (message instanceof Message.Timed timed) {
      loop.after(Duration.ofMillis(timed.afterMs()), () -> roles.deliver(message, input));
    } else {
      roles.deliver(message, input);
    }
  }

  private void sendUnlessCut(Envelope<?> envelope) {
    if (!isCut(envelope.to()) && checks.maySend(envelope)) {
      sendToPeer(envelope);
    }
  }

  private void sendToPeer(Envelope<?> envelope) {
    links.send(checks.withChecksum(envelope).of(checks.clusterId(), gate.mark()));
  }

  private void sendToElector(Envelope<?> envelope) {
    links.sendToElector(Roles.as(envelope.of(checks.clusterId(), gate.mark())));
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

  // ---------------------------------------------------------------- receiving over the links

  @Override
  public void received(Envelope<?> envelope, long connection, long position) {
    if (isCut(envelope.from())) {
      return;
    }
    Envelope<?> heard = checks.hear(envelope, this).orElse(null);
    if (heard != null && isInEpoch(heard)) {
      arrived(heard, connection, position);
    }
  }

  @Override
  public void receivedPiece(ReplicaId peer, boolean isLast) {
    if (!isCut(peer)) {
      flow.receivedPiece(peer, isLast);
    }
  }

  private void arrived(Envelope<?> envelope, long connection, long position) {
    if (!admits(envelope)) {
      LOG.warn("dropped {}: not for this replica", envelope);
      return;
    }
    Message message = envelope.message();
    if (!isIdleTraffic(message)) {
      wakeTicker.run();
    }
    RoleInput<?> input = trace.arrived(envelope, connection, position);
    if (message instanceof Message.Pong) {
      pongAt.put(envelope.from(), loop.nowMs());
    }
    flow.received(envelope);
    boolean isNotice = longSlots.heard(envelope.from(), message);
    if (isNotice || (message instanceof Message.Pong pong && endsProbe(envelope.from(), pong))) {
      return;
    }
    if (message instanceof Message.Pong pong) {
      gauges.ponged(envelope.from(), pong);
    } else if (message instanceof Message.Backlog backlog) {
      backlogs.accept(envelope.from(), backlog);
      return;
    }
    roles.deliver(message, input);
  }

  /**
   * Returns whether the pong answers a probe of {@link TokenPaths}, and if so records the answer.
   * Any other pong shows that the peer's link works, so this method sends the peer a probe if one
   * is due.
   */
  private boolean endsProbe(ReplicaId peer, Message.Pong pong) {
    long now = loop.nowMs();
    if (pong.at() == TokenRoute.PROBE.at()) {
      tokenPaths.answered(peer, now);
      return true;
    }
    if (gate.epoch().member(peer).isPresent() && tokenPaths.takeProbe(peer, now)) {
      if (tokenPaths.needsNewConnection(peer)) {
        links.reconnectElectors();
      }
      sendToElector(new Envelope<>(self, peer, TokenRoute.PROBE));
    }
    return false;
  }

  /**
   * Returns whether the peer answers over its TCP link but not over Akka remoting, so that the
   * ring's token would not reach it.
   */
  boolean blocksToken(ReplicaId peer) {
    return tokenPaths.isBlocked(peer);
  }

  /**
   * Returns whether the message passes the {@link EpochGate}. If the epochs differ, it triggers
   * catch-up at the replica that is behind.
   */
  private boolean isInEpoch(Envelope<?> envelope) {
    EpochGate.Verdict verdict = gate.judge(envelope);
    if (verdict != EpochGate.Verdict.PASSES) {
      gate.help(envelope, verdict, machine.applied()).ifPresent(this::send);
    }
    return verdict == EpochGate.Verdict.PASSES;
  }

  /** Gives a message to a role of this replica, without the checks of {@link #send}. */
  void deliver(Envelope<?> envelope) {
    roles.deliver(envelope.message(), trace.sentLocally(envelope));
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
  public boolean isBusy(ReplicaId peer) {
    return longSlots.isBusy(peer);
  }

  @Override
  public void stopped(ReplicaId peer) {
    longSlots.forget(peer);
    pongAt.remove(peer);
    if (!isCut(peer)) {
      wakeTicker.run();
      deliver(new Envelope<>(self, self, new Message.Gone(peer)));
    }
  }

  // ---------------------------------------------------------------- admission

  /**
   * Repeats the checks of {@link #received}, which election messages bypass because Akka delivers
   * them.
   */
  @Override
  public boolean ignores(Envelope<?> envelope) {
    ReplicaId from = envelope.from();
    return isCut(from)
        || (!from.equals(self)
            && (!checks.admits(envelope) || gate.judge(envelope) != EpochGate.Verdict.PASSES));
  }

  /** The serializer lets no other envelope in, so the others come from a link or from here. */
  @Override
  public boolean isForged(Envelope<?> envelope, Bytes seal) {
    return TokenRoute.carries(envelope) && !links.isGenuine(envelope, seal);
  }

  @Override
  public boolean admits(Envelope<?> envelope) {
    return envelope.to().equals(self)
        && (!(envelope.message() instanceof Message.Local) || envelope.from().equals(self));
  }

  /** The replicas that this one refuses, with the reason. */
  Map<ReplicaId, String> refusedPeers() {
    Map<ReplicaId, String> refused = new TreeMap<>(checks.refusals());
    refused.putAll(links.refusals());
    return refused;
  }

  /** See {@link Links#reset}. */
  void resetLink(ReplicaId peer) {
    links.reset(peer);
  }

  /** See {@link Links#hasEnded}. */
  boolean hasEnded(ReplicaId peer) {
    return links.hasEnded(peer);
  }

  /** See {@link Links#wouldRefuseWithPassword}. */
  boolean wouldRefuseWithPassword(ReplicaId peer) {
    return links.wouldRefuseWithPassword(peer);
  }

  /** Replicas that are not members and ask this one for the log. */
  Map<ReplicaId, Epoch.Address> newcomers() {
    return links.guests();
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

  /** Returns the peers whose links an operator has cut, sorted by id. */
  List<ReplicaId> cutPeers() {
    return cutPeers;
  }

  /**
   * Returns whether an operator has cut this link. It runs for each message, so the empty case is
   * fast.
   */
  private boolean isCut(ReplicaId peer) {
    List<ReplicaId> cut = cutPeers;
    return !cut.isEmpty() && cut.contains(peer);
  }
}
