package synod.storage.log;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.paxos.Ballot;
import synod.storage.log.RecordGroup.BatchLocation;
import synod.storage.log.RecordGroup.Header;
import synod.storage.log.Segments.Segment;

/**
 * The locations of batches by slot. Not safe for use by several threads.
 *
 * <p>The log retains some 200,000 slots, and an entry of a map takes 112 bytes or more. So the
 * locations of written batches are packed into pages of arrays, where each takes about 26 bytes.
 */
final class SlotIndex {
  private static final int PAGE_SLOTS = 256;

  /** Locations that may still change. They take precedence over those in the pages. */
  private final TreeMap<Long, BatchLocation> unpacked = new TreeMap<>();

  /** By their first slots. */
  private final TreeMap<Long, Page> pages = new TreeMap<>();

  /** Equal ballots share this object, since each message brings its own copy. */
  private Ballot lastBallot = Ballot.NONE;

  private static final class Page {
    /** Null for a slot without a batch. */
    private final @Nullable Segment[] segments = new Segment[PAGE_SLOTS];

    private final Ballot[] ballots = new Ballot[PAGE_SLOTS];
    private final byte[] levels = new byte[PAGE_SLOTS];
    private final long[] offsets = new long[PAGE_SLOTS];
    private final int[] sizes = new int[PAGE_SLOTS];
    private final int[] checksums = new int[PAGE_SLOTS];
  }

  SlotIndex(Map<Long, BatchLocation> locations) {
    locations.forEach(this::put);
  }

  /** Adds or replaces the location of a slot. */
  void put(long slot, BatchLocation location) {
    while (!unpacked.isEmpty() && unpacked.firstEntry().getValue().isWritten()) {
      Map.Entry<Long, BatchLocation> first = unpacked.pollFirstEntry();
      pack(first.getKey(), first.getValue());
    }
    unpacked.put(slot, location);
  }

  private void pack(long slot, BatchLocation location) {
    if (!lastBallot.equals(location.ballot())) {
      lastBallot = location.ballot();
    }
    int i = indexOf(slot);
    Page page = pages.computeIfAbsent(slot - i, first -> new Page());
    page.segments[i] = location.segment;
    page.ballots[i] = lastBallot;
    page.levels[i] = location.level;
    page.offsets[i] = location.offset;
    page.sizes[i] = location.size;
    page.checksums[i] = location.checksum;
  }

  Optional<BatchLocation> get(long slot) {
    BatchLocation recent = unpacked.get(slot);
    if (recent != null) {
      return Optional.of(recent);
    }
    int i = indexOf(slot);
    Page page = pages.get(slot - i);
    if (page == null || page.segments[i] == null) {
      return Optional.empty();
    }
    Header header = new Header(slot, page.ballots[i], page.levels[i]);
    var location = new BatchLocation(header, page.offsets[i], page.sizes[i], page.checksums[i]);
    location.segment = page.segments[i];
    return Optional.of(location);
  }

  /** The lowest slot from this one on that has a batch. */
  OptionalLong ceiling(long from) {
    Long recent = unpacked.ceilingKey(from);
    for (Map.Entry<Long, Page> page : pages.tailMap(from - indexOf(from)).entrySet()) {
      long first = page.getKey();
      for (int i = first < from ? indexOf(from) : 0; i < PAGE_SLOTS; i++) {
        if (page.getValue().segments[i] != null) {
          return OptionalLong.of(recent == null ? first + i : Math.min(recent, first + i));
        }
      }
    }
    return recent == null ? OptionalLong.empty() : OptionalLong.of(recent);
  }

  /** Removes this slot and all lower ones. */
  void truncate(long slot) {
    unpacked.headMap(slot, true).clear();
    int last = indexOf(slot);
    pages.headMap(slot - last).clear();
    Page page = pages.get(slot - last);
    if (page != null) {
      for (int i = 0; i <= last; i++) {
        page.segments[i] = null;
      }
    }
  }

  private static int indexOf(long slot) {
    return Math.floorMod(slot, PAGE_SLOTS);
  }
}
