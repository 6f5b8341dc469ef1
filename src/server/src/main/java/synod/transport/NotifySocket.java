package synod.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Unix datagram socket on which a service manager such as systemd hears of the state of a
 * service: sd_notify(3). Messages arrive in order. One that cannot be sent is lost.
 */
public final class NotifySocket {
  private static final Logger LOG = LoggerFactory.getLogger(NotifySocket.class);

  private final EventLoopThread loop;
  private final String address;
  private final Executor commands;

  /** {@code address} is the value of {@code NOTIFY_SOCKET}. */
  public NotifySocket(EventLoopThread loop, String address) {
    this.loop = loop;
    this.commands = loop.worker("systemd-notify");
    // An abstract address begins with a zero byte, which a variable cannot hold.
    this.address = address.startsWith("@") ? "\0" + address.substring(1) : address;
  }

  /** Sends assignments such as {@code READY=1}. */
  public void send(List<String> assignments) {
    if (!loop.sockets().isNative()) {
      commands.execute(() -> runCommand(assignments));
      return;
    }
    new Bootstrap()
        .group(loop.group())
        .channel(EpollDomainDatagramChannel.class)
        .handler(new ChannelInboundHandlerAdapter())
        .connect(new DomainSocketAddress(address))
        .addListener(
            (ChannelFutureListener)
                connected -> {
                  if (connected.isSuccess()) {
                    write(connected.channel(), String.join("\n", assignments));
                  } else {
                    warn(connected.cause());
                  }
                });
  }

  private static void write(Channel channel, String text) {
    channel
        .writeAndFlush(Unpooled.copiedBuffer(text, UTF_8))
        .addListener(ChannelFutureListener.CLOSE);
  }

  /** Java has no such sockets. Where Netty's native library does not load, systemd's tool helps. */
  private static void runCommand(List<String> assignments) {
    List<String> line = Stream.concat(Stream.of("systemd-notify"), assignments.stream()).toList();
    try {
      int code = new ProcessBuilder(line).inheritIO().start().waitFor();
      if (code != 0) {
        LOG.warn("cannot tell the service manager: systemd-notify ended with code {}", code);
      }
    } catch (IOException e) {
      warn(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void warn(Throwable cause) {
    LOG.warn("cannot tell the service manager: {}", cause.getMessage());
  }
}
