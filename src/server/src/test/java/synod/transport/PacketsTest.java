package synod.transport;

import static synod.fixtures.Waits.awaitUntil;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class PacketsTest {
  /** The kernel delays the ACKs of a process that does not read, and the sender probes for them. */
  @Test
  @Tag("full")
  void aPeerThatIsBusyLosesNoPackets() throws Exception {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var socket =
          (EpollSocketChannel)
              new Bootstrap()
                  .group(loop)
                  .channel(EpollSocketChannel.class)
                  .option(ChannelOption.TCP_NODELAY, true)
                  .handler(new ChannelInboundHandlerAdapter())
                  .connect(peer.getLocalSocketAddress())
                  .sync()
                  .channel();
      try (Socket accepted = peer.accept()) {
        awaitUntil("the kernel has sent a packet again", () -> provokesProbe(socket, accepted));

        awaitUntil("the peer has reported each duplicate", () -> Packets.lostBy(socket) == 0);
      }
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }

  /** Quick ACKs first shorten the sender's estimate of the round trip. */
  private static boolean provokesProbe(EpollSocketChannel socket, Socket peer) throws IOException {
    for (int i = 0; i < 50; i++) {
      peer.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
      sendTwoPackets(socket);
    }
    peer.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
    sendTwoPackets(socket);
    return socket.tcpInfo().totalRetrans() > 0;
  }

  private static void sendTwoPackets(EpollSocketChannel socket) {
    socket.writeAndFlush(Unpooled.wrappedBuffer(new byte[1])).syncUninterruptibly();
    socket.writeAndFlush(Unpooled.wrappedBuffer(new byte[1])).syncUninterruptibly();
    awaitUntil("both are acknowledged", () -> socket.tcpInfo().unacked() == 0);
  }
}
