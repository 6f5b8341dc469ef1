package synod.server.call;

import java.util.Optional;
import synod.store.log.Outcome;

/** Holds back the requests of clients for a time. */
public interface Hold {
  /** Whether a request may start now, if only to be refused. If not, its client is woken later. */
  boolean admits(Call call);

  /** The outcome of a request that has waited in vain. */
  default Optional<Outcome> refusal(Call call) {
    return Optional.empty();
  }

  /**
   * Whether connections have to read on behind a request that waits, to see if their input ends.
   */
  default boolean needsInput() {
    return false;
  }
}
