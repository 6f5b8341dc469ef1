package synod.process;

import io.vertx.core.Future;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Clients as an application would make them for a Redis server. */
final class LibraryClients {
  private LibraryClients() {}

  static RedissonClient redisson(int port) {
    Config config = new Config();
    config.setCodec(StringCodec.INSTANCE);
    config.useSingleServer().setAddress("redis://127.0.0.1:" + port);
    return Redisson.create(config);
  }

  static LettuceConnectionFactory spring(int port) {
    LettuceConnectionFactory factory = new LettuceConnectionFactory("127.0.0.1", port);
    factory.afterPropertiesSet();
    factory.start();
    return factory;
  }

  /** Waits for a call of Vert.x. Its own {@code await} can throw a bare {@link Throwable}. */
  static <T> T join(Future<T> call) {
    return call.toCompletionStage().toCompletableFuture().join();
  }
}
