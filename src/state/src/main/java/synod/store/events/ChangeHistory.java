package synod.store.events;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;

/**
 * The recent changes of keys, so that a client can resume a watch after a disconnection. Safe for
 * use by several threads.
 *
 * <p>The changes are packed into a few large arrays: as objects, each of them would be copied
 * several times by the garbage collector before it is dropped.
 *
 * <pre>
 *   version (8 bytes), flags (1 byte), event, database plus 1 (varint), key,
 *   the head of the record, which is empty if the key is gone,
 *   the number of its tail in the {@link HistoryValues} (varint), or 0
 * </pre>
 */
public final class ChangeHistory {
  private static final int SEGMENT_BYTES = 256 << 10;

  /**
   * The approximate number of bytes that one read scans. It bounds how long a read blocks the
   * writer.
   */
  private static final int PAGE_BYTES = 256 << 10;

  /** The approximate distance in bytes between two indexed changes of a segment. */
  private static final int INDEX_STEP = 2 << 10;

  private static final int BEGINS_SLOT = 1;
  private static final int INTERIM_DELETION = 2;

  private final Deque<Segment> segments = new ArrayDeque<>();
  private final HistoryValues values = new HistoryValues();

  /** The number that {@link #values} gave to the last change's long string, or 0 if it has none. */
  private long lastTail;

  /** The total size of the segments. */
  private long bytes;

  private volatile long memory;
  private long maxBytes = 16 << 20;

  /** The number of dropped segments, which is also the number of the oldest remaining one. */
  private long forgotten;

  /** All changes with this version and later ones are known. */
  private long knownFrom;

  /** The lowest version that a future change can have. */
  private long next;

  /** For each slot that has left out changes: its last version, and the first incomplete one. */
  private final NavigableMap<Long, Long> merged = new TreeMap<>();

  /** The changes are counted in quarters of the limit. The last two began at these versions. */
  private long previousQuarter;

  private long currentQuarter;
  private long bytesOfQuarter;

  /** A cache of encoded event names. There are only a few dozen different ones. */
  private final Map<String, Bytes> events = new LinkedHashMap<>();

  private static final class Segment {
    /** The offsets of some changes, in ascending order. */
    private final int[] index = new int[SEGMENT_BYTES / INDEX_STEP + 1];

    private int lastIndexed;
    private byte[] array;
    private int end;
    private long lastVersion;

    Segment(byte[] array) {
      this.array = array;
    }

    void indexNextChange() {
      if (end - index[lastIndexed] >= INDEX_STEP) {
        index[++lastIndexed] = end;
      }
    }

    /** Returns an offset before which all changes are older than this version. */
    int offsetBefore(long version) {
      int i = lastIndexed;
      while (i > 0 && ByteReader.of(array, index[i], end).readLong() >= version) {
        i--;
      }
      return index[i];
    }
  }

  /**
   * The position at which a reader continues.
   *
   * @param version all changes before it were read
   * @param segment the number of the segment that {@code offset} refers to, or -1 if only the
   *     version is known
   */
  public record Place(long version, long segment, int offset) {
    public static Place of(long version) {
      return new Place(version, -1, 0);
    }
  }

  /**
   * The changes that one read returns.
   *
   * @param interim those of the changes that are interim deletions
   */
  public record Page(List<KeyChange> changes, InterimDeletions interim, Place next, End end) {
    /** The boundary at which a page ends. The end of the history is also the end of a slot. */
    public enum End {
      COMMAND,
      SLOT,
      HISTORY
    }

    /** No later change has happened yet. */
    public boolean isLast() {
      return end == End.HISTORY;
    }
  }

  /** {@code next} is the least version that the next slot can have. */
  public ChangeHistory(long next) {
    restart(next);
  }

  /** Limits the history to this many bytes. The last change is kept even if it is larger. */
  public synchronized void limitTo(long limit) {
    maxBytes = limit;
  }

  /** The bytes that the history takes after the last slot. */
  public long memory() {
    return memory;
  }

  /** Forgets all changes, because slots were skipped. */
  public synchronized void restart(long nextVersion) {
    forgotten += segments.size();
    segments.clear();
    merged.clear();
    values.forgetBefore(Long.MAX_VALUE);
    bytes = 0;
    memory = 0;
    knownFrom = nextVersion;
    next = nextVersion;
  }

