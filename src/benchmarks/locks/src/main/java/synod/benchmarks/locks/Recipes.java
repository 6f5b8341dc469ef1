package synod.benchmarks.locks;

/**
 * One client of a library, with the recipes that Synod and Curator have in common. Each method
 * blocks until the servers have confirmed it. All clients use the same names.
 */
interface Recipes {
  int PERMITS = 2;

  interface Step {
    void run() throws Exception;
  }

  /** Takes an exclusive lock. The result releases it, as do those below. */
  Step lock() throws Exception;

  /** Takes one of the permits of a semaphore. */
  Step acquirePermit(String semaphore) throws Exception;

  Step lockToRead() throws Exception;

  Step lockToWrite() throws Exception;

  /** Creates an ephemeral entry. */
  Step register() throws Exception;

  Step setBarrier() throws Exception;

  void awaitBarrier() throws Exception;

  /** Writes two keys if a third one has the version that this client has read before. */
  void writeIfUnchanged() throws Exception;

  void close();
}
