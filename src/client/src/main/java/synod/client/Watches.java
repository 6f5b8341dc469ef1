package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import synod.client.RespSocket.Failure;
import synod.client.RespSocket.Push;

/**
 * The watches of a client. Each knows the last version that it has seen, and continues there on the
 * next connection. The replica then sends the changes of that version again, which are dropped
 * here.
 */
final class Watches {
  private final Set<Entry> entries = new LinkedHashSet<>();
  private final Executor callbacks;

  Watches(Executor callbacks) {
    this.callbacks = callbacks;
  }

  /** One watch. */
  static final class Entry {
    private final String key;
    private final boolean isPrefix;
    private final WatchListener listener;
    private long version;

    /** Changes since the version are missing. The next confirmation tells where to go on. */
    private boolean isBehind;

    /**
     * The present connection has confirmed the watch. Messages before that belong to other watches;
     * the changes that this one has missed come later.
     */
    private boolean isConfirmed;

    /** The keys whose change of this version has arrived. */
    private final Set<String> seen = new HashSet<>();

    Entry(String key, boolean isPrefix, long version, WatchListener listener) {
      this.key = key;
      this.isPrefix = isPrefix;
      this.version = version;
      this.listener = listener;
    }

    private PendingRequest request() {
      List<Object> arguments = new ArrayList<>(List.of("SYNOD", "WATCH"));
      arguments.addAll(isPrefix ? List.of("PREFIX", key) : List.of(key));
      arguments.addAll(version > 0 && !isBehind ? List.of("FROM", version) : List.of());
      isConfirmed = false;
      PendingRequest request = PendingRequest.internal(arguments.toArray());
      request.watch = Optional.of(this);
      return request;
    }

    /** The request to end all watches of these keys. */
    PendingRequest end() {
      return isPrefix
          ? PendingRequest.internal("SYNOD", "UNWATCH", "PREFIX", key)
          : PendingRequest.internal("SYNOD", "UNWATCH", key);
    }

    private boolean covers(String other) {
      return isPrefix ? other.startsWith(key) : other.equals(key);
    }

    private void goOnAt(long next) {
      version = next;
      seen.clear();
    }

    /** Whether a change is new. */
    private boolean see(String changed, long at) {
      if (at > version) {
        goOnAt(at);
      }
      return at == version && seen.add(changed);
    }
  }

  synchronized void add(Entry entry) {
    entries.add(entry);
  }

  /** Returns whether that was the last watch of these keys. */
  synchronized boolean remove(Entry entry) {
    return entries.remove(entry)
        && entries.stream()
            .noneMatch(other -> other.key.equals(entry.key) && other.isPrefix == entry.isPrefix);
  }

  synchronized long version(Entry entry) {
    return entry.version;
  }

  synchronized PendingRequest request(Entry entry) {
    return entry.request();
  }

  /** What a new connection has to watch. */
  synchronized List<Entry> all() {
    return List.copyOf(entries);
  }

  static boolean isConfirmation(Push push) {
    String kind = text(push.items().get(0));
    return kind.equals("watch") || kind.equals("unwatch");
  }

  private static String text(Object item) {
    return new String((byte[]) item, UTF_8);
  }

  /**
   * A replica has answered a request to watch.
   *
   * @return whether the request must be sent again, since its version was too old
   * @throws IOException if another replica must be asked
   */
  synchronized boolean mustRepeat(Entry entry, Object reply) throws IOException {
    if (reply instanceof Failure failure) {
      return mustRepeat(entry, failure);
    }
    long next = (Long) ((Push) reply).items().get(2);
    entry.isConfirmed = true;
    if (entry.isBehind) {
      entry.isBehind = false;
      entry.goOnAt(next);
      lost(entry);
    }
    entry.version = entry.version == 0 ? next : entry.version;
    return false;
  }

  private boolean mustRepeat(Entry entry, Failure failure) throws IOException {
    if (failure.is(ErrorCode.BUSY) || failure.is(ErrorCode.UNKNOWN)) {
      throw new IOException("cannot watch: " + failure.text());
    }
    entry.isBehind = failure.is(ErrorCode.TOOOLD);
    if (!entry.isBehind && entries.remove(entry)) {
      NotDoneException reason = new NotDoneException(failure);
      callbacks.execute(() -> entry.listener.failed(reason));
    }
    return entry.isBehind;
  }

  private void lost(Entry entry) {
    long version = entry.version;
    callbacks.execute(() -> entry.listener.lost(version));
  }

  synchronized void receive(Push push) {
    List<Object> items = push.items();
    String kind = text(items.get(0));
    if (kind.equals("lost")) {
      for (Entry entry : entries) {
        if (entry.isConfirmed) {
          entry.goOnAt((Long) items.get(1));
          lost(entry);
        }
      }
    } else if (kind.equals("all-gone")) {
      long version = (Long) items.get(1);
      matching("", version, true)
          .forEach(entry -> callbacks.execute(() -> entry.listener.allDeleted(version)));
    } else if (kind.equals("set") || kind.equals("gone")) {
      receive(text(items.get(1)), (Long) items.get(2), items.size() > 3 ? items.get(3) : null);
    }
  }

  private void receive(String key, long version, @Nullable Object value) {
    Optional<Value> next =
        value instanceof byte[] bytes ? Optional.of(new Value(version, bytes)) : Optional.empty();
    for (Entry entry : matching(key, version, false)) {
      callbacks.execute(
          () -> {
            if (value == null) {
              entry.listener.deleted(key, version);
            } else {
              entry.listener.changed(key, version, next);
            }
          });
    }
  }

  private List<Entry> matching(String key, long version, boolean ofAllKeys) {
    List<Entry> found = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.isConfirmed
          && (ofAllKeys || entry.covers(key))
          && entry.see(ofAllKeys ? "\0all" : key, version)) {
        found.add(entry);
      }
    }
    return found;
  }
}
