package synod.server.call;

import java.util.Optional;
import synod.store.log.Outcome;

/** Holds back the requests of clients for a time, and wakes their connections afterwards. */
public interface Hold {
  /** {@link WaitReason#NONE} if the request may start now, if only to be refused. */
  WaitReason reasonToWait(Call call);

  /** The outcome with which this hold refuses the request, if it does. */
  default Optional<Outcome> refusal(Call call) {
    return Optional.empty();
  }
}
