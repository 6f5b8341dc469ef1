package synod.server.tracking;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import synod.base.Bytes;
import synod.gateway.Pipeline;

/**
 * The reads of a tracking client, until their replies are written. A read that a write has
 * overtaken answers from its position in the log ({@link Pipeline}), so its keys may have changed
 * by the time of its reply. This class finds these keys. Other reads answer from the present state.
 */
final class PendingReads {
  private final KeyIndex index;
  private final long client;
  private final Deque<Read> notOvertaken = new ArrayDeque<>(2);
  private final Deque<Read> overtaken = new ArrayDeque<>(2);

  /** The keys of the overtaken reads. */
  private Map<Bytes, Key> keys = new HashMap<>();

  private static final class Key {
    private int reads;

    /** The version of its last change since a read of it was overtaken, or 0. */
    private long changedAt;
  }

  private static final class Read {
    private final Pipeline.Read inPipeline;
    private final List<Bytes> keys;
    private boolean haveAllChanged;
    private boolean hasEnded;

    Read(Pipeline.Read inPipeline, List<Bytes> keys) {
      this.inPipeline = inPipeline;
      this.keys = keys;
    }
  }

  /** {@code index} gets the keys whose changes this class must be told of. */
  PendingReads(KeyIndex index, long client) {
    this.index = index;
    this.client = client;
  }

  /** {@code cached}: the keys whose values the client may keep. */
  void add(Pipeline.Read read, List<Bytes> cached) {
    notOvertaken.add(new Read(read, cached));
  }

  /**
   * A write begins. The result tells whether a read before it, whose reply is not written yet, may
   * show the change with a given version.
   */
  LongPredicate overtake() {
    while (!notOvertaken.isEmpty()) {
      overtaken.add(notOvertaken.remove());
      overtaken.getLast().keys.forEach(this::follow);
    }
    Read last = overtaken.peekLast(); // its position is the latest
    return version -> last != null && !last.hasEnded && !last.inPipeline.precedes(version);
  }

  private void follow(Bytes name) {
    if (keys.computeIfAbsent(name, unseen -> new Key()).reads++ == 0) {
      index.add(name, client);
    }
  }

  boolean areOvertaken() {
    return !overtaken.isEmpty();
  }

  void changed(Bytes name, long version) {
    Key key = keys.get(name);
    if (key != null) {
      key.changedAt = version;
    }
  }

  void allChanged() {
    overtaken.forEach(read -> read.haveAllChanged = true);
  }

  /** The reply of the oldest read is written. Returns the keys that it may show with old values. */
  List<Bytes> endOldest() {
    Read read = overtaken.poll();
    if (read == null) {
      notOvertaken.poll();
      return List.of();
    }
    read.hasEnded = true;
    List<Bytes> outdated = new ArrayList<>(0);
    for (Bytes name : read.keys) {
      Key key = Objects.requireNonNull(keys.get(name));
      if (read.haveAllChanged || read.inPipeline.precedes(key.changedAt)) {
        outdated.add(name);
      }
      if (--key.reads == 0) {
        keys.remove(name);
        index.remove(name, client);
      }
    }
    keys = overtaken.isEmpty() ? new HashMap<>() : keys;
    return List.copyOf(outdated);
  }

  void close() {
    keys.keySet().forEach(name -> index.remove(name, client));
  }
}
