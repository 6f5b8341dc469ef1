package synod.transport;

import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Counts the TCP packets of one connection to a peer.
 *
 * @param sent without retransmissions
 * @param retransmitted without those that the peer has received twice
 */
public record Packets(long sent, long retransmitted) {
  public static final Packets NONE = new Packets(0, 0);

  // From linux/tcp.h: the option, and the offsets of two fields of struct tcp_info.
  private static final int SOL_TCP = 6;
  private static final int TCP_INFO = 11;
  private static final int TOTAL_RETRANS = 100;
  private static final int DSACK_DUPS = 216;

  /**
   * Returns how many packets the network has lost. A busy peer acknowledges late, so the kernel
   * also repeats packets that have arrived (RFC 8985, 7). The peer reports these as duplicates (RFC
   * 2883). Netty's own view of {@code TCP_INFO} lacks their count. An old kernel leaves it at 0.
   */
  static long lostBy(EpollSocketChannel socket) {
    var option =
        new RawUnixChannelOption("TCP_INFO", SOL_TCP, TCP_INFO, DSACK_DUPS + Integer.BYTES);
    ByteBuffer info = socket.config().getOption(option).clear().order(ByteOrder.nativeOrder());
    long repeated = Integer.toUnsignedLong(info.getInt(TOTAL_RETRANS));
    return Math.max(0, repeated - Integer.toUnsignedLong(info.getInt(DSACK_DUPS)));
  }
}
