package synod.transport;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClientSchedulerTest {
  private static final long MS = MILLISECONDS.toNanos(1);
  private static final long SHORT = MICROSECONDS.toNanos(20);
  private static final long ENDLESS = Long.MAX_VALUE;

  private long now;
  private final Deque<Runnable> passes = new ArrayDeque<>();
  private final ClientScheduler scheduler = new ClientScheduler(passes::add, () -> now);

  /** A connection whose commands all take the same time. */
  private final class Client {
    private final ClientScheduler.Job job;
    private final long nanos;
    private long commands;
    private long used;
    private boolean hasMessages;

    Client(long nanos, boolean isShared) {
      this.nanos = nanos;
      this.job =
          isShared
              ? scheduler.newSharedJob(this::slice)
              : scheduler.newJob(this::slice, () -> hasMessages);
    }

    Client send(long count) {
      commands = count;
      job.hasRead(now);
      job.request();
      return this;
    }

    private void slice() {
      do {
        now += nanos;
        used += nanos;
      } while (--commands > 0 && !scheduler.isSliceOver());
      if (commands > 0) {
        job.requestLater();
      }
    }
  }

  private Client client(long nanos) {
    return new Client(nanos, false);
  }

  private List<Client> crowd(int size, long nanos, long commands) {
    return Stream.generate(() -> client(nanos).send(commands)).limit(size).toList();
  }

  /** Returns the time of the slices. */
  private long pass() {
    long began = now;
    passes.remove().run();
    return now - began;
  }

  private void run(long seconds) {
    for (long end = now + SECONDS.toNanos(seconds); now < end; ) {
      pass();
    }
  }

  @Test
  void aLittleWorkRunsAtOnceAndNeedsNoTimer() {
    List<Client> few = crowd(10, SHORT, 16);

    few.forEach(client -> assertEquals(0, client.commands));
    assertEquals(0, passes.size());
  }

  @Test
  void onePipelineOfSlowCommandsYieldsAfterEachOfThem() {
    Client dashboard = client(46 * MS).send(100);

    assertEquals(99, dashboard.commands);
    assertEquals(46 * MS, pass());
  }

  @Test
  void aCrowdDoesNotLengthenAPass() {
    List<Client> all = crowd(3_000, SHORT, 100);
    assertTrue(now <= 2 * ClientScheduler.MIN_PASS);

    while (!passes.isEmpty()) {
      assertTrue(pass() <= ClientScheduler.MIN_PASS + ClientScheduler.MIN_SLICE);
    }

    all.forEach(client -> assertEquals(0, client.commands));
  }

  @Test
  void clientsGetAsMuchTimeAsABusyProtocolHasTaken() {
    crowd(3_000, MS, 1);

    now += 40 * MS;
    assertEquals(40 * MS, pass());
    now += 5_000 * MS;
    assertEquals(ClientScheduler.MAX_PASS, pass());
  }

  @Test
  void busyConnectionsShareTheTimeWhateverTheirCommandsCost() {
    Client slow = client(46 * MS).send(ENDLESS);
    List<Client> quick = crowd(5, SHORT, ENDLESS);

    run(20);

    assertEquals(1, (double) slow.used / quick.get(0).used, 0.5);
  }

  @Test
  void aLightConnectionWaitsForOnePassHoweverManyAreBusy() {
    Client holder = client(SHORT);
    now += ClientScheduler.NEW_NANOS;
    crowd(3_000, MS, ENDLESS);

    holder.send(1);
    pass();

    assertEquals(0, holder.commands);
  }

  @Test
  void aNewConnectionDoesNotWaitForThousandsOfSubscribers() {
    for (int i = 0; i < 3_000; i++) {
      Client subscriber = client(SHORT);
      subscriber.hasMessages = true;
      subscriber.send(ENDLESS);
    }

    Client writer = client(MS).send(1);
    pass();

    assertEquals(0, writer.commands);
  }

  @Test
  void aConnectionThatGetsItsMemoryRunsAtOnceButBriefly() {
    crowd(3_000, MS, ENDLESS);
    Client resumed = client(SHORT).send(ENDLESS);

    resumed.job.runNow();

    assertEquals(ClientScheduler.MIN_SLICE, resumed.used);
  }

  @Test
  void aSharedJobGetsAsMuchTimeAsAllBusyConnections() {
    List<Client> subscribers = crowd(1_000, SHORT, ENDLESS);
    Client fanOut = new Client(SHORT, true).send(ENDLESS);

    run(5);

    long ofAll = subscribers.stream().mapToLong(client -> client.used).sum();
    assertEquals(1, (double) fanOut.used / ofAll, 0.1);
  }

  @Test
  void underOverloadTheNewestGoFirstAndTheOldestDoNotStarve() {
    scheduler.serveNewestFirst(true);
    List<Client> all = crowd(100, MS, 1);
    Client oldest = all.stream().filter(client -> client.commands > 0).findFirst().orElseThrow();

    pass();
    pass();

    assertEquals(0, all.get(99).commands);
    assertEquals(0, oldest.commands);
    assertEquals(1, all.get(50).commands);
  }
}
