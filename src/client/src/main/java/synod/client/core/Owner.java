package synod.client.core;

import java.util.List;
import java.util.function.Consumer;

/** One attempt to have a lock. No other attempt of any client has the same name. */
record Owner(LockTerms terms, String name) {
  /** Frees the lock if this owner has it, and takes the owner out of the queue. */
  Request unlock(Consumer<Outcome> listener) {
    List<byte[]> words = Request.words("SYNOD", "UNLOCK", terms.name(), name);
    return terms.request(Request.Kind.COMMAND, words, listener);
  }
}
