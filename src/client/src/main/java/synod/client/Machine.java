package synod.client;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The clocks, connections and threads that a client gets from its machine, or from a simulation.
 */
interface Machine {
  /** Nanoseconds that pass evenly, but stand still while the machine sleeps. */
  long monotonicTime();

  /** The time of day in nanoseconds. It may be set forward and back. */
  long wallTime();

  Random random();

  /**
   * Connects to a replica.
   *
   * @param silenceMs the replica has failed if it says nothing for so long in the middle of
   *     something
   */
  ReplicaConnection connect(String replica, Access access, int silenceMs) throws IOException;

  /**
   * A thread for a task that blocks only in {@link #pause} and in {@link ReplicaConnection#read}.
   */
  Thread thread(Runnable task);

  void pause(int ms);

  /** A thread for what is due at some time, which never waits. */
  ScheduledExecutorService timer();

  /** A thread for the continuations of the application, which may wait. */
  ExecutorService callbacks();
}
