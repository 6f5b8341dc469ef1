package synod.server.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.server.ExampleSettings;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

/** redis-py sends all requests of a pipeline before it reads the first reply. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
final class WholePipelinesOfPythonTest extends ServerFixture {
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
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
}
