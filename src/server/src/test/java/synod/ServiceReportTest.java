package synod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;

/** What systemd hears on its socket. */
@Tag("full")
class ServiceReportTest {
  private static final int SECONDS = 60;

  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

  @AfterEach
  void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private void listen(String address) {
    assumeTrue(Epoll.isAvailable());
    Channel socket =
        new Bootstrap()
            .group(loop)
            .channel(EpollDomainDatagramChannel.class)
            .handler(
                new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                  @Override
                  protected void channelRead0(ChannelHandlerContext to, DomainDatagramPacket one) {
                    heard.add(one.content().toString(UTF_8));
                  }
                })
            .bind(new DomainSocketAddress(address))
            .syncUninterruptibly()
            .channel();
    assertTrue(socket.isActive());
  }

  /** All messages up to the first that contains the text. */
  private String hear(String text) throws InterruptedException {
    StringBuilder all = new StringBuilder();
    while (all.indexOf(text) < 0) {
      String next = heard.poll(SECONDS, TimeUnit.SECONDS);
      assertTrue(next != null, () -> "no '" + text + "' in: " + all);
      all.append(next).append('\n');
    }
    return all.toString();
  }

  private static Synod start(Path directory, int replicas) throws Exception {
    List<Integer> ports = FreePorts.find(3 * replicas);
    StringBuilder text = new StringBuilder("replicas = [\n");
    for (int i = 0; i < replicas; i++) {
      text.append(
          String.format(
              Locale.ROOT,
              "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n",
              i + 1,
              ports.get(3 * i),
              ports.get(3 * i + 1),
              ports.get(3 * i + 2)));
    }
    text.append("]\nstore.data = data\n");
    return Synod.start(Files.writeString(directory.resolve("synod.conf"), text), 1);
  }

  @Test
  void aReplicaThatServesIsReadyAndSaysWhenItStops(@TempDir Path directory) throws Exception {
    Path socket = directory.resolve("notify");
    listen(socket.toString());
    try (Synod synod = start(directory, 1)) {
      ServiceReport report = synod.reportTo(socket.toString(), Duration.ofHours(1));
      hear("READY=1");
      assertTrue(synod.port() > 0);

      report.end("stops");
      assertTrue(hear("STOPPING=1").endsWith("STOPPING=1\nSTATUS=stops\n"));
    }
  }

  /** Its start must not wait for machines that start later. */
  @Test
  void withoutAQuorumItIsReadyInTheEndAndSaysTheTruth(@TempDir Path directory) throws Exception {
    String name = "synod-test-" + System.nanoTime();
    listen("\0" + name);
    try (Synod synod = start(directory, 3)) {
      synod.reportTo("@" + name, Duration.ofSeconds(2));
      String first = hear("STATUS=");
      assertTrue(first.contains("no replica leads, and this one reaches 0 of the 2 others"), first);
      assertTrue(!hear("READY=1").contains("leads\n"), first);
    }
  }
}
