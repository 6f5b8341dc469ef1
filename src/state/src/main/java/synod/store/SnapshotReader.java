package synod.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.tables.Records;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Reads a snapshot piece by piece and verifies every byte. {@link SnapshotWriter} has the format.
 */
public final class SnapshotReader {
  /** Leaves room for a leaf with a single value of 512 MiB, the longest that Redis permits. */
  private static final int MAX_BLOCK = 1 << 30;

  private final Consumer<Records> records;
  private final List<Bytes> unread = new ArrayList<>();

  /** What the unread block still lacks. Its pieces are joined once, since it may have thousands. */
  private long missing;

  private boolean titleRead;
  private boolean ended;
  private long slot;
  private long id;
  private long read;

  SnapshotReader(Consumer<Records> records) {
    this.records = records;
  }

  /** Creates a reader that only verifies the snapshot. */
  public static SnapshotReader checking() {
    return new SnapshotReader(ignored -> {});
  }

  /** Creates a reader that hands over the records of each block. */
  public static SnapshotReader to(Consumer<Records> records) {
    return new SnapshotReader(records);
  }

  /** Creates a reader that fills empty tables. */
  public static SnapshotReader into(Tables tables) {
    return new SnapshotReader(tables::put);
  }

  /**
   * Reads the next piece.
   *
   * @throws MalformedException if the snapshot is damaged
   */
  public void accept(Bytes piece) {
    int from = 0;
    // Only the block that two pieces share is joined. The others are read where they are.
    while (!unread.isEmpty() && from < piece.size()) {
      int part = (int) Math.min(missing, piece.size() - from);
      unread.add(Bytes.of(Arrays.copyOfRange(piece.array(), from, from + part)));
      from += part;
      read += part;
      missing -= part;
      if (missing == 0) {
        readBlocks(takeUnread(), 0);
      }
    }
    if (from < piece.size()) {
      read += piece.size() - from;
      readBlocks(piece.array(), from);
    }
  }

  private void readBlocks(byte[] all, int first) {
    int from = first;
    for (int length = readNext(all, from); length > 0; length = readNext(all, from)) {
      from += length;
    }
    if (from < all.length) {
      unread.add(Bytes.of(Arrays.copyOfRange(all, from, all.length)));
    }
  }

  private byte[] takeUnread() {
    ByteWriter joined = new ByteWriter(unread.stream().mapToInt(Bytes::size).sum());
    unread.forEach(joined::raw);
    unread.clear();
    return joined.done().array();
  }

  /** Reads the title or a block. Returns its length, or 0 if bytes are still missing. */
  private int readNext(byte[] all, int from) {
    int available = all.length - from;
    if (ended && available > 0) {
      throw new MalformedException("unexpected bytes after the end of the snapshot");
    }
    missing =
        (long) (titleRead ? SnapshotWriter.BLOCK_HEADER : SnapshotWriter.TITLE.size()) - available;
    if (missing > 0) {
      return 0;
    }
    if (!titleRead) {
      return readTitle(all);
    }
    ByteReader header = ByteReader.of(all, from, from + SnapshotWriter.BLOCK_HEADER);
    int length = header.readInt();
    if (header.readInt() != ~length || length < 0 || length > MAX_BLOCK) {
      throw new MalformedException("damaged block length after byte " + (read - available));
    }
    int bodyLength = length == 0 ? 2 * Long.BYTES : length + 1;
    if (available - SnapshotWriter.BLOCK_HEADER < bodyLength) {
      missing = (long) SnapshotWriter.BLOCK_HEADER + bodyLength - available;
      return 0;
    }
    int start = from + SnapshotWriter.BLOCK_HEADER;
    long checksum = SnapshotWriter.checksum(all, start, bodyLength);
    if ((int) checksum != header.readInt()) {
      throw new MalformedException("damaged block after byte " + (read - available));
    }
    ByteReader body = ByteReader.of(all, start, start + bodyLength);
    if (length == 0) {
      readEnd(body);
    } else {
      id = SnapshotWriter.nextId(id, checksum);
      readBlock(body);
    }
    return SnapshotWriter.BLOCK_HEADER + bodyLength;
  }

  private int readTitle(byte[] all) {
    int length = SnapshotWriter.TITLE.size();
    Bytes title = Bytes.of(Arrays.copyOf(all, length));
    if (!title.equals(SnapshotWriter.TITLE) && !title.equals(SnapshotWriter.OLD_TITLE)) {
      throw new MalformedException("not a snapshot, or one of another version");
    }
    titleRead = true;
    return length;
  }

  private void readBlock(ByteReader from) {
    Table table = Table.of(from.readByte());
    records.accept(new Records(table, from.readRest()));
  }

  private void readEnd(ByteReader from) {
    ended = true;
    slot = from.readLong();
    if (from.readLong() != id) {
      throw new MalformedException("the snapshot has missing blocks");
    }
  }

  /** Returns whether the whole snapshot has been read. */
  public boolean isComplete() {
    return ended;
  }

  /** The name of the snapshot. Valid once it is complete. */
  public Snapshot name() {
    return new Snapshot(slot, id, read);
  }
}
