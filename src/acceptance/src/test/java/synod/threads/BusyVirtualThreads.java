package synod.threads;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import synod.client.HeldLock;
import synod.client.SynodClient;

/** Holds a lock of 5 s while virtual threads that use its client occupy all carriers. */
public final class BusyVirtualThreads {
  private static final int THREADS = 3_000;
  private static final long WORK = TimeUnit.MILLISECONDS.toNanos(10);

  private BusyVirtualThreads() {}

  public static void main(String[] replicas) throws Exception {
    try (SynodClient client = SynodClient.connect(replicas)) {
      HeldLock held = client.lock("lock", Duration.ofSeconds(5)).acquire().join();
      Caller.VIRTUAL_THREAD.run(THREADS, () -> work(client, held), client);
      assertTrue(held.release().join());
    }
  }

  private static void work(SynodClient client, HeldLock held) {
    var value = client.get("key");
    for (long begin = System.nanoTime(); System.nanoTime() - begin < WORK; ) {
      assertTrue(held.isHeld());
    }
    value.join();
  }
}
