package synod.storage.log;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.ReplicaId;

/**
 * The content of the files {@code fence.1} and {@code fence.2}. It takes 512 bytes, which is one
 * sector: a crash leaves the old content or the new one.
 *
 * <pre>
 *   magic and format (8 bytes)    directory (8)    sequence (8)
 *   status:   kind (4), promised (12), slot (8)
 *   floor:    syncs (8), promised (12), own (12), highest (8)
 *   ceiling:  round (8), slot (8)
 *   zeros, and a CRC32C over everything before it (4)
 * </pre>
 *
 * @param directory the number of the directory, as in {@code Identity}
 * @param sequence rises with each write of either copy
 * @param floor the log holds at least this
 * @param ceiling the log holds at most this
 */
public record BoundsRecord(
    long directory, long sequence, DiskStatus status, LogState.Position floor, Ceiling ceiling) {
  public static final int SIZE = 512;

  private static final int CHECKED = SIZE - Integer.BYTES;
  private static final long MAGIC = 0x53594e4f44464e01L;

  /**
   * The log must not exceed this before a higher ceiling is on disk. A ceiling rises in large
   * steps, so most writes to the log need no sync of their own for it.
   */
  record Ceiling(long round, long slot) {
    static final Ceiling NONE = new Ceiling(0, 0);

    private static final long ROUNDS = 100;
    private static final long SLOTS = 10_000;

    boolean covers(long otherRound, long otherSlot) {
      return otherRound <= round && otherSlot <= slot;
    }

    Ceiling raisedTo(long otherRound, long otherSlot) {
      return new Ceiling(
          otherRound <= round ? round : Math.addExact(otherRound, ROUNDS),
          otherSlot <= slot ? slot : Math.addExact(otherSlot, SLOTS));
    }

    /** The status of an acceptor that may have promised or accepted anything below the ceiling. */
    DiskStatus repairing() {
      return DiskStatus.repairing(new Ballot(round, new ReplicaId(Integer.MAX_VALUE)), slot);
    }
  }

  /** The bounds of a directory that was never used. */
  public static BoundsRecord first(long directory, DiskStatus status) {
    return new BoundsRecord(directory, 0, status, LogState.Position.NONE, Ceiling.NONE);
  }

  BoundsRecord with(DiskStatus other) {
    return new BoundsRecord(directory, sequence, other, floor, ceiling);
  }

  public BoundsRecord with(LogState.Position other) {
    return new BoundsRecord(directory, sequence, status, other, ceiling);
  }

  BoundsRecord with(Ceiling other) {
    return new BoundsRecord(directory, sequence, status, floor, other);
  }

  BoundsRecord withSequence(long other) {
    return new BoundsRecord(directory, other, status, floor, ceiling);
  }

  /** A new process cannot know yet whether this disk is the newest one of its replica. */
  public BoundsRecord reopened() {
    return status.is(DiskStatus.Kind.VOTING)
        ? with(DiskStatus.of(DiskStatus.Kind.RETURNING))
        : this;
  }

  public ByteBuffer encode() {
    ByteBuffer to = ByteBuffer.allocate(SIZE);
    to.putLong(MAGIC).putLong(directory).putLong(sequence).putInt(code(status.kind()));
    LogState.putBallot(to, status.promised()).putLong(status.slot());
    floor.put(to);
    to.putLong(ceiling.round()).putLong(ceiling.slot());
    return to.putInt(CHECKED, checksum(to.array())).rewind();
  }

  /** Returns nothing if the bytes are damaged. */
  public static Optional<BoundsRecord> decode(byte[] bytes) {
    if (bytes.length != SIZE || ByteBuffer.wrap(bytes).getInt(CHECKED) != checksum(bytes)) {
      return Optional.empty();
    }
    ByteBuffer from = ByteBuffer.wrap(bytes);
    return from.getLong() == MAGIC ? Optional.of(decode(from)) : Optional.empty();
  }

  private static BoundsRecord decode(ByteBuffer from) {
    return new BoundsRecord(
        from.getLong(),
        from.getLong(),
        new DiskStatus(kind(from.getInt()), LogState.getBallot(from), from.getLong()),
        LogState.Position.get(from),
        new Ceiling(from.getLong(), from.getLong()));
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, CHECKED);
    return (int) crc.getValue();
  }

  private static int code(DiskStatus.Kind kind) {
    return switch (kind) {
      case FRESH -> 1;
      case RETURNING -> 2;
      case VOTING -> 3;
      case QUARANTINED -> 4;
      case REPAIRING -> 6;
    };
  }

  private static DiskStatus.Kind kind(int code) {
    return switch (code) {
      case 1 -> DiskStatus.Kind.FRESH;
      case 2 -> DiskStatus.Kind.RETURNING;
      case 3 -> DiskStatus.Kind.VOTING;
      case 4 -> DiskStatus.Kind.QUARANTINED;
      // Of an earlier version, which let such a disk vote when all others had told bounds.
      case 5 -> DiskStatus.Kind.QUARANTINED;
      case 6 -> DiskStatus.Kind.REPAIRING;
      default -> throw new IllegalArgumentException("unknown status " + code);
    };
  }
}
