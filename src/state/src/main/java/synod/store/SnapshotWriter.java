package synod.store;

import java.util.Optional;
import java.util.zip.CRC32C;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Snapshot;
import synod.store.encoding.ByteWriter;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.Hash64;
import synod.store.tables.Records;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * Writes a snapshot, the state at one slot, piece by piece while the state changes. A replica
 * starts from the same bytes that it sends to a peer and that a backup contains.
 *
 * <pre>
 *   title     16 bytes; the last one is the version of the format
 *   block     length of the records (4 bytes), its complement (4),
 *             CRC32C of the rest (4), table code (1), records
 *   ...
 *   end       length 0, its complement, CRC32C, slot (8 bytes), id (8)
 * </pre>
 *
 * The id is a hash over all blocks. Snapshots of the same slot may differ between replicas, because
 * the order of the blocks depends on the changes in the meantime.
 */
public final class SnapshotWriter implements AutoCloseable {
  /** Format 3 may have tables that version 0.3.0 lacks. Otherwise it is the same as format 2. */
  static final Bytes TITLE = Bytes.utf8("Synod snapshot 3");

  /** Below {@link Level#THIRD_SNAPSHOT_FORMAT}, so that the version of that level can read it. */
  static final Bytes OLD_TITLE = Bytes.utf8("Synod snapshot 2");

  static final int BLOCK_HEADER = 3 * Integer.BYTES;

  private final FrozenLeaves leaves;
  private final StateSummary summary;
  private final long maxBacklog;
  private long id;
  private long written;
  private boolean ended;

  /** Begins a snapshot of the present state. The caller has to close it. */
  public SnapshotWriter(Tables tables) {
    this(tables, Long.MAX_VALUE);
  }

  /** The same with a bound for the {@link #backlog}, beyond which {@link #next} fails. */
  public SnapshotWriter(Tables tables, long maxBacklog) {
    this.maxBacklog = maxBacklog;
    synchronized (tables) {
      this.leaves = tables.leaves(maxBacklog);
      this.summary = StateSummary.read(tables);
    }
  }

  /** The summary of the state in the snapshot. */
  public StateSummary summary() {
    return summary;
  }

  /** See {@link FrozenLeaves#backlog}. */
  public long backlog() {
    return leaves.backlog();
  }

  /** Whether the backlog has reached half of its bound. */
  public boolean isFallingBehind() {
    return backlog() > maxBacklog / 2;
  }

  /** Returns the next piece, or empty at the end. */
  public Optional<Bytes> next() {
    Optional<Bytes> piece = ended ? Optional.empty() : Optional.of(piece());
    written += piece.map(Bytes::size).orElse(0);
    return piece;
  }

  private Bytes piece() {
    if (written == 0) {
      return summary.level() >= Level.THIRD_SNAPSHOT_FORMAT ? TITLE : OLD_TITLE;
    }
    Optional<Records> records = leaves.next();
    ended = records.isEmpty();
    return records.map(this::block).orElseGet(this::end);
  }

  private Bytes block(Records records) {
    int length = records.packed().size();
    byte[] block = new byte[BLOCK_HEADER + 1 + length];
    new ByteWriter(block, BLOCK_HEADER).putByte(records.table().code()).raw(records.packed());
    id = nextId(id, putHeader(length, block));
    return Bytes.of(block);
  }

  private Bytes end() {
    byte[] block = new byte[BLOCK_HEADER + 2 * Long.BYTES];
    new ByteWriter(block, BLOCK_HEADER).putLong(summary.applied()).putLong(id);
    putHeader(0, block);
    return Bytes.of(block);
  }

  /** Returns the checksum of the bytes after the header. */
  private static long putHeader(int length, byte[] block) {
    long checksum = checksum(block, BLOCK_HEADER, block.length - BLOCK_HEADER);
    new ByteWriter(block, 0).putInt(length).putInt(~length).putInt((int) checksum);
    return checksum;
  }

  /** Returns a checksum that is never negative. */
  static long checksum(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return crc.getValue();
  }

  static long nextId(long id, long checksum) {
    return Hash64.mix(id, checksum);
  }

  /** The name of the snapshot. Valid once the last piece has been read. */
  public Snapshot name() {
    return new Snapshot(summary.applied(), id, written);
  }

  @Override
  public void close() {
    leaves.close();
  }
}
