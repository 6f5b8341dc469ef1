package synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import synod.store.encoding.MalformedException;

/**
 * A log file: a title of 16 bytes, whose last is the version of the format, and then {@link
 * LogBlock}s without a gap.
 *
 * @param first its first slot
 */
public record LogFile(long first, Path path) {
  static final byte[] TITLE = "Synod slot log 1".getBytes(StandardCharsets.US_ASCII);

  /** The JDK reads and writes an array through native memory of the same size, and keeps that. */
  static final int BYTES_PER_CALL = 128 << 10;

  /**
   * A place between two blocks.
   *
   * @param slot the first slot of the next block
   */
  public record Position(long offset, long slot) {}

  /**
   * How far the headers of a file reach.
   *
   * @param last empty if it has no whole block
   * @param bytes its size before it was read
   * @param isTorn whether it ends within a block
   */
  record Extent(
      LogFile file, Optional<RestorePoint> last, Position end, long bytes, boolean isTorn) {
    /** Whether the file is as large as it was, so that no writer is about to end the block. */
    boolean standsStill() {
      try {
        return Files.size(file.path()) == bytes;
      } catch (IOException removedMeanwhile) {
        return false;
      }
    }
  }

  /** Reads all headers. A file ends where one is damaged. */
  Extent extent() throws IOException {
    Optional<RestorePoint> last = Optional.empty();
    Position end = start();
    try (Blocks blocks = open(end)) {
      long bytes = Files.size(path);
      for (var header = blocks.next(); header.isPresent(); header = blocks.next()) {
        last = header.map(BlockHeader::last);
        end = blocks.position();
      }
      return new Extent(this, last, end, bytes, last.isEmpty() || end.offset() < bytes);
    } catch (NoSuchFileException | MalformedException restIsLost) {
      return new Extent(this, last, end, end.offset(), false);
    }
  }

  public Position start() {
    return new Position(TITLE.length, first);
  }

  /** Reads the blocks from a position on. The caller has to close the result. */
  public Blocks open(Position from) throws IOException {
    return new Blocks(FileChannel.open(path, StandardOpenOption.READ), from);
  }

  /** Passes over the blocks of a file, also while its writer appends. */
  public static final class Blocks implements AutoCloseable {
    private final FileChannel file;
    private Position next;
    private long size;

    private Blocks(FileChannel file, Position from) {
      this.file = file;
      this.next = from;
    }

    /** The position after the last block that {@link #next} has returned. */
    public Position position() {
      return next;
    }

    /**
     * The header of the next block; empty at the end of the file, or at a torn block.
     *
     * @throws MalformedException if the header is damaged. The rest of the file is lost then
     */
    public Optional<BlockHeader> next() throws IOException {
      long at = next.offset();
      if (!reaches(at + BlockHeader.BYTES)) {
        return Optional.empty();
      }
      BlockHeader header;
      try {
        header = headerAt(at);
      } catch (MalformedException e) {
        // After a power cut a file may have its new length without its new content.
        if (isZeroFrom(at)) {
          return Optional.empty();
        }
        throw damaged(at, e);
      }
      long end = at + BlockHeader.BYTES + header.body().bytes();
      if (!reaches(end)) {
        return Optional.empty();
      }
      next = new Position(end, header.last().slot() + 1);
      return Optional.of(header);
    }

    private BlockHeader headerAt(long at) throws IOException {
      if (at == TITLE.length && !Arrays.equals(read(0, TITLE.length), TITLE)) {
        throw new MalformedException("the file has no format that this version reads");
      }
      BlockHeader header = BlockHeader.decode(read(at, BlockHeader.BYTES));
      if (header.first() != next.slot()) {
        throw new MalformedException(
            "it begins with slot " + header.first() + " instead of " + next.slot());
      }
      return header;
    }

    /**
     * Reads the block whose header {@link #next} has returned last.
     *
     * @throws MalformedException if it is damaged. The blocks after it can still be read
     */
    public LogBlock read(BlockHeader header) throws IOException {
      long at = next.offset() - header.body().bytes();
      try {
        return LogBlock.decode(header, read(at, header.body().bytes()));
      } catch (MalformedException e) {
        throw damaged(at - BlockHeader.BYTES, e);
      }
    }

    /**
     * Compares the checksum of the block whose header {@link #next} has returned last.
     *
     * @throws MalformedException if it is wrong
     */
    public void check(BlockHeader header) throws IOException {
      CRC32C crc = new CRC32C();
      for (long at = next.offset() - header.body().bytes(); at < next.offset(); ) {
        byte[] piece = read(at, (int) Math.min(BYTES_PER_CALL, next.offset() - at));
        crc.update(piece);
        at += piece.length;
      }
      if ((int) crc.getValue() != header.body().crc()) {
        throw new MalformedException("the checksum of its slots is wrong");
      }
    }

    /** The size without compression of the block whose header {@link #next} has returned last. */
    public int plainBytes(BlockHeader header) throws IOException {
      BlockHeader.Body body = header.body();
      return BlockHeader.BYTES
          + (body.isCompressed()
              ? Compression.plainBytes(read(next.offset() - body.bytes(), Integer.BYTES))
              : body.bytes());
    }

    private static MalformedException damaged(long at, MalformedException why) {
      return new MalformedException("the block at byte " + at + " is damaged: " + why.getMessage());
    }

    private boolean reaches(long end) throws IOException {
      if (end > size) {
        size = file.size();
      }
      return end <= size;
    }

    private boolean isZeroFrom(long offset) throws IOException {
      for (long at = offset; at < size; at += BYTES_PER_CALL) {
        byte[] piece = read(at, (int) Math.min(BYTES_PER_CALL, size - at));
        if (!Arrays.equals(piece, new byte[piece.length])) {
          return false;
        }
      }
      return true;
    }

    /** Bytes that a failed writer has cut off meanwhile are zero. */
    private byte[] read(long offset, int length) throws IOException {
      byte[] bytes = new byte[length];
      for (int done = 0, got = 1; done < length && got > 0; done += Math.max(0, got)) {
        int most = Math.min(BYTES_PER_CALL, length - done);
        got = file.read(ByteBuffer.wrap(bytes, done, most), offset + done);
      }
      return bytes;
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
