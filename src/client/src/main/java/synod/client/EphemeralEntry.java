package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import synod.client.core.ClientCore;
import synod.client.core.LockTerms;
import synod.client.core.Outcome;
import synod.client.core.Registration;

/**
 * A key that exists while its client lives, for service discovery and group membership. The client
 * renews it, and creates it again with its latest value after an expiry or a deletion. If the
 * process dies, the key expires after its time to live. No cache evicts it.
 *
 * <p>If two processes register one key, the last value that either has set wins. The other process
 * restores its own value when that entry ends. If both have the same value, closing one entry
 * deletes the key until the other process has noticed, usually within one round trip.
 *
 * <p>If another client overwrites the key with a value that never expires, the next renewal takes
 * the key back.
 */
public final class EphemeralEntry implements AutoCloseable {
  /** Each renewal carries the value, on the connection that also renews the locks. */
  private static final int MAX_VALUE_BYTES = 64 << 10;

  private final Context context;

  /** Used only inside a step. */
  private Optional<Registration> registration = Optional.empty();

  private EphemeralEntry(Context context) {
    this.context = context;
  }

  static CompletableFuture<EphemeralEntry> create(Context context, LockTerms terms, byte[] value) {
    byte[] copy = checkedCopy(value);
    EphemeralEntry entry = new EphemeralEntry(context);
    return WaitFuture.of(
        context, (core, listener) -> entry.register(core, terms, copy, listener), _ -> entry);
  }

  private Runnable register(
      ClientCore core, LockTerms terms, byte[] value, Consumer<Outcome> listener) {
    registration = Optional.of(core.recipes().register(terms, value, listener));
    return registration.get()::close;
  }

  private static byte[] checkedCopy(byte[] value) {
    if (value.length > MAX_VALUE_BYTES) {
      throw new IllegalArgumentException(
          "the value of an ephemeral entry may have 64 KiB at most, not "
              + value.length
              + " bytes");
    }
    return value.clone();
  }

  /** The same as {@link #set(byte[])}, for a text in UTF-8. */
  public CompletableFuture<Void> set(String value) {
    return set(value.getBytes(UTF_8));
  }

  /**
   * Changes the value. The key exists and has an expiry at every moment of the change.
   *
   * <p>The future completes when the store has this value, or a later one of this entry. The client
   * retries during an outage and while the store is full, also if you cancel the future. The future
   * fails if the entry is closed first, or for a mistake such as a missing permission. After a
   * mistake the entry keeps its former value.
   *
   * @throws IllegalArgumentException if the value exceeds 64 KiB
   */
  public CompletableFuture<Void> set(byte[] value) {
    byte[] copy = checkedCopy(value);
    return context.ask(
        (core, listener) -> registration.orElseThrow().set(copy, listener), _ -> null);
  }

  /**
   * Deletes the key without waiting for the answer, unless another client has given it another
   * value. Later requests of this client follow the deletion. During an outage the key expires.
   */
  @Override
  public void close() {
    context.host.post(core -> registration.ifPresent(Registration::close));
  }
}
