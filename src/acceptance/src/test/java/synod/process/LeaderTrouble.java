package synod.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * What can happen to the leader: it is killed, pauses, and is cut off. Each fault comes right after
 * that leader has given a lock, and lasts until the next leader has ended the lock.
 */
public final class LeaderTrouble {
  private static final String KEY = "lock-of-a-failing-leader";

  /** Longer than an election, and than the locks of the clients that the tests run meanwhile. */
  private static final Duration LOCK = Duration.ofSeconds(3);

  /** The former leader meets the clients that have waited for it. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  private LeaderTrouble() {}

  /**
   * Does all three, one after the other. Then all replicas serve again.
   *
   * @param victim a replica with clients. It takes the leadership before each fault
   */
  public static void make(Processes processes, int victim) {
    keepsALockThrough(processes, victim, () -> processes.process(victim).kill());
    processes.start(victim);

    keepsALockThrough(processes, victim, () -> processes.process(victim).pause());
    processes.process(victim).resume();
    LockSupport.parkNanos(AFTERMATH.toNanos());

    keepsALockThrough(processes, victim, () -> cutOff(processes, victim));
    processes.synod(victim, "HEAL");
    LockSupport.parkNanos(AFTERMATH.toNanos());
  }

  public static void cutOff(Processes processes, int replica) {
    processes.others(replica).forEach(other -> processes.synod(replica, "CUT", "" + other));
  }

  private static void keepsALockThrough(Processes processes, int leader, Runnable fault) {
    Await.until("it leads", () -> leads(processes, leader), processes::lastLines);
    long[] asked = new long[1];
    Await.until(
        "the leader gives a lock",
        () -> {
          asked[0] = System.nanoTime();
          return takes(processes, leader);
        },
        processes::lastLines);
    fault.run();

    int other = processes.others(leader).get(0);
    Await.until("the lock ends", () -> isFree(processes, other), processes::lastLines);
    Duration lasted = Duration.ofNanos(System.nanoTime() - asked[0]);
    assertTrue(lasted.compareTo(LOCK) >= 0, "the lock has ended after " + lasted);
  }

  private static boolean leads(Processes processes, int replica) {
    try {
      processes.lead(replica);
      return processes.awaitLeader(processes.ids()) == replica;
    } catch (JedisException refused) {
      return false;
    }
  }

  private static boolean takes(Processes processes, int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis.set(KEY, "holder", new SetParams().nx().px(LOCK.toMillis())) != null;
    } catch (JedisException unavailable) {
      return false;
    }
  }

  private static boolean isFree(Processes processes, int replica) {
    try {
      return processes.get(replica, KEY).isEmpty();
    } catch (JedisException unavailable) {
      return false;
    }
  }
}
