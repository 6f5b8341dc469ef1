package synod.server;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import redis.clients.jedis.Jedis;
import synod.fixtures.RedisServer;
import synod.server.call.ServerSettings;
import synod.tools.transfer.ConsoleProcess;

/** A store and a real server beside it, with a client of each. */
abstract class MovingFixture extends ServerFixture {
  RedisServer other;
  Jedis redis;
  Jedis store;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  void connect(RedisServer started) {
    other = started;
    redis = new Jedis("127.0.0.1", other.port(), 60_000);
    store = new Jedis("127.0.0.1", server.port(), 60_000);
  }

  /** Runs a command of the console at the store. */
  int exitCodeOf(String command, String... arguments) throws IOException {
    return ConsoleProcess.run(server.port(), command, arguments);
  }

  @AfterEach
  void disconnect() {
    if (other != null) {
      redis.close();
      store.close();
      other.close();
    }
  }
}
