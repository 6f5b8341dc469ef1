package synod.process;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** What can happen to the leader: it is killed, pauses, and is cut off. */
public final class LeaderTrouble {
  private LeaderTrouble() {}

  /**
   * Does all three, one after the other. Then all replicas serve again.
   *
   * @param lease the leader pauses three times as long
   */
  public static void make(Processes processes, Duration lease) {
    int killed = processes.awaitLeader(processes.ids());
    processes.process(killed).kill();
    pause(3000);
    processes.start(killed);

    int paused = processes.awaitSettled(processes.ids());
    processes.process(paused).pause();
    pause(3 * lease.toMillis());
    processes.process(paused).resume();
    pause(1000);

    int cut = processes.awaitLeader(processes.ids());
    for (int other : processes.ids()) {
      if (other != cut) {
        processes.synod(cut, "CUT", Integer.toString(other));
      }
    }
    pause(3000);
    processes.synod(cut, "HEAL");
    pause(1000);
  }

  private static void pause(long ms) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
  }
}
