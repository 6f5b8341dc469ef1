package synod.server.call;

import java.util.Collection;
import synod.base.Bytes;
import synod.store.log.Command;

/**
 * Follows the commands of a client with {@code CLIENT TRACKING}, to learn which keys it may have in
 * its cache.
 */
public interface ClientTracker {
  /** Starts a command of the client. */
  void start(Call call, Runnable handler);

  /** Whether the reads of the command that starts now are tracked. */
  boolean tracksReads();

  /** A reply with the values of these keys is written in this step of the event loop. */
  void track(Collection<Bytes> read);

  /** The call is about to send this command to the log. */
  void writes(Call call, Command command);

  /** Ends the cache without waiting for writes, which may hang, and again after their replies. */
  void distrust();

  /** The id in {@code REDIRECT}, or 0. */
  long redirect();

  /** The flags in {@code CLIENT LIST}. */
  String flags();
}
