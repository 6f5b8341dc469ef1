package synod.client.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Follows the strings under a prefix. It reads them all, and then watches from the version of that
 * read. Changes are passed on only at a mark, so the listener never sees a part of a transaction.
 * After a gap it reads again, while the watch goes on.
 */
public final class PrefixMirror {
  private final ClientCore core;
  private final String prefix;
  private final Listener listener;
  private final Timers.Timer retry;
  private final Backoff backoff = new Backoff();

  /** The last change of each key that the listener does not have yet. */
  private final Map<String, WatchEvent.Changed> pending = new LinkedHashMap<>();

  /** The version of a flush that precedes all pending changes, or 0. */
  private long pendingFlush;

  /** The version of the mark that follows all pending changes, or 0. */
  private long mark;

  /** The listener has all changes below this version. */
  private long version;

  private Optional<Subscription> subscription = Optional.empty();
  private Optional<Request> read = Optional.empty();
  private Optional<Freshness> freshness = Optional.empty();
  private boolean isClosed;

  /** Keeps the copy. */
  public interface Listener {
    /**
     * Takes the copy from one state of the store to a later one.
     *
     * @param isComplete whether all keys that the changes do not name are gone
     * @param changes one for each key; without a value if the key is gone
     */
    void update(boolean isComplete, List<WatchEvent.Changed> changes);

    /** A read or the watch has failed. Returns whether to retry; if not, the mirror ends. */
    boolean retries(Outcome failure);
  }

  PrefixMirror(ClientCore core, String prefix, Listener listener) {
    this.core = core;
    this.prefix = prefix;
    this.listener = listener;
    this.retry = core.timers.timer(this::read);
    read();
  }

  /**
   * Tells the listener until when the copy counts as current: see {@link Freshness}. Each call
   * follows the updates that it covers. Call this in the step that has created the mirror.
   */
  public PrefixMirror reportingFreshness(LongConsumer until) {
    freshness = Optional.of(core.probes.add(new Freshness(core, this::isUpToDate, until)));
    return this;
  }

  private boolean isUpToDate() {
    return read.isEmpty()
        && subscription.filter(Subscription::isConfirmed).isPresent()
        && pendingFlush < version
        && pending.values().stream().allMatch(change -> change.version() < version);
  }

  public void close() {
    isClosed = true;
    freshness.ifPresent(Freshness::close);
    stopReading();
    subscription.ifPresent(Subscription::close);
  }

  // ---------------------------------------------------------------- reading

  private void stopReading() {
    read.ifPresent(core.requests::withdraw);
    retry.stop();
  }

  private void read() {
    stopReading();
    Request query = Request.query(Request.words("SYNOD", "ENTRIES", prefix), this::answered);
    read = Optional.of(core.requests.submit(query));
  }

  private void answered(Outcome outcome) {
    if (outcome instanceof Outcome.Done done) {
      replace((List<?>) done.reply());
      freshness.ifPresent(copy -> copy.confirm(done.sentAt()));
    } else {
      readLater(outcome);
    }
  }

  private void readLater(Outcome failure) {
    if (listener.retries(failure)) {
      core.warnOfRetry("follow the keys under " + prefix, failure);
      retry.start(backoff.next());
    } else {
      close();
    }
  }

  private void replace(List<?> reply) {
    read = Optional.empty();
    version = (Long) reply.get(0);
    List<WatchEvent.Changed> entries = new ArrayList<>();
    for (int i = 1; i < reply.size(); i += 3) {
      Optional<byte[]> value = Optional.of((byte[]) reply.get(i + 2));
      entries.add(
          new WatchEvent.Changed(Replies.text(reply.get(i)), (Long) reply.get(i + 1), value));
    }
    listener.update(true, entries);
    if (subscription.isEmpty() && !isClosed) {
      var target =
          new Subscription.Target(prefix, true, version, Subscription.Detail.VALUES_AND_MARKS);
      subscription = Optional.of(core.watch(target, this::receive));
    }
    publish();
  }

  // ---------------------------------------------------------------- changes

  private void receive(WatchEvent event) {
    mark = 0;
    switch (event) {
      case WatchEvent.Changed change -> pending.put(change.key(), change);
      case WatchEvent.Deleted gone ->
          pending.put(
              gone.key(), new WatchEvent.Changed(gone.key(), gone.version(), Optional.empty()));
      case WatchEvent.AllDeleted _ -> {
        pending.clear();
        pendingFlush = event.version();
      }
      case WatchEvent.Mark _ -> {
        mark = event.version();
        backoff.reset();
        publish();
      }
      case WatchEvent.Refused refused -> {
        subscription = Optional.empty();
        readLater(new Outcome.Refused(refused.failure()));
      }
      case WatchEvent.Began _, WatchEvent.Lost _ -> {
        pending.clear();
        pendingFlush = 0;
        read();
      }
    }
  }

  /** The last read may be ahead of the watch, and then includes some of the pending changes. */
  private void publish() {
    if (read.isPresent() || mark <= version) {
      return;
    }
    boolean isFlushed = pendingFlush != 0 && pendingFlush >= version;
    pending.values().removeIf(change -> change.version() < version);
    if (isFlushed || !pending.isEmpty()) {
      listener.update(isFlushed, List.copyOf(pending.values()));
    }
    pending.clear();
    pendingFlush = 0;
    version = mark;
  }
}
