package synod.tools.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AwaitTest {
  private final Await patient = new Await(Duration.ofDays(1), 0);
  private int attempts;

  @Test
  void asksUntilTheAnswerIsWanted() {
    assertEquals(3, patient.<Integer>answer(() -> ++attempts, answer -> answer >= 3));
    assertTrue(patient.until(() -> ++attempts == 5));
  }

  @Test
  void asksOnceIfThereIsNoTime() {
    assertEquals(1, new Await(Duration.ZERO, 0).<Integer>answer(() -> ++attempts, any -> false));
  }

  @Test
  void anInterruptEndsTheWaitAndStaysSet() {
    Thread.currentThread().interrupt();

    assertFalse(patient.until(() -> ++attempts == 2));
    assertTrue(Thread.interrupted());
  }
}
