package synod.storage.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Run;
import synod.storage.log.Segments.Segment;

/**
 * Records of a {@link Log} that are written and synced together (group commit). One checksum covers
 * them all, so a crash leaves the whole group or none of it.
 *
 * <pre>
 *   group     length of the records (4 bytes), CRC32C of all that follows (4), tag (8), records
 *   accepted  4, level (1), slot (8), ballot (12), batch
 *   learned   5, level (1), slot (8), batch
 *   state     3, see {@link LogState}: the last record of each group
 *   batch     time (8), time of day (8), length of the rest (4), {@link Run}, commands
 * </pre>
 *
 * <p>Logs without levels have the kinds 1 for accepted and 2 for learned batches, without the
 * level.
 *
 * <p>Groups have consecutive numbers, which their {@link #tag} contains. Each group begins at a
 * multiple of {@link #ALIGNMENT} bytes.
 */
public final class RecordGroup {
  static final int HEADER = 2 * Integer.BYTES + Long.BYTES;
  static final int ALIGNMENT = 64;
  static final byte STATE = 3;

  private static final byte ACCEPTED_WITHOUT_LEVEL = 1;
  private static final byte LEARNED_WITHOUT_LEVEL = 2;
  private static final byte ACCEPTED = 4;
  private static final byte LEARNED = 5;

  private static final int INITIAL_CAPACITY = 64 << 10;
  private static final int MAX_KEPT_CAPACITY = 4 << 20;
  private static final int BATCH_HEADER = 2 * Long.BYTES + Integer.BYTES;

  private ByteBuffer bytes = empty(INITIAL_CAPACITY);
  private final List<BatchLocation> locations = new ArrayList<>();
  private long highest;

  /**
   * What stands before a batch.
   *
   * @param ballot the ballot at which the batch was accepted; {@link Ballot#NONE} if it was learned
   */
  record Header(long slot, Ballot ballot, byte level) {
    boolean isAccepted() {
      return !ballot.equals(Ballot.NONE);
    }

    private void put(ByteBuffer to) {
      to.put(isAccepted() ? ACCEPTED : LEARNED).put(level).putLong(slot);
      if (isAccepted()) {
        LogState.putBallot(to, ballot);
      }
    }

    /** Reads what follows the kind of the record. */
    static Header get(byte kind, ByteBuffer from) {
      boolean hasLevel = kind != ACCEPTED_WITHOUT_LEVEL && kind != LEARNED_WITHOUT_LEVEL;
      byte level = hasLevel ? from.get() : Level.FIRST;
      long slot = from.getLong();
      boolean isAccepted = kind == ACCEPTED || kind == ACCEPTED_WITHOUT_LEVEL;
      return new Header(slot, isAccepted ? LogState.getBallot(from) : Ballot.NONE, level);
    }
  }

  /**
   * The place of a batch in the log: in memory until its group is written, then in a segment.
   * Thread-safe.
   */
  public static final class BatchLocation {
    private final Ballot ballot;
    final byte level;
    final int size;
    final int checksum;
    long offset;
    @Nullable Segment segment;
    private volatile @Nullable Batch batch;

    BatchLocation(Header header, long offset, int size, int checksum) {
      this.ballot = header.ballot();
      this.level = header.level();
      this.offset = offset;
      this.size = size;
      this.checksum = checksum;
    }

    private static BatchLocation inMemory(Header header, Batch batch, int offset, int checksum) {
      int size = BATCH_HEADER + length(batch);
      BatchLocation location = new BatchLocation(header, offset, size, checksum);
      location.batch = batch;
      return location;
    }

    /** The location of the encoded batch at the position of {@code from}, which moves after it. */
    static BatchLocation onDisk(Header header, Segment segment, ByteBuffer from) {
      int offset = from.position();
      int size = BATCH_HEADER + from.getInt(offset + 2 * Long.BYTES);
      from.position(offset + size);
      BatchLocation location =
          new BatchLocation(header, offset, size, checksum(from, offset, offset + size));
      location.segment = segment;
      return location;
    }

    /** The ballot at which the batch was accepted; {@link Ballot#NONE} if it was learned. */
    public Ballot ballot() {
      return ballot;
    }

    /** See {@link Batch#size}. */
    int size() {
      return size - Integer.BYTES - Run.size(level);
    }

    /** Whether the batch is in a segment. From then on, no field changes. */
    boolean isWritten() {
      return batch == null;
    }

    private void written(Segment where, long groupOffset) {
      segment = where;
      offset += groupOffset;
      batch = null;
    }

