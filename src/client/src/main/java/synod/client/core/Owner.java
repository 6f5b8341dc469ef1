package synod.client.core;

import java.util.List;
import java.util.function.Consumer;

/** One attempt to have a lock. No other attempt of any client has the same name. */
record Owner(LockTerms terms, String name) {
  /** An exclusive lock uses {@code SYNOD LOCK}, whose reply tells if the key never expires. */
  List<byte[]> acquire(boolean waits) {
    List<byte[]> words = terms.words(terms.isShared() ? "ACQUIRE" : "LOCK", name);
    words.addAll(Request.words(terms.mode().words().toArray()));
    if (terms.mode() instanceof LockMode.Read(var writer) && writer.isPresent()) {
      words.addAll(Request.words("WITH", writer.get()));
    }
    if (waits) {
      words.addAll(Request.words("WAIT"));
    }
    return words;
  }

  /** Frees the lock if this owner has it, and takes the owner out of the queue. */
  Request unlock(Consumer<Outcome> listener) {
    String verb = terms.isShared() ? "RELEASE" : "UNLOCK";
    List<byte[]> words = Request.words("SYNOD", verb, terms.name(), name);
    words.addAll(Request.words(terms.mode().words().toArray()));
    return terms.request(Request.Kind.COMMAND, words, listener);
  }

  /** The same owner with the key that it was granted, which is an exclusive lock. */
  Owner holding(String key) {
    return new Owner(terms.ofKey(key), name);
  }
}
