package synod.replica.figures;

import java.util.Optional;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Link;
import synod.replica.platform.Links;
import synod.transport.Packets;

/** Measures the link to one peer, across its connections. */
final class LinkGauge {
  private final ReplicaId peer;
  private final Samples roundTrips = new Samples();
  private final Samples rates = new Samples();
  private final Samples queues = new Samples();
  private final Samples fullPercents = new Samples();
  private final Samples sent = new Samples();
  private final Samples retransmitted = new Samples();
  private final Samples losses = new Samples();

  /** The link of the last second, and its counters at the end of that second. */
  private Optional<Link> link = Optional.empty();

  private long delivered;
  private Packets packets = Packets.NONE;

  // Of the present second.
  private int ticks;
  private int fullTicks;

  LinkGauge(ReplicaId peer) {
    this.peer = peer;
  }

  void ponged(long roundTripMs) {
    roundTrips.add(roundTripMs);
  }

  void tick() {
    ticks++;
    fullTicks += link.isPresent() && link.get().queuedBytes() > 0 ? 1 : 0;
  }

  Figures.Peer endSecond(Links links, long elapsedMs) {
    Optional<Link> present = links.linkTo(peer);
    if (!present.equals(link)) {
      link = present;
      delivered = 0;
      packets = Packets.NONE;
    }
    long before = delivered;
    delivered = link.map(Link::deliveredBytes).orElse(0L);
    rates.add(1_000 * (delivered - before) / elapsedMs);
    queues.add(link.map(Link::queuedBytes).orElse(0L));
    fullPercents.add(100L * fullTicks / Math.max(1, ticks));
    ticks = 0;
    fullTicks = 0;
    return new Figures.Peer(
        peer,
        roundTrips.median(),
        rates.sum() / rates.count(),
        queues.median(),
        fullPercents.median() >= 50,
        loss(links.packetsTo(peer)));
  }

  /** The counters of a connection that has just closed are 0. */
  private Figures.Loss loss(Packets total) {
    long first = Math.max(0, total.sent() - packets.sent());
    long again = Math.max(0, total.retransmitted() - packets.retransmitted());
    packets = total;
    sent.add(first + again);
    retransmitted.add(again);
    losses.add(perMille(again, first + again));
    return new Figures.Loss(
        perMille(retransmitted.sum(), sent.sum()), losses.median() >= Figures.Loss.HIGH_PER_MILLE);
  }

  private static int perMille(long part, long all) {
    return part == 0 ? 0 : (int) ((1_000 * part + all - 1) / all);
  }
}
