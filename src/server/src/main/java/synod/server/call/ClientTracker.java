package synod.server.call;

import java.util.Collection;
import synod.base.Bytes;
import synod.gateway.Pipeline;
import synod.store.keys.Query;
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

  /** Tracks keys that were read. Their reply must be written in the same step of the event loop. */
  void track(Collection<Bytes> read);

  /** The call has begun this read. A later write may give it a position in the log. */
  void reads(Call call, Pipeline.Read read, Query query);

  /** The call is about to send this command to the log. */
  void writes(Call call, Command command);

  /**
   * Invalidates the client's whole cache now, and again after its writes in flight, which may hang.
   */
  void distrust();

  /** The id in {@code REDIRECT}, or 0. */
  long redirect();

  /** The flags in {@code CLIENT LIST}. */
  String flags();
}
