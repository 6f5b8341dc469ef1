package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

class ClockRatesTest {
  private static final ReplicaId PEER = new ReplicaId(2);
  private static final long SEEDS = Long.getLong("rates.seeds", 200);

  /** Two replicas that ping each other twice a second. Times are by the clock of this one. */
  private static final class Link {
    private record Arrival(long at, Message message) {}

    final ClockRates rates = new ClockRates();
    final SplittableRandom random;
    private final PriorityQueue<Arrival> coming =
        new PriorityQueue<>(Comparator.comparingLong(Arrival::at));
    long now = 1_000_000;
    double theirClock = 1e12;
    double rate = 1;
    long delayThere;
    long delayBack;
    long jitter = 2;
    long cutThereUntil;
    long cutBackUntil;
    long peerPausedUntil;
    long pausedUntil;

    Link(long seed) {
      random = new SplittableRandom(seed);
    }

    /** Returns whether a warning was there at any time. */
    boolean run(long ms) {
      boolean warned = false;
      for (long end = now + ms; now < end; ) {
        send();
        long step = 500 + random.nextLong(10);
        now += step;
        theirClock += rate * step;
        while (!coming.isEmpty() && Math.max(coming.peek().at(), pausedUntil) <= now) {
          Arrival next = coming.remove();
          rates.hear(PEER, next.message(), Math.max(next.at(), pausedUntil));
        }
        warned |= warns();
      }
      return warned;
    }

    boolean warns() {
      return !rates.apart(now).isEmpty();
    }

    private void send() {
      if (now >= peerPausedUntil) {
        back(now, new Message.Ping((long) theirClock));
      }
      if (now >= pausedUntil && now >= cutThereUntil) {
        long arrival = now + delayThere + random.nextLong(jitter);
        back(Math.max(arrival, peerPausedUntil), new Message.Pong(now, 0));
      }
    }

    private void back(long at, Message message) {
      if (at >= cutBackUntil) {
        coming.add(new Arrival(at + delayBack + random.nextLong(jitter), message));
      }
    }

    void disturb() {
      long until = now + random.nextLong(20_000);
      switch (random.nextInt(9)) {
        case 0 -> delayThere = upTo(3_000);
        case 1 -> delayBack = upTo(3_000);
        case 2 -> jitter = 1 + upTo(3_000);
        case 3 -> cutThereUntil = until;
        case 4 -> cutBackUntil = until;
        case 5 -> peerPausedUntil = Math.max(peerPausedUntil, until);
        case 6 -> pausedUntil = Math.max(pausedUntil, until);
        case 7 -> changeQueue(random.nextLong(-100, 100));
        default -> {
          delayThere = 0;
          delayBack = 0;
          jitter = 2;
        }
      }
    }

    /** A queue that fills or drains steadily makes pings look like those of a wrong clock. */
    private void changeQueue(long msPerPing) {
      for (int ping = 0; ping < 80; ping++) {
        delayBack = Math.max(0, delayBack + msPerPing);
        assertFalse(run(1));
      }
    }

    private long upTo(long most) {
      return random.nextLong(most) >> random.nextInt(8);
    }
  }

  @ParameterizedTest
  @CsvSource({
    // rate, delay each way, jitter, ms until the warning
    "1.18, 0, 2, 25000",
    "0.84, 0, 2, 25000",
    "1.18, 50, 50, 30000",
    "0.84, 50, 50, 30000",
    "1.105, 0, 2, 35000",
    "1.11, 100, 20, 150000"
  })
  @Tag("slow")
  void noticesAClockBeyondTheBoundAndItsReturn(double rate, long delay, long jitter, long ms) {
    for (long seed = 0; seed < SEEDS; seed++) {
      Link link = new Link(seed);
      link.delayThere = delay;
      link.delayBack = delay;
      link.jitter = jitter;
      assertFalse(link.run(link.random.nextLong(60_000)), "seed " + seed);

      link.rate = rate;
      link.run(ms);
      assertTrue(link.warns(), "seed " + seed);
      link.run(ms);
      double error = (jitter + 2) / 2_500.0;
      assertEquals(rate, link.rates.apart(link.now).get(PEER), error, "seed " + seed);

      link.rate = 1;
      link.run(3 * ms);
      assertFalse(link.warns(), "seed " + seed);
    }
  }

  @Test
  @Tag("slow")
  void delaysPausesAndCutsRaiseNoAlarm() {
    for (long seed = 0; seed < SEEDS; seed++) {
      Link link = new Link(seed);
      link.rate = link.random.nextDouble(0.91, 1.099);
      for (int fault = 0; fault < 100; fault++) {
        link.disturb();
        assertFalse(link.run(link.random.nextLong(15_000)), "seed " + seed);
      }
    }
  }

  /** The clock of a new process begins at the wall clock, which may have been set meanwhile. */
  @Test
  void restartsOfThePeerRaiseNoAlarm() {
    for (long seed = 0; seed < SEEDS; seed++) {
      Link link = new Link(seed);
      for (int restart = 0; restart < 10; restart++) {
        link.cutBackUntil = link.now + link.random.nextLong(5_000);
        link.theirClock += link.random.nextLong(-3_600_000, 3_600_000) >> link.random.nextInt(20);
        assertFalse(link.run(link.random.nextLong(15_000, 30_000)), "seed " + seed);
      }
    }
  }

  @Test
  void forgetsAPeerThatIsGone() {
    Link link = new Link(1);
    link.rate = 1.18;
    assertTrue(link.run(30_000));

    assertEquals(Map.of(), link.rates.apart(link.now + 130_000));
  }

  @Test
  void pingsWithAnotherPurposeDoNotHideAWrongClock() {
    Link link = new Link(1);
    link.rate = 1.18;
    for (int second = 0; second < 30; second++) {
      link.rates.hear(PEER, new Message.Ping(Long.MIN_VALUE + 8), link.now);
      link.rates.hear(PEER, new Message.Pong(Long.MIN_VALUE, 0), link.now);
      link.run(1_000);
    }

    assertEquals(1.18, link.rates.apart(link.now).get(PEER), 0.01);
  }
}
