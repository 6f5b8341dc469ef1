package synod.benchmarks.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import synod.benchmarks.Store.Driver;

/** Plain {@code SET} and {@code GET}. */
final class LettuceDriver implements Driver {
  private final Servers servers;
  private final RedisClient lettuce = RedisClient.create();
  private final List<RedisAsyncCommands<byte[], byte[]>> connections = new ArrayList<>();

  /** {@code connected}: the server of each connection. */
  LettuceDriver(Servers servers, List<Integer> connected, @Nullable TrustManagerFactory authority) {
    this.servers = servers;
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
  }
}
