package synod.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import redis.clients.jedis.Jedis;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.client.Watch;
import synod.fixtures.ChildJvm;
import synod.fixtures.Relay;
import synod.fixtures.Waits;

/**
 * Java clients with real threads and sockets, at one replica behind a relay. The tests use only the
 * API of version 0.4.0, so they also run with the jars of that release.
 */
abstract class ClientFixture {
  static final String LOCK = "lock";

  /** No test lasts until the first renewal. */
  static final Duration LONG_TERM = Duration.ofHours(1);

  static final Duration SHORT_TERM = Duration.ofSeconds(2);

  final TestStore store = TestStore.start(1);

  /** This client bypasses the relay. */
  final SynodClient other = store.client();

  /** All bytes that the clients have got through the relay. */
  private final StringBuffer replies = new StringBuffer();

  private final List<SynodClient> clients = new ArrayList<>();
  Relay relay;

  @BeforeEach
  void startRelay() throws IOException {
    relay = new Relay(store.port(1));
    relay.beforeEachReply(replies::append);
  }

  @AfterEach
  void closeAll() throws IOException {
    clients.forEach(SynodClient::close);
    relay.close();
    store.close();
  }

  SynodClient connect() {
    return connect(Waits.TIMEOUT);
  }

  SynodClient connect(Duration timeout) {
    ClientSettings settings = ClientSettings.of(List.of("127.0.0.1:" + relay.port()));
    SynodClient client = SynodClient.connect(settings.withTimeout(timeout));
    clients.add(client);
    return client;
  }

  Jedis jedis() {
    return new Jedis("127.0.0.1", store.port(1), (int) Waits.TIMEOUT.toMillis());
  }

  long repliesWith(String text) {
    return Pattern.compile(text, Pattern.LITERAL).matcher(replies.toString()).results().count();
  }

  void awaitWaiters(int count) {
    try (Jedis jedis = jedis()) {
      String line = "lock_waiters:" + count;
      awaitUntil(line, () -> jedis.info("clients").lines().anyMatch(line::equals));
    }
  }

  static void awaitBegun(Watch watch) {
    awaitUntil("the watch has begun", () -> watch.version() > 0);
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.get(Waits.TIMEOUT.toSeconds(), SECONDS);
  }

  /**
   * Fails unless the program ends normally in a JVM with these options. It bounds its own waits.
   */
  static void assertRuns(Class<?> program, String address, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    all.addAll(List.of(options));
    Process process = ChildJvm.start(all, program, address);
    try {
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, process.waitFor(), output);
    } finally {
      process.destroyForcibly();
    }
  }
}
