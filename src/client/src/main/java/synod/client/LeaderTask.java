package synod.client;

/** The work of a leader: see {@link Election#whileLeading}. */
@FunctionalInterface
public interface LeaderTask {
  /**
   * Works until the thread is interrupted, and then ends soon. To resign, it returns.
   *
   * @param leadership has the fencing token of this run
   * @throws Exception is written to the log, unless the task was asked to stop
   */
  void run(HeldLock leadership) throws Exception;
}
