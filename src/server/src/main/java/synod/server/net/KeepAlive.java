package synod.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * Detects half-open connections, whose client machine has died or is unreachable. Only the event
 * loop uses it.
 *
 * <p>As in Redis, the kernel probes a connection that has been idle for the configured time, and
 * closes it after twice that time. It sends no probes while bytes are unacknowledged, so {@code
 * TCP_USER_TIMEOUT} sets the same bound for these (tcp(7)).
 *
 * <p>A job that is sent to a vanished worker is held up. So a connection that has used a blocking
 * command is probed each second, and counts as silent long before it is closed. The sockets of Java
 * do not show unanswered probes, so there the kernel closes such a connection after a few. For
 * unacknowledged bytes, they have only the system's timeout.
 */
final class KeepAlive {
  private static final int PROBES = 3;
  private static final int WORKER_PROBE_SECONDS = 1;

  /** With fewer probes, a lossy network would close the connections of healthy workers. */
  private static final int WORKER_PROBES = 4;

  /** The kernel counts unanswered probes in one byte. */
  private static final int MAX_PROBES = 127;

  /** Two probes of a worker, and time for the answer to the second. */
  private static final long SILENT_MS = 2500;

  private final Channel channel;
  private final int idleSeconds;
  private boolean isWorker;

  /** Sets the options of a new connection. A time of zero leaves them to the system. */
  KeepAlive(Channel channel, Duration idle) {
    this.channel = channel;
    this.idleSeconds = (int) idle.plusMillis(999).toSeconds();
    channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
    if (idleSeconds > 0) {
      configure(channel, idleSeconds, Math.max(1, idleSeconds / PROBES));
    }
  }

  private static void configure(Channel channel, int idle, int interval) {
    if (channel instanceof EpollSocketChannel socket) {
      socket
          .config()
          .setTcpKeepIdle(idle)
          .setTcpKeepIntvl(interval)
          .setTcpKeepCnt(PROBES)
          .setTcpUserTimeout((int) TimeUnit.SECONDS.toMillis(2L * idle));
    } else {
      configureJavaSocket(channel.config(), idle, interval, PROBES);
    }
  }

  /** An option that the system lacks is ignored. */
  private static void configureJavaSocket(
      ChannelConfig config, int idle, int interval, int probes) {
    config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), idle);
    config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), interval);
    config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), probes);
  }

  /**
   * Probes more often from now on. With epoll the connection is not closed any sooner, because
   * {@code TCP_USER_TIMEOUT} overrides the number of probes.
   */
  void probeAsWorker() {
    if (isWorker || idleSeconds == 0) {
      return;
    }
    isWorker = true;
    try {
      if (channel instanceof EpollSocketChannel socket) {
        socket
            .config()
            .setTcpKeepIdle(WORKER_PROBE_SECONDS)
            .setTcpKeepIntvl(Math.max(WORKER_PROBE_SECONDS, 2 * idleSeconds / MAX_PROBES));
      } else {
        configureJavaSocket(
            channel.config(), WORKER_PROBE_SECONDS, WORKER_PROBE_SECONDS, WORKER_PROBES);
      }
    } catch (ChannelException closed) {
      isWorker = false;
    }
  }

  /** Whether the kernel has sent data recently. A slow client may need seconds for one buffer. */
  boolean hasSentWithin(long nanos) {
    long ms = TimeUnit.NANOSECONDS.toMillis(nanos);
    return TcpState.of(channel).filter(tcp -> tcp.sinceSentMs() < ms).isPresent();
  }

  /**
   * Whether the machine of a worker has stopped answering.
   *
   * @param quietNanos the time since the last read, so that a busy worker costs no system call
   */
  boolean isSilent(long quietNanos) {
    if (!isWorker || TimeUnit.NANOSECONDS.toMillis(quietNanos) < SILENT_MS) {
      return false;
    }
    return TcpState.of(channel)
        .filter(tcp -> tcp.owesAnswer() && tcp.sinceHeardMs() >= SILENT_MS)
        .isPresent();
  }
}