  /** Adds the changes of a slot. */
  public synchronized void add(List<KeyChange> changes, long nextVersion) {
    InterimDeletions interim = InterimDeletions.of(changes);
    int position = BEGINS_SLOT;
    for (int i = 0; i < changes.size(); i++) {
      KeyChange change = changes.get(i);
      if (change.isSuperseded()) {
        merged.putIfAbsent(changes.getLast().version(), change.version());
        continue;
      }
      Bytes event = events.computeIfAbsent(change.event(), Bytes::utf8);
      add(change, event, position | (interim.contains(change) ? INTERIM_DELETION : 0));
      position = 0;
    }
    values.endSlot();
    trim();
    if (memory != bytes + values.bytes()) {
      memory = bytes + values.bytes();
    }
    next = nextVersion;
    if (bytesOfQuarter >= maxBytes / 4) {
      previousQuarter = currentQuarter;
      currentQuarter = next;
      bytesOfQuarter = 0;
    }
  }

  private void add(KeyChange change, Bytes event, int flags) {
    lastTail = values.add(change);
    int size = sizeOf(change, event) + ByteWriter.varintSize(lastTail);
    Segment segment = segmentFor(size);
    segment.indexNextChange();
    ByteWriter to = new ByteWriter(segment.array, segment.end);
    encode(change, event, to.putLong(change.version()).varint(flags));
    to.varint(lastTail);
    segment.end += size;
    bytesOfQuarter += (long) size + change.record().longBytes();
    segment.lastVersion = change.version();
  }

  /**
   * Drops the oldest changes until the history is within its limit. Long strings are dropped one by
   * one, since a single segment may refer to any amount of them.
   */
  private void trim() {
    while (bytes + values.bytes() > maxBytes && !segments.isEmpty()) {
      if (values.oldestVersion() <= segments.element().lastVersion && !values.hasOnly(lastTail)) {
        forgetBefore(values.oldestVersion() + 1);
      } else if (segments.size() > 1) {
        forgetOldest();
      } else {
        return;
      }
    }
  }

  /** Treats all changes before this version as unknown. */
  public synchronized void forgetBefore(long version) {
    knownFrom = Math.max(knownFrom, version);
    values.forgetBefore(knownFrom);
    merged.headMap(knownFrom).clear();
  }

  private Segment segmentFor(int size) {
    Segment last = segments.peekLast();
    if (last != null && last.array.length - last.end >= size) {
      return last;
    }
    if (last != null && last.end < last.array.length / 8 * 7) {
      bytes -= last.array.length - last.end;
      last.array = Arrays.copyOf(last.array, last.end);
    }
    int length = Math.max(size, SEGMENT_BYTES);
    byte[] array = {};
    while (bytes + length > maxBytes && !segments.isEmpty()) {
      array = forgetOldest();
    }
    // A segment outlives several collections, so each new array would fill the old generation.
    Segment added = new Segment(array.length == length ? array : new byte[length]);
    segments.add(added);
    bytes += length;
    return added;
  }

  private byte[] forgetOldest() {
    Segment oldest = segments.remove();
    forgotten++;
    bytes -= oldest.array.length;
    forgetBefore(oldest.lastVersion + 1);
    return oldest.array;
  }

  /** The least version of a change that has not happened yet. */
  public synchronized long next() {
    return next;
  }

  /** Whether all changes with this version and later ones are known. */
  public synchronized boolean isKnown(long version) {
    return version >= knownFrom;
  }

  /**
   * Whether a reader should move on from this version before it drops out. That begins when the
   * later changes fill between a quarter and a half of the history.
   */
  public synchronized boolean isAging(long version) {
    return version < previousQuarter;
  }

  /**
   * Whether the changes before this version lead to a state that the store had. Within a slot that
   * keeps only the last value of a key, they may be a part of a transaction.
   */
  public synchronized boolean isCompleteBefore(long version) {
    Map.Entry<Long, Long> slot = merged.ceilingEntry(version);
    return slot == null || version <= slot.getValue();
  }

  /**
   * Whether a change only sets the time to live of a lock, whose value an earlier change has told.
   * A large slot may have left out that change.
   */
  public boolean isRenewal(KeyChange change) {
    Bytes head = change.record().head();
    return change.record().isPresent()
        && StoredValue.isLock(head)
        && StoredValue.token(head) < StoredValue.version(head)
        && isKnownAndCompleteBefore(change.version());
  }

  private synchronized boolean isKnownAndCompleteBefore(long version) {
    return isKnown(version) && isCompleteBefore(version);
  }

  /**
   * Returns the next changes of these keys, or empty if some of them are no longer known. If a
   * command has changed a key several times, its last change counts. A page has all changes of a
   * command or none, and it ends with a slot unless that is large.
   *
   * <p>A reader copies the values of a page at once. So the result is also empty if one command has
   * changed several of these strings that together exceed the limit of the history.
   */
  public synchronized Optional<Page> read(Place from, Predicate<Bytes> isWanted) {
    return readPage(from, isWanted).filter(this::isWithinLimit);
  }

