package synod.backup;

import java.time.Instant;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;

/**
 * Describes a {@link LogBlock}, so that a reader can pass the block without reading its slots.
 * Numbers are big-endian.
 *
 * <pre>
 *   flags (1 byte)   1: a slot has commands; 2: the checksum is known; 4: the body is compressed
 *   first slot (8), last slot (8), time of the last slot (8, ms since 1970)
 *   chain before the first slot (8), chain after the last (8), checksum after the last (8)
 *   length of the body (4), CRC32C of the body (4), CRC32C of the bytes so far (4)
 * </pre>
 *
 * @param hasCommands false if all slots are heartbeats
 * @param checksum see {@link ChosenSlot#checksum}
 * @param body as it is in the file
 */
public record BlockHeader(
    long first,
    RestorePoint last,
    boolean hasCommands,
    long chainBefore,
    long chainAfter,
    OptionalLong checksum,
    Body body) {
  static final int BYTES = 1 + 6 * Long.BYTES + 3 * Integer.BYTES;

  private static final int CRC_AT = BYTES - Integer.BYTES;
  private static final int COMMANDS = 1;
  private static final int CHECKSUM = 2;
  private static final int COMPRESSED = 4;

  /** The bytes after the header. See {@link Compression}. */
  public record Body(int bytes, int crc, boolean isCompressed) {}

  BlockHeader withCompressed(byte[] bytes) {
    Body compressed = new Body(bytes.length, crc(bytes, bytes.length), true);
    return new BlockHeader(first, last, hasCommands, chainBefore, chainAfter, checksum, compressed);
  }

  byte[] encode() {
    byte[] bytes = new byte[BYTES];
    ByteWriter to = new ByteWriter(bytes, 0);
    to.putByte(
        (hasCommands ? COMMANDS : 0)
            | (checksum.isPresent() ? CHECKSUM : 0)
            | (body.isCompressed() ? COMPRESSED : 0));
    to.putLong(first).putLong(last.slot()).putLong(last.time().toEpochMilli());
    to.putLong(chainBefore).putLong(chainAfter).putLong(checksum.orElse(0));
    to.putInt(body.bytes()).putInt(body.crc()).putInt(crc(bytes, CRC_AT));
    return bytes;
  }

  static BlockHeader decode(byte[] bytes) {
    if (ByteReader.of(bytes, CRC_AT, BYTES).readInt() != crc(bytes, CRC_AT)) {
      throw new MalformedException("the checksum of its header is wrong");
    }
    ByteReader from = ByteReader.of(bytes, CRC_AT);
    int flags = from.readByte();
    long first = from.readLong();
    RestorePoint last = new RestorePoint(from.readLong(), Instant.ofEpochMilli(from.readLong()));
    long chainBefore = from.readLong();
    long chainAfter = from.readLong();
    long checksum = from.readLong();
    int bodyBytes = from.readInt();
    if (last.slot() < first || bodyBytes <= 0) {
      throw new MalformedException("it has no slots");
    }
    return new BlockHeader(
        first,
        last,
        (flags & COMMANDS) != 0,
        chainBefore,
        chainAfter,
        (flags & CHECKSUM) != 0 ? OptionalLong.of(checksum) : OptionalLong.empty(),
        new Body(bodyBytes, from.readInt(), (flags & COMPRESSED) != 0));
  }

  static int crc(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
