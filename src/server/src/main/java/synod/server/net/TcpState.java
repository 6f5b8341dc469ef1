package synod.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import synod.transport.JavaSocket;

/**
 * What the kernel knows of a connection: see {@code TCP_INFO} in tcp(7). A {@link JavaSocket}
 * reports only the phase, and counts as open while unread input hides the peer's FIN.
 *
 * @param hasUnacknowledged whether written bytes wait for their acknowledgement
 * @param owesAnswer whether the peer has left a probe or a retransmission unanswered
 * @param sinceSentMs since data was last sent
 * @param sinceHeardMs since the peer last sent anything
 * @param waitedMs from the peer's last data to its last segment, such as its FIN. It is 0 if data
 *     was sent to the peer meanwhile, since that segment may only acknowledge the data. The kernel
 *     keeps no time of a reset, and the {@code close_notify} of TLS is data
 * @param writtenBytes all that the kernel has taken, with the overhead of TLS; 0 if it does not
 *     tell
 * @param acknowledgedBytes the part of them that the peer has acknowledged. A reset keeps both
 */
public record TcpState(
    Phase phase,
    boolean hasUnacknowledged,
    boolean owesAnswer,
    long sinceSentMs,
    long sinceHeardMs,
    long waitedMs,
    long writtenBytes,
    long acknowledgedBytes) {
  /** States of a connection in Linux's tcp_states.h. */
  private static final int ESTABLISHED = 1;

  private static final int CLOSE_WAIT = 8;

  /** Netty's own {@code EpollTcpInfo} ends before the counts of bytes. */
  private static final RawUnixChannelOption TCP_INFO =
      new RawUnixChannelOption("TCP_INFO", 6, 11, 216);

  // Offsets in struct tcp_info of linux/tcp.h. Fields that an old kernel lacks stay 0.
  private static final int STATE = 0;
  private static final int RETRANSMITS = 2;
  private static final int PROBES = 3;
  private static final int UNACKED = 24;
  private static final int RETRANS = 36;
  private static final int LAST_DATA_SENT = 44;
  private static final int LAST_DATA_RECV = 52;
  private static final int LAST_ACK_RECV = 56;
  private static final int BYTES_ACKED = 120;
  private static final int NOTSENT_BYTES = 144;
  private static final int BYTES_SENT = 200;
  private static final int BYTES_RETRANS = 208;

  public static final TcpState CLOSED =
      new TcpState(Phase.OVER, false, true, Long.MAX_VALUE, Long.MAX_VALUE, 0, 0, 0);

  /** How far the connection has been closed. */
  public enum Phase {
    OPEN,
    /** The peer has closed its side, and may still read. */
    PEER_HAS_CLOSED,
    /** It was reset, or the server has closed its side. */
    OVER
  }

  /** A channel that reports its own state, such as a simulated one. */
  public interface Source {
    TcpState tcpState();
  }

  static Optional<TcpState> of(Channel channel) {
    if (channel instanceof EpollSocketChannel socket) {
      if (!socket.isOpen()) {
        return Optional.of(CLOSED); // its descriptor may belong to another connection by now
      }
      try {
        return Optional.of(of(socket.config().getOption(TCP_INFO).order(ByteOrder.nativeOrder())));
      } catch (ChannelException closed) {
        return Optional.of(CLOSED);
      }
    }
    if (channel instanceof JavaSocket socket) {
      return Optional.of(of(socket));
    }
    return channel instanceof Source source ? Optional.of(source.tcpState()) : Optional.empty();
  }

  private static TcpState of(JavaSocket socket) {
    Phase phase =
        switch (socket.isOutputShutdown() ? JavaSocket.Peer.RESET : socket.peer()) {
          case OPEN, UNKNOWN -> Phase.OPEN;
          case CLOSED -> Phase.PEER_HAS_CLOSED;
          case RESET -> Phase.OVER;
        };
    return new TcpState(phase, false, false, Long.MAX_VALUE, 0, 0, 0, 0);
  }

  private static TcpState of(ByteBuffer tcp) {
    Phase phase =
        switch (tcp.clear().get(STATE)) {
          case ESTABLISHED -> Phase.OPEN;
          case CLOSE_WAIT -> Phase.PEER_HAS_CLOSED;
          default -> Phase.OVER;
        };
    long unsent = unsigned(tcp, NOTSENT_BYTES);
    long sent = tcp.getLong(BYTES_SENT) - tcp.getLong(BYTES_RETRANS);
    long sinceSent = unsigned(tcp, LAST_DATA_SENT);
    long sinceData = unsigned(tcp, LAST_DATA_RECV);
    long sinceHeard = Math.min(unsigned(tcp, LAST_ACK_RECV), sinceData);
    return new TcpState(
        phase,
        tcp.getInt(UNACKED) != 0 || unsent > 0,
        tcp.get(PROBES) != 0 || tcp.get(RETRANSMITS) != 0 || tcp.getInt(RETRANS) != 0,
        sinceSent,
        sinceHeard,
        sent == 0 || sinceSent >= sinceData ? sinceData - sinceHeard : 0,
        sent == 0 ? 0 : sent + unsent,
        tcp.getLong(BYTES_ACKED));
  }

  private static long unsigned(ByteBuffer tcp, int offset) {
    return Integer.toUnsignedLong(tcp.getInt(offset));
  }

  /** Whether {@link #of(Channel)} has a result. This costs no system call. */
  static boolean isKnown(Channel channel) {
    return channel instanceof EpollSocketChannel
        || channel instanceof JavaSocket
        || channel instanceof Source;
  }
}
