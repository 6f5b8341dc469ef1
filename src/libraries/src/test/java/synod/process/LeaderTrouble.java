package synod.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * What can happen to the leader: it is killed, pauses, and is cut off. Each fault comes right after
 * that leader has given a lock, and lasts until the next leader has ended the lock.
 */
final class LeaderTrouble {
  private static final String KEY = "lock-of-a-failing-leader";

  /** Longer than an election, and than the locks of the clients that the tests run meanwhile. */
  private static final Duration LOCK = Duration.ofSeconds(3);

  private final Processes processes;
  private final int victim;
  private final List<Clients> clients;

  /** Clients that work all the time, also at the victim. */
  interface Clients {
    /** Returns when a fault would hit them at work. */
    void prepare();

    /** The fault has begun. */
    default void hit() {}

    /** Returns when they have gone on since the victim came back. */
    void awaitAftermath();
  }

  /** The victim takes the leadership before each fault. */
  LeaderTrouble(Processes processes, int victim, List<Clients> clients) {
    this.processes = processes;
    this.victim = victim;
    this.clients = clients;
  }

  /** Does all three, one after the other. Then all replicas serve again. */
  void make() {
    keepsALockThrough(() -> processes.process(victim).kill());
    processes.start(victim);

    keepsALockThrough(() -> processes.process(victim).pause());
    processes.process(victim).resume();
    meetTheWaitingClients();

    keepsALockThrough(() -> processes.cutOff(victim));
    processes.synod(victim, "HEAL");
    meetTheWaitingClients();
  }

  /** The former leader must not serve them from its old state. */
  private void meetTheWaitingClients() {
    processes.awaitSettled(processes.ids());
    clients.forEach(Clients::awaitAftermath);
  }

  private void keepsALockThrough(Runnable fault) {
    processes.makeLeader(victim);
    clients.forEach(Clients::prepare);
    // A busy machine may have elected another meanwhile.
    if (processes.awaitLeader(processes.ids()) != victim) {
      processes.makeLeader(victim);
    }
    long[] asked = new long[1];
    Await.until(
        "the leader gives a lock",
        () -> {
          asked[0] = System.nanoTime();
          return takes(victim);
        },
        processes::lastLines);
    fault.run();
    clients.forEach(Clients::hit);

    int other = processes.others(victim).get(0);
    Await.until("the lock ends", () -> isFree(other), processes::lastLines);
    Duration lasted = Duration.ofNanos(System.nanoTime() - asked[0]);
    assertTrue(lasted.compareTo(LOCK) >= 0, "the lock has ended after " + lasted);
  }

  private boolean takes(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis.set(KEY, "holder", new SetParams().nx().px(LOCK.toMillis())) != null;
    } catch (JedisException unavailable) {
      return false;
    }
  }

  private boolean isFree(int replica) {
    try {
      return processes.get(replica, KEY).isEmpty();
    } catch (JedisException unavailable) {
      return false;
    }
  }
}
