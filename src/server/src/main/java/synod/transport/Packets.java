package synod.transport;

/**
 * Counts the TCP packets of one connection to a peer.
 *
 * @param sent without retransmissions
 */
public record Packets(long sent, long retransmitted) {
  public static final Packets NONE = new Packets(0, 0);
}
