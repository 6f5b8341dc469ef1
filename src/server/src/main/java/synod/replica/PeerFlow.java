package synod.replica;

import java.util.Map;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Link;
import synod.paxos.flow.LinkView;
import synod.replica.peers.LongSlots;
import synod.replica.platform.Links;
import synod.transport.Clock;
import synod.transport.TcpNetwork;

/**
 * Connects the flow control of the roles to the links and the disk of a replica. It runs on the
 * event loop.
 */
final class PeerFlow implements LinkView {
  /** A large message or a long write counts as moving for this long after its last part. */
  private static final long MOVING_MS = 1_000;

  private final ReplicaId self;
  private final Clock clock;
  private final JournalView journal;
  private final LongSlots busy;
  private final Network peers;
  private final Network roles;
  private final Map<ReplicaId, Long> lastPiece = new TreeMap<>();
  private Links links = Links.NONE;
  private long partialSyncs;

  /** The highest ballot of a request for the acceptor, and when one came that is not reported. */
  private Ballot asking = Ballot.NONE;

  private long askedAt = Long.MIN_VALUE;

  /** {@code peers} sends a message to a peer, and {@code roles} gives one to a local role. */
  PeerFlow(ReplicaParts parts, LongSlots busy, Network peers, Network roles) {
    this.self = parts.self();
    this.clock = parts.loop();
    this.journal = parts.storage().journal();
    this.busy = busy;
    this.peers = peers;
    this.roles = roles;
  }

  void connect(Links connected) {
    links = connected;
  }

  @Override
  public boolean isFull(ReplicaId peer, long allowance) {
    Link link = links.linkTo(peer).orElse(null);
    return link != null && link.isFull(allowance);
  }

  @Override
  public boolean isSending(ReplicaId peer) {
    Link link = links.linkTo(peer).orElse(null);
    return link != null && link.isSending(clock.nowMs());
  }

  @Override
  public boolean isStalled(ReplicaId peer) {
    Link link = links.linkTo(peer).orElse(null);
    return link != null && link.isStalled(clock.nowMs()) && links.isUnanswered(peer);
  }

  @Override
  public boolean isReceiving(ReplicaId peer) {
    Long at = lastPiece.get(peer);
    return at != null && clock.nowMs() - at < MOVING_MS;
  }

  /** See {@link TcpNetwork.Listener#receivedPiece}. */
  void receivedPiece(ReplicaId peer, boolean isLast) {
    if (isLast) {
      lastPiece.remove(peer);
    } else {
      lastPiece.put(peer, clock.nowMs());
    }
  }

  /**
   * Marks the links, and reports a long write that has moved on. The acceptor cannot do that: it
   * waits for the disk, and hears no leader meanwhile.
   */
  void tick() {
    links.mark();
    long before = partialSyncs;
    partialSyncs = journal.partialSyncs();
    if (partialSyncs != before) {
      busy.writes(MOVING_MS);
      reportWriting();
    }
  }

  /** The requests that wait behind the write may be the first of a new ballot. */
  private void reportWriting() {
    Ballot ballot = journal.promised();
    if (clock.nowMs() < askedAt + MOVING_MS && !asking.isBelow(ballot)) {
      ballot = asking;
      roles.send(new Envelope<>(self, self, new Message.Heard(ballot, Ballot.NONE)));
    }
    askedAt = Long.MIN_VALUE;
    if (!ballot.equals(Ballot.NONE) && !ballot.replica().equals(self)) {
      peers.send(new Envelope<>(self, ballot.replica(), new Message.Writing(ballot)));
    }
  }

  void received(Envelope<?> envelope) {
    Message message = envelope.message();
    if (message instanceof Message.Prepare prepare) {
      asks(prepare.ballot());
    } else if (message instanceof Message.AskVotes ask) {
      asks(ask.ballot());
    }
  }

  private void asks(Ballot ballot) {
    if (!ballot.isBelow(asking)) {
      asking = ballot;
      askedAt = clock.nowMs();
    }
  }
}
