package synod.benchmarks.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import synod.benchmarks.Store.Driver;

/** Plain {@code SET} and {@code GET}. */
final class LettuceDriver implements Driver {
  /** As in SOFAJRaft's client. */
  private static final int MAX_FLUSHES = 1024;

  private final Servers servers;
  private final RedisClient lettuce;
  private final List<RedisAsyncCommands<byte[], byte[]>> connections = new ArrayList<>();

  /** {@code connected}: the server of each connection. */
  LettuceDriver(
      Servers servers,
      List<Integer> connected,
      @Nullable TrustManagerFactory authority,
      ClientResources resources) {
    this.servers = servers;
    this.lettuce = RedisClient.create(resources);
    ClientOptions.Builder options =
        ClientOptions.builder()
            .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS);
    if (authority != null) {
      options.sslOptions(SslOptions.builder().trustManager(authority).build());
    }
    lettuce.setOptions(options.build());
    try {
      for (int server : connected) {
        RedisURI uri = RedisURI.create("127.0.0.1", servers.port(server));
        uri.setSsl(authority != null);
        connections.add(lettuce.connect(ByteArrayCodec.INSTANCE, uri).async());
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** By default, Lettuce makes one system call for each request. */
  static ClientResources withFlushConsolidation() {
    NettyCustomizer customizer =
        new NettyCustomizer() {
          @Override
          public void afterChannelInitialized(Channel channel) {
            channel.pipeline().addFirst(new FlushConsolidationHandler(MAX_FLUSHES, true));
          }
        };
    return ClientResources.builder().nettyCustomizer(customizer).build();
  }

  @Override
  public CompletableFuture<?> put(int client, byte[] key, byte[] value) {
    return connections.get(client % connections.size()).set(key, value).toCompletableFuture();
  }

  @Override
  public CompletableFuture<byte[]> get(int client, byte[] key) {
    return connections.get(client % connections.size()).get(key).toCompletableFuture();
  }

  @Override
  public int leader() throws Exception {
    return servers.leader();
  }

  @Override
  public void close() {
    lettuce.shutdown(Duration.ZERO, Duration.ofSeconds(1));
    lettuce.getResources().shutdown(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
