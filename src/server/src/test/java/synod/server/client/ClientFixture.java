package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.server.ServerFixture;

/** Two Java clients with real threads, at one server. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ClientFixture extends ServerFixture {
  /** Longer than any test, so that no lock expires by itself. */
  static final Duration HOUR = Duration.ofHours(1);

  final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

  /** Blocks callbacks until the test completes it, or has ended. */
  final CompletableFuture<Boolean> gate = new CompletableFuture<>();

  SynodClient client;
  SynodClient other;

  private final List<SynodClient> clients = new ArrayList<>();
  private volatile Duration ahead = Duration.ZERO;

  @BeforeEach
  void connect() {
    client = connect(settings());
    other = connect(settings());
  }

  ClientSettings settings() {
    return ClientSettings.of(List.of("127.0.0.1:" + server.port()));
  }

  SynodClient connect(ClientSettings settings) {
    InstantSource time = () -> Instant.now().plus(ahead);
    SynodClient next = SynodClient.connect(settings, time.withZone(ZoneOffset.UTC));
    clients.add(next);
    return next;
  }

  @AfterEach
  void disconnect() {
    gate.complete(true);
    clients.forEach(SynodClient::close);
  }

  /** Deletes a lock. A leap of the clock makes its owner ask for it at once. */
  void takeAway(String lock) {
    assertTrue(other.delete(lock).join());
    ahead = ahead.plusSeconds(1);
  }

  boolean exists(String key) {
    return other.get(key).join().isPresent();
  }

  /** The result or the class of the exception becomes an event. */
  Thread inThread(Callable<Object> task) {
    Thread thread =
        new Thread(() -> {
          try {
            events.add(task.call());
          } catch (Exception e) {
            events.add(e.getClass());
          }
        });
    thread.start();
    return thread;
  }

  void expect(Object... next) throws InterruptedException {
    for (Object event : next) {
      assertEquals(event, events.take());
    }
  }
}
