package synod.backup;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.Run;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;

/**
 * Consecutive slots that are written together: a {@link BlockHeader}, then this for each slot.
 *
 * <pre>
 *   level (1 byte), time of the log (8), time of day in the batch (8), time of the slot (8),
 *   the {@link Run}, length of the commands (4), the commands as in the log of a replica
 * </pre>
 */
public record LogBlock(BlockHeader header, List<ChosenSlot> slots) {
  private static final int SLOT_HEADER = 1 + 3 * Long.BYTES + Integer.BYTES;

  /** A block of one or more slots. It keeps the checksum of the last one only. */
  public static LogBlock of(long chainBefore, List<ChosenSlot> slots) {
    CRC32C crc = new CRC32C();
    int bytes = 0;
    for (byte[] piece : body(slots)) {
      crc.update(piece);
      bytes = Math.addExact(bytes, piece.length);
    }
    ChosenSlot last = slots.getLast();
    return new LogBlock(
        new BlockHeader(
            slots.get(0).slot(),
            last.point(),
            slots.stream().anyMatch(slot -> !slot.batch().noOp()),
            chainBefore,
            chain(chainBefore, slots),
            last.checksum(),
            new BlockHeader.Body(bytes, (int) crc.getValue(), false)),
        List.copyOf(slots));
  }

  /** The body in pieces, so that a large batch is not copied. */
  static List<byte[]> body(List<ChosenSlot> slots) {
    List<byte[]> pieces = new ArrayList<>();
    for (ChosenSlot slot : slots) {
      Batch batch = slot.batch();
      ByteWriter head = new ByteWriter(SLOT_HEADER + Run.size(batch.level()));
      head.putByte(batch.level());
      head.putLong(batch.time()).putLong(batch.timeOfDay()).putLong(slot.time().toEpochMilli());
      head.raw(batch.run().encode(batch.level()));
      pieces.add(head.putInt(batch.commands().size()).done().array());
      pieces.add(batch.commands().array());
    }
    return pieces;
  }

  /** Verifies the body by its CRC and by the chain. */
  static LogBlock decode(BlockHeader header, byte[] stored) {
    if (BlockHeader.crc(stored, stored.length) != header.body().crc()) {
      throw new MalformedException("the checksum of its slots is wrong");
    }
    byte[] body = header.body().isCompressed() ? Compression.expand(stored) : stored;
    ByteReader from = ByteReader.of(body, body.length);
    List<ChosenSlot> slots = new ArrayList<>();
    for (long slot = header.first(); slot <= header.last().slot(); slot++) {
      boolean isLast = slot == header.last().slot();
      slots.add(readSlot(slot, isLast ? header.checksum() : OptionalLong.empty(), from));
    }
    from.expectEnd();
    if (chain(header.chainBefore(), slots) != header.chainAfter()) {
      throw new MalformedException("the hash of its slots is wrong");
    }
    return new LogBlock(header, slots);
  }

  private static ChosenSlot readSlot(long slot, OptionalLong checksum, ByteReader from) {
    int level = from.readByte();
    long time = from.readLong();
    long timeOfDay = from.readLong();
    Instant at = Instant.ofEpochMilli(from.readLong());
    if (level < Level.FIRST) {
      throw new MalformedException("slot " + slot + " has no level");
    }
    Run run = readRun(level, from);
    var commands = from.readBytes(Integer.toUnsignedLong(from.readInt()));
    return new ChosenSlot(slot, at, new Batch(level, time, timeOfDay, run, commands), checksum);
  }

  private static Run readRun(int level, ByteReader from) {
    try {
      return Run.decode(level, ByteBuffer.wrap(from.readBytes(Run.size(level)).array()));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(String.valueOf(e.getMessage()));
    }
  }

  /** The chain after a slot of this block, or after the one before the block. */
  long chainAfter(long slot) {
    return chain(header.chainBefore(), slots.subList(0, (int) (slot + 1 - header.first())));
  }

  private static long chain(long before, List<ChosenSlot> slots) {
    long chain = before;
    for (ChosenSlot slot : slots) {
      chain = slot.chainAfter(chain);
    }
    return chain;
  }
}
