package synod.client;

/** The work of a leader: see {@link Election#whileLeading}. */
@FunctionalInterface
public interface LeaderTask {
  /**
   * Does the leader's work. It must return promptly when its thread is interrupted, and may return
   * earlier to resign.
   *
   * @param leadership has the fencing token of this run
   * @throws Exception if the task fails. The client logs it, unless the task was asked to stop
   */
  void run(HeldLock leadership) throws Exception;
}
