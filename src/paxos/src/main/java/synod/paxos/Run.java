package synod.paxos;

import java.nio.ByteBuffer;
import synod.base.Bytes;
import synod.base.Level;

/**
 * The position of a batch in a <em>run</em>. A run consists of the consecutive slots that one
 * ballot has timestamped, from its own no-op on. {@link synod.paxos.time.LogTime} counts the time
 * of a batch only within an unbroken run.
 *
 * @param stamper the ballot that has stamped the batch. A leader that adopts it does not change
 *     this field
 * @param opens whether the batch is the first of the run
 */
public record Run(Ballot stamper, boolean opens) {
  /**
   * Marks a batch outside any run: a no-op that fills a gap, or a batch below {@link Level#RUNS}.
   */
  public static final Run NONE = new Run(Ballot.NONE, false);

  /** A run of one batch, for a tool that writes a log without Paxos. */
  public static final Run ALONE = new Run(Ballot.NONE, true);

  private static final int SIZE = Long.BYTES + Integer.BYTES + 1;

  /**
   * Returns the size of an encoded run in bytes, on disk or on the wire, in a batch of this level.
   */
  public static int size(int level) {
    return level < Level.RUNS ? 0 : SIZE;
  }

  /**
   * Encodes the run as the stamper's round (8 bytes), its replica (4) and the {@code opens} flag
   * (1). The result is empty below {@link Level#RUNS}.
   */
  public Bytes encode(int level) {
    byte[] bytes = new byte[size(level)];
    if (bytes.length > 0) {
      ByteBuffer to = ByteBuffer.wrap(bytes).putLong(stamper.round());
      to.putInt(stamper.replica().number()).put((byte) (opens ? 1 : 0));
    }
    return Bytes.of(bytes);
  }

  /**
   * Reads what {@link #encode} has written.
   *
   * @throws IllegalArgumentException if the bytes are no run
   */
  public static Run decode(int level, ByteBuffer from) {
    if (size(level) == 0) {
      return NONE;
    }
    long round = from.getLong();
    int replica = from.getInt();
    int opens = from.get();
    if (round < 0 || replica < 0 || (opens != 0 && opens != 1)) {
      throw new IllegalArgumentException("not a run: " + round + " " + replica + " " + opens);
    }
    return new Run(new Ballot(round, new ReplicaId(replica)), opens == 1);
  }
}
