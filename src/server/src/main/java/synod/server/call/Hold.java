package synod.server.call;

import java.util.Optional;
import synod.server.call.Guards.Guard;
import synod.store.log.Outcome;

/** Holds back the requests of clients for a time. */
public interface Hold {
  /** Whether a request may start now, if only to be refused. If not, its client is woken later. */
  boolean admits(Call call);

  /** The outcome with which this hold refuses the request, if it does. */
  default Optional<Outcome> refusal(Call call) {
    return Optional.empty();
  }

  /**
   * Whether this hold blocks a request that waits, in contrast to delaying it for a round trip. If
   * the client has left, the returned guard drops the request and all later ones.
   */
  default Optional<Guard> blocks(Call call) {
    return Optional.empty();
  }

  /** Whether all connections must keep reading while their requests wait, to find their ends. */
  default boolean needsInput() {
    return false;
  }
}
