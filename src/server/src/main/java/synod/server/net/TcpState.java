package synod.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import java.util.Optional;
import synod.transport.JavaSocket;

/**
 * What the kernel knows of a connection: see {@code TCP_INFO} in tcp(7). A {@link JavaSocket}
 * reports only the phase, and counts as open while unread input hides the peer's FIN.
 *
 * @param hasUnacknowledged whether sent bytes wait for their acknowledgement
 * @param owesAnswer whether the peer has left a probe or a retransmission unanswered
 * @param sinceSentMs since data was last sent
 * @param sinceHeardMs since the peer last sent anything
 */
public record TcpState(
    Phase phase,
    boolean hasUnacknowledged,
    boolean owesAnswer,
    long sinceSentMs,
    long sinceHeardMs) {
  /** States of a connection in Linux's tcp_states.h. */
  private static final int ESTABLISHED = 1;

  private static final int CLOSE_WAIT = 8;

  public static final TcpState CLOSED =
      new TcpState(Phase.OVER, false, true, Long.MAX_VALUE, Long.MAX_VALUE);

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
      try {
        return Optional.of(of(socket.tcpInfo()));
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
    return new TcpState(phase, false, false, Long.MAX_VALUE, 0);
  }

  private static TcpState of(EpollTcpInfo tcp) {
    Phase phase =
        switch (tcp.state()) {
          case ESTABLISHED -> Phase.OPEN;
          case CLOSE_WAIT -> Phase.PEER_HAS_CLOSED;
          default -> Phase.OVER;
        };
    return new TcpState(
        phase,
        tcp.unacked() > 0,
        tcp.probes() > 0 || tcp.retransmits() > 0,
        tcp.lastDataSent(),
        Math.min(tcp.lastAckRecv(), tcp.lastDataRecv()));
  }

  /** Whether {@link #of(Channel)} has a result. This costs no system call. */
  static boolean isKnown(Channel channel) {
    return channel instanceof EpollSocketChannel
        || channel instanceof JavaSocket
        || channel instanceof Source;
  }
}
