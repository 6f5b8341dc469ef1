package synod.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.ThreadFactory;

/**
 * Creates event loops with Netty 4.1 or 4.2. The server ships with 4.2, but an application that
 * embeds a replica chooses the version, and Spring Boot 3 pins 4.1. Apart from this class and
 * {@link EpollHandler}, a replica uses only the API that both versions have.
 */
final class EventLoopGroups {
  private EventLoopGroups() {}

  /** A group of one thread, for the channels of {@link Sockets}. */
  static EventLoopGroup create(Sockets sockets, ThreadFactory threads) {
    return hasIoHandlers() ? Netty42.create(sockets, threads) : createWithNetty41(sockets, threads);
  }

  private static boolean hasIoHandlers() {
    try {
      Class.forName("io.netty.channel.IoHandler", false, EventLoopGroup.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException netty41) {
      return false;
    }
  }

  /** Netty 4.2 still has these classes, but they cannot take an {@link EpollHandler}. */
  @SuppressWarnings("deprecation")
  private static EventLoopGroup createWithNetty41(Sockets sockets, ThreadFactory threads) {
    if (sockets.isNative()) {
      return new EpollEventLoopGroup(1, threads);
    }
    return new NioEventLoopGroup(1, threads);
  }

  /** A class of its own, because the JVM cannot verify it against Netty 4.1. */
  private static final class Netty42 {
    static EventLoopGroup create(Sockets sockets, ThreadFactory threads) {
      return new MultiThreadIoEventLoopGroup(
          1,
          threads,
          sockets.isNative()
              ? loop -> new EpollHandler(EpollIoHandler.newFactory().newHandler(loop))
              : NioIoHandler.newFactory());
    }
  }
}
