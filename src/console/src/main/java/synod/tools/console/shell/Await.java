package synod.tools.console.shell;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats an attempt, with pauses, for a limited time. The first attempt is always made. An
 * interrupt, which is Ctrl-C in the console, ends the wait early and stays set.
 */
public final class Await {
  private final Duration limit;
  private final long pauseMs;
  private long endNs;

  /** Tells whether the wait is over. */
  public interface Condition<E extends Exception> {
    boolean holds() throws E;
  }

  /** The limit counts from now. */
  public Await(Duration limit, long pauseMs) {
    this.limit = limit;
    this.pauseMs = pauseMs;
    renew();
  }

  /** Lets the limit count from now, since there was progress. */
  public void renew() {
    endNs = System.nanoTime() + limit.toNanos();
  }

  /** Returns whether the condition came to hold. */
  public <E extends Exception> boolean until(Condition<E> condition) throws E {
    while (!condition.holds()) {
      if (!pause()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the first answer that is wanted, or else the last one. */
  public <T> T answer(Supplier<T> question, Predicate<T> isWanted) {
    T answer = question.get();
    while (!isWanted.test(answer) && pause()) {
      answer = question.get();
    }
    return answer;
  }

  /** Pauses before another attempt. Returns false if there is to be none. */
  public boolean pause() {
    if (System.nanoTime() - endNs >= 0) {
      return false;
    }
    try {
      Thread.sleep(pauseMs);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public static void failIfInterrupted(String message) throws ConsoleCommand.Failed {
    if (Thread.currentThread().isInterrupted()) {
      throw new ConsoleCommand.Failed(message);
    }
  }
}