  /** Checks the size of the page's last command, which is the only one that can be large. */
  private boolean isWithinLimit(Page page) {
    List<KeyChange> all = page.changes();
    IntSummaryStatistics lengths =
        all.stream()
            .filter(change -> change.version() == all.getLast().version())
            .mapToInt(change -> change.record().longBytes())
            .summaryStatistics();
    return lengths.getSum() <= Math.max(maxBytes, lengths.getMax());
  }

  private Optional<Page> readPage(Place from, Predicate<Bytes> isWanted) {
    if (from.version() < knownFrom) {
      return Optional.empty();
    }
    List<KeyChange> found = new ArrayList<>();
    InterimDeletions interim = new InterimDeletions();
    long version = from.version();
    long read = 0;
    long number = forgotten;
    for (Segment segment : segments) {
      if (number >= from.segment() && segment.lastVersion >= from.version()) {
        int start = number == from.segment() ? from.offset() : segment.offsetBefore(from.version());
        ByteReader reader = ByteReader.of(segment.array, start, segment.end);
        while (!reader.atEnd()) {
          int offset = segment.end - reader.remaining();
          long next = reader.readLong();
          long flags = reader.readVarint();
          Page.End end = (flags & BEGINS_SLOT) != 0 ? Page.End.SLOT : Page.End.COMMAND;
          int limit = end == Page.End.SLOT ? PAGE_BYTES / 2 : PAGE_BYTES;
          if (read + offset - start > limit && next > version) {
            Place rest = new Place(next, number, offset);
            return Optional.of(new Page(lastOfEachCommand(found), interim, rest, end));
          }
          version = Math.max(version, next);
          Optional<KeyChange> change = decode(next, reader, from, isWanted);
          read += change.isPresent() ? change.get().record().longBytes() : 0;
          change.ifPresent(found::add);
          if ((flags & INTERIM_DELETION) != 0) {
            change.ifPresent(interim::add);
          }
        }
        read += segment.end - start;
      }
      number++;
    }
    return Optional.of(
        new Page(lastOfEachCommand(found), interim, Place.of(next), Page.End.HISTORY));
  }

  /**
   * Leaves out a change of a key if the same command has changed or flushed it afterwards, or if
   * its record is gone.
   */
  public static List<KeyChange> lastOfEachCommand(List<KeyChange> changes) {
    List<KeyChange> last = new ArrayList<>(changes.size());
    Set<DatabaseKey> seen = new TreeSet<>();
    Set<Integer> flushed = new TreeSet<>();
    long version = -1;
    for (int i = changes.size() - 1; i >= 0; i--) {
      KeyChange change = changes.get(i);
      if (change.version() != version) {
        version = change.version();
        seen.clear();
        flushed.clear();
      }
      if (change.event().equals(KeyChange.ALL_DELETED)) {
        flushed.add(change.database());
      }
      boolean isObsolete =
          change.isSuperseded()
              || flushed.contains(change.database())
              || flushed.contains(KeyChange.ALL_DATABASES);
      if (change.isOfAllKeys() || (!isObsolete && seen.add(change.databaseKey()))) {
        last.add(change);
      }
    }
    Collections.reverse(last);
    return last;
  }

  private static int sizeOf(KeyChange change, Bytes event) {
    return Long.BYTES
        + 1 // the flags
        + ByteWriter.bytesSize(event)
        + ByteWriter.varintSize(change.database() + 1L)
        + ByteWriter.bytesSize(change.key())
        + ByteWriter.bytesSize(change.record().head());
  }

  private static void encode(KeyChange change, Bytes event, ByteWriter to) {
    to.bytes(event).varint(change.database() + 1L).bytes(change.key());
    to.bytes(change.record().head());
  }

  /** Reads a change, and copies it only if its key is wanted and it is not before the start. */
  private Optional<KeyChange> decode(
      long version, ByteReader from, Place start, Predicate<Bytes> isWanted) {
    ByteReader event = from.readPart();
    int database = (int) from.readVarint() - 1;
    Bytes key = from.readBytes();
    ByteReader record = from.readPart();
    long tail = from.readVarint();
    if (version < start.version() || (key.size() > 0 && !isWanted.test(key))) {
      return Optional.empty();
    }
    Bytes head = record.readRest();
    KeyRecord whole = tail == 0 ? KeyRecord.of(head) : KeyRecord.of(head, values.get(tail));
    KeyChange change = new KeyChange(version, event.readRest().utf8(), database, key, whole);
    return Optional.of(change).filter(found -> found.isOfAllKeys() || isWanted.test(key));
  }
}
