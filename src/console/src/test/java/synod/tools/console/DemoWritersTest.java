package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class DemoWritersTest {
  /** Else a put that is under way could arrive after the keys of the demo were removed. */
  @Test
  void anInterruptDoesNotLeaveAPutUnderWay() throws IOException, InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch answered = new CountDownLatch(1);
    try (FakeReplica replica =
        new FakeReplica(arguments -> {
          begun.countDown();
          await(answered);
          return "+OK\r\n";
        })) {
      DemoWriters writers = new DemoWriters(List.of(replica.address(1)), "demo:");
      begun.await();
      Thread closes = new Thread(writers::close);
      closes.start();
      closes.interrupt();
      closes.join(200);
      assertTrue(closes.isAlive(), "the writers still wait for answers");

      answered.countDown();
      closes.join();

      assertEquals(replica.requests().size(), writers.acknowledged());
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