    /**
     * Returns the batch, or nothing if its segment was released. May wait for the disk.
     *
     * @throws StoreException if the disk does not return what was written
     */
    public Optional<Batch> read() {
      Batch inMemory = batch;
      if (inMemory != null) {
        return Optional.of(inMemory);
      }
      Segment from = segment;
      if (from == null) {
        throw new IllegalStateException("a batch that is neither in memory nor on disk");
      }
      ByteBuffer encoded = from.read(offset, size);
      if (from.isReleased()) {
        return Optional.empty();
      }
      if (checksum(encoded, 0, size) != checksum) {
        throw new StoreException(
            from.path() + " is damaged at byte " + offset + ": check the disk");
      }
      return Optional.of(decode(encoded));
    }

    private Batch decode(ByteBuffer from) {
      long time = from.getLong();
      long timeOfDay = from.getLong();
      byte[] commands = new byte[from.getInt() - Run.size(level)];
      Run run = Run.decode(level, from);
      from.get(commands);
      return new Batch(level, time, timeOfDay, run, Bytes.of(commands));
    }
  }

  /** It includes the run, so an earlier version finds the next record, and refuses the level. */
  private static int length(Batch batch) {
    return Run.size(batch.level()) + batch.commands().size();
  }

  private static ByteBuffer empty(int capacity) {
    return ByteBuffer.allocateDirect(capacity).position(HEADER);
  }

  boolean isEmpty() {
    return locations.isEmpty();
  }

  int size() {
    return bytes.position();
  }

  /** The highest slot of any batch in the group. */
  long highest() {
    return highest;
  }

  BatchLocation accept(Acceptance acceptance) {
    return put(acceptance.slot(), acceptance.ballot(), acceptance.batch());
  }

  BatchLocation learn(long slot, Batch batch) {
    return put(slot, Ballot.NONE, batch);
  }

  private BatchLocation put(long slot, Ballot ballot, Batch batch) {
    ensureRoom(2 + Long.BYTES + LogState.BALLOT_SIZE + BATCH_HEADER + length(batch));
    Header header = new Header(slot, ballot, (byte) batch.level());
    header.put(bytes);
    int offset = bytes.position();
    bytes.putLong(batch.time()).putLong(batch.timeOfDay());
    bytes.putInt(length(batch)).put(batch.run().encode(batch.level()).array());
    bytes.put(batch.commands().array());
    highest = Math.max(highest, slot);
    BatchLocation location =
        BatchLocation.inMemory(header, batch, offset, checksum(bytes, offset, bytes.position()));
    locations.add(location);
    return location;
  }

  private void ensureRoom(int more) {
    if (bytes.remaining() < more) {
      int needed = Math.addExact(bytes.position(), more);
      int capacity = (int) Math.min(2L * needed, Integer.MAX_VALUE);
      bytes = ByteBuffer.allocateDirect(capacity).put(bytes.flip());
    }
  }

  /** Adds the last record, and returns the size of the group. Nothing may be added after this. */
  int finish(LogState state) {
    ensureRoom(1 + state.size() + ALIGNMENT);
    bytes.put(STATE);
    state.put(bytes);
    bytes.putInt(0, bytes.position() - HEADER);
    while (bytes.position() % ALIGNMENT != 0) {
      bytes.put((byte) 0);
    }
    return bytes.position();
  }

  /** The bytes of the finished group, ready to be written. */
  ByteBuffer encode(long tag) {
    int end = HEADER + bytes.getInt(0);
    bytes.putLong(2 * Integer.BYTES, tag);
    bytes.putInt(Integer.BYTES, checksum(bytes, 2 * Integer.BYTES, end));
    return bytes.flip();
  }

  /**
   * Converts the number of a group to its tag on disk, and a tag back to the number.
   *
   * <p>A start looks for whole groups after the end of the log. Old bytes of a reused file are
   * there, among them values of clients. The tag proves that a group belongs to this segment of
   * this directory, since no client knows the {@code secret}.
   */
  static long tag(long secret, long segment, long number) {
    return number ^ secret ^ segment * 0x9e3779b97f4a7c15L;
  }

  static int checksum(ByteBuffer bytes, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate().limit(to).position(from));
    return (int) crc.getValue();
  }

  /** The group is in this segment, and begins at the offset. */
  void written(Segment segment, long offset) {
    locations.forEach(location -> location.written(segment, offset));
  }

  /** Empties the group for its next use. Releases a large buffer. */
  void clear() {
    locations.clear();
    highest = 0;
    bytes =
        bytes.capacity() > MAX_KEPT_CAPACITY
            ? empty(INITIAL_CAPACITY)
            : bytes.clear().position(HEADER);
  }
}
