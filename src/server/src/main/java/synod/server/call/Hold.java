package synod.server.call;

import java.util.Optional;
import synod.store.log.Outcome;

/** Holds back the requests of clients for a time. */
public interface Hold {
  /** Whether a request may start now, if only to be refused. If not, its client is woken later. */
  boolean admits(Call call);

  /** The outcome with which this hold refuses the request, if it does. */
  default Optional<Outcome> refusal(Call call) {
    return Optional.empty();
  }

  /** Whether a connection must keep reading while a request is held, to detect a disconnect. */
  default boolean needsInput() {
    return false;
  }
}
