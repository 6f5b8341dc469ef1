package synod.transport;

import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.system.OperatingSystem;

/**
 * The socket implementation of an event loop: epoll where Netty's native library is available, else
 * the sockets of Java, which take more CPU.
 */
public final class Sockets {
  private static final Logger LOG = LoggerFactory.getLogger(Sockets.class);

  /** The passes of a busy event loop are long, and after a failover many clients come at once. */
  private static final int ACCEPTS_PER_PASS = 128;

  private final Optional<String> fallback;

  private Sockets(Optional<String> fallback) {
    this.fallback = fallback;
  }

  /**
   * Epoll if its library loads. Netty looks for it in {@code java.library.path}, where the launcher
   * has it. Otherwise Netty unpacks it into the temporary directory.
   */
  public static Sockets best() {
    if (!OperatingSystem.hasEpoll()) {
      LOG.info("uses Java's sockets, since only Linux has epoll");
      return ofJava("only Linux has epoll");
    }
    if (Epoll.isAvailable()) {
      return new Sockets(Optional.empty());
    }
    String reason = describe(Epoll.unavailabilityCause());
    LOG.warn(
        "uses Java's sockets, which take more CPU, since epoll is not available: {}."
            + " The JVM option -Dio.netty.native.workdir=DIR names a directory for its library",
        reason);
    return ofJava(reason);
  }

  /** The root cause, in one line. */
  private static String describe(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null
        ? describe(cause)
        : Objects.requireNonNullElse(failure.getMessage(), failure.toString())
            .replaceAll("\\s+", " ");
  }

  /** The sockets of Java, also where epoll is available. */
  public static Sockets ofJava(String reason) {
    return new Sockets(Optional.of(reason));
  }

  /** The name of the implementation in INFO. */
  public String name() {
    return isNative() ? "epoll" : "nio";
  }

  /** The reason for the sockets of Java; empty with epoll. */
  public Optional<String> fallback() {
    return fallback;
  }

  boolean isNative() {
    return fallback.isEmpty();
  }

  Class<? extends SocketChannel> clientChannel() {
    return isNative() ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  public Class<? extends ServerSocketChannel> serverChannel() {
    return isNative() ? EpollServerSocketChannel.class : JavaSocket.Listener.class;
  }

  /**
   * Has a listening socket accept many connections in a pass of the event loop. By itself, the
   * epoll socket of Netty 4.2 accepts one: it takes the number of the new file for the size of a
   * read, which then seems to have emptied the socket.
   */
  public static RecvByteBufAllocator acceptingMany() {
    ServerChannelRecvByteBufAllocator accepts = new ServerChannelRecvByteBufAllocator();
    accepts.maxMessagesPerRead(ACCEPTS_PER_PASS);
    return accepts.respectMaybeMoreData(false);
  }

  /**
   * Keeps the kernel from queueing megabytes that a client has not asked to receive yet: a reply
   * would have to wait after them.
   */
  public static void limitUnsentBytes(Channel channel, int most) {
    if (channel instanceof EpollSocketChannel socket) {
      socket.config().setTcpNotSentLowAt(most);
    }
  }

  /** Closes a listening socket, and waits until its port is free. Not for its own event loop. */
  public static void closeListener(Channel listener) {
    listener.close().awaitUninterruptibly();
    if (listener instanceof JavaSocket.Listener socket) {
      boolean isHeld = true;
      while (isHeld) {
        isHeld =
            Boolean.TRUE.equals(
                socket
                    .eventLoop()
                    .schedule(socket::holdsPort, 1, TimeUnit.MILLISECONDS)
                    .awaitUninterruptibly()
                    .getNow());
      }
    }
  }

  /** Explains why a port cannot be opened, and names the setting to correct. */
  public static String bindError(InetSocketAddress at, Throwable cause) {
    InetAddress address = at.getAddress();
    if (address == null) {
      return "the host '" + at.getHostString() + "' does not resolve to an address";
    }
    if (!isLocal(address)) {
      return address.getHostAddress()
          + " is no address of this machine: if it is translated to one, set listen.host";
    }
    String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return message.replaceFirst("^.* failed with error\\(-?\\d+\\): ", "");
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      // Unknown: the message of the operating system has to do.
      return true;
    }
  }
}
