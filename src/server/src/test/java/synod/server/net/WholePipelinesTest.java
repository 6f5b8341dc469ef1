package synod.server.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

/** Most libraries send all requests of a pipeline before they read its first reply. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WholePipelinesTest extends ServerFixture {
  private static final String VALUE = "x".repeat(100_000);

  @Override
  public ServerSettings.Limits limits() {
    return ServerSettings.Limits.DEFAULTS;
  }

  @Test
  void redisPyGetsAllItsReplies() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/redis")), "no python3-redis");
    String program =
        """
        import redis, sys
        client = redis.Redis('127.0.0.1', int(sys.argv[1]), socket_timeout=60)
        pipeline = client.pipeline(False)
        values = [b'%03d' % i + b'x' * 100000 for i in range(100)]
        for value in values:
            pipeline.set('k', value).get('k')
        print(pipeline.execute()[1::2] == values)
        key = 'k' * 100
        pipeline.set(key, b'x' * 1000)
        for i in range(100000):
            pipeline.get(key)
        print(pipeline.execute().count(b'x' * 1000))
        pipeline = client.pipeline()
        for i in range(100000):
            pipeline.get(key)
        print(pipeline.execute().count(b'x' * 1000))
        """;

    Process python =
        new ProcessBuilder("/usr/bin/python3", "-c", program, "" + server.port())
            .redirectErrorStream(true)
            .start();

    assertEquals(
        "True\n100000\n100000\n", new String(python.getInputStream().readAllBytes(), UTF_8));
  }

  @Test
  void aHundredMegabytesOfWritesAndReadsKeepTheirOrder() throws IOException {
    try (RawClient client = new RawClient(server)) {
      for (int i = 0; i < 1000; i++) {
        client.call("SET", "k", i + VALUE).call("GET", "k");
      }
      client.socket.shutdownOutput();

      for (int i = 0; i < 1000; i++) {
        assertEquals("+OK", client.reply());
        assertTrue((i + VALUE).equals(client.reply()));
      }
      assertTrue(client.isClosedByServer());
    }
  }

  /** Their replies would take 300 MB, and the parsed requests 180 MB. */
  @Test
  void readsWaitAsTheBytesThatWereSent() throws IOException {
    replica.planForClients(24 * MIB);
    String key = "k".repeat(20);
    try (RawClient client = new RawClient(server)) {
      client.call("SET", key, "x".repeat(1000)).reply();
      client.send(RawClient.frame("GET", key).repeat(300_000) + "*x\r\n");

      for (int i = 0; i < 300_000; i++) {
        assertEquals(1000, client.reply().length());
      }
      assertEquals("-ERR Protocol error: invalid multibulk length", client.reply());
    }
  }

  @Test
  void theWritesOfAClientThatNeverReadsTakeEffect() throws Exception {
    try (RawClient deaf = new RawClient(server);
        RawClient other = new RawClient(server)) {
      for (int i = 0; i < 150; i++) {
        deaf.call("GETSET", "k", VALUE);
      }
      deaf.call("RPUSH", "done", "1");

      assertEquals("[done, 1]", other.call("BLPOP", "done", "0").reply());
    }
  }

  @Test
  void aPipelineIsTakenWhileItsFirstCommandWaitsForAKey() throws IOException {
    try (RawClient worker = new RawClient(server);
        RawClient other = new RawClient(server)) {
      worker.call("BLPOP", "jobs", "0").send(RawClient.frame("SET", "k", VALUE).repeat(150));
      other.call("RPUSH", "jobs", "1").reply();

      assertEquals("[jobs, 1]", worker.reply());
      for (int i = 0; i < 150; i++) {
        assertEquals("+OK", worker.reply());
      }
    }
  }

  @Test
  void aPipelineThatDoesNotFitEndsItsConnectionAndDoesNotHang() throws IOException {
    replica.planForClients(8 * MIB);
    String requests = RawClient.frame("GET", "k").repeat(50_000);
    try (RawClient client = new RawClient(server)) {
      client.call("SET", "k", VALUE).reply();

      assertThrows(
          IOException.class,
          () -> {
            for (int i = 0; i < 100; i++) {
              client.send(requests);
            }
          });
    }
  }
}
