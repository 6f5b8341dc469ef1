package synod.tools.offline.migrate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;

/**
 * One of the two copies of the bounds: 512 bytes, which say whether the acceptor votes, and what
 * its log must hold at least.
 *
 * <pre>
 *   magic (8 bytes), directory (8), sequence (8), status (4), promised (12), slot (8)
 *   floor: syncs (8), promised (12), own ballot (12), highest slot (8)
 *   ceiling and zeros, and at the end a CRC32C (4)
 * </pre>
 */
record OldBounds(long directory, long sequence, int status, Position floor) {
  private static final int SIZE = 512;
  private static final int CHECKED = SIZE - Integer.BYTES;
  private static final long MAGIC = 0x53594e4f44464e01L;
  private static final int RETURNING = 2;
  private static final int VOTING = 3;

  /** How far a log has come. */
  record Position(long syncs, Ballot promised, Ballot own, long highest) {
    boolean isBehind(Position that) {
      return syncs < that.syncs
          || promised.isBelow(that.promised)
          || own.isBelow(that.own)
          || highest < that.highest;
    }
  }

  /** The newest whole copy. */
  static Optional<OldBounds> read(Path data) {
    return Stream.of("fence.1", "fence.2")
        .map(data::resolve)
        .filter(Files::exists)
        .map(OldBounds::bytes)
        .filter(OldBounds::isWhole)
        .map(OldBounds::decode)
        .max(Comparator.comparingLong(OldBounds::sequence));
  }

  private static byte[] bytes(Path copy) {
    try {
      return Files.readAllBytes(copy);
    } catch (IOException e) {
      throw new StoreException("cannot read " + copy + ": " + e.getMessage(), e);
    }
  }

  private static boolean isWhole(byte[] copy) {
    CRC32C crc = new CRC32C();
    crc.update(copy, 0, Math.min(CHECKED, copy.length));
    return copy.length == SIZE
        && ByteBuffer.wrap(copy).getLong() == MAGIC
        && ByteBuffer.wrap(copy).getInt(CHECKED) == (int) crc.getValue();
  }

  private static OldBounds decode(byte[] copy) {
    ByteBuffer from = ByteBuffer.wrap(copy).position(Long.BYTES);
    long directory = from.getLong();
    long sequence = from.getLong();
    int status = from.getInt();
    ballot(from);
    from.getLong();
    return new OldBounds(
        directory,
        sequence,
        status,
        new Position(from.getLong(), ballot(from), ballot(from), from.getLong()));
  }

  static Ballot ballot(ByteBuffer from) {
    return new Ballot(from.getLong(), new ReplicaId(from.getInt()));
  }

  /** Whether the acceptor has voted, and knows all that it said. */
  boolean isOfVoter() {
    return status == RETURNING || status == VOTING;
  }
}
