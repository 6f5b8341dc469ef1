package synod.gateway;

import java.util.function.Consumer;
import synod.heap.Accounts;
import synod.store.InterimState;
import synod.store.log.Outcome;

/**
 * The reads that are piggybacked on one write: all unfinished reads of the connection's {@link
 * Pipeline}, up to the one with the number {@code last}.
 */
public final class PiggybackedReads {
  /** The value for a write that belongs to no client connection. It contains no reads. */
  public static final PiggybackedReads NONE =
      new PiggybackedReads(new Pipeline(new Accounts(() -> 0).newClient()), 0);

  private final Pipeline pipeline;
  private final long last;

  PiggybackedReads(Pipeline pipeline, long last) {
    this.pipeline = pipeline;
    this.last = last;
  }

  boolean isEmpty() {
    return last == 0;
  }

  boolean hasConnection() {
    return this != NONE;
  }

  /** Whether the client of the write has left. */
  boolean isAbandoned() {
    return pipeline.isAbandoned();
  }

  /** See {@link Pipeline#timeOut}. */
  boolean hasTimedOut() {
    return pipeline.hasTimedOut();
  }

  /** Answers the reads from the state just before the write is applied. */
  public void answer(InterimState state) {
    if (!isEmpty()) {
      pipeline.answer(last, state);
    }
  }

  /**
   * Refuses the reads, because a snapshot that may already contain the write replaces the state.
   */
  void skip() {
    pipeline.skip(last);
  }

  /**
   * Wraps the callback of the write. The returned callback first reports the outcomes of the
   * piggybacked reads that have a result, and then passes the write's outcome to {@code ofWrite}.
   */
  public Consumer<Outcome> before(Consumer<Outcome> ofWrite) {
    if (isEmpty()) {
      return ofWrite;
    }
    return outcome -> {
      pipeline.report(last);
      ofWrite.accept(outcome);
    };
  }
}
