package synod.paxos.learner;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Snapshot;

/**
 * Makes, serves and receives snapshots. Every method but {@link #read} returns at once. Making and
 * checking a snapshot happen in the background, do not copy the whole state, and do not stop the
 * replica. Snapshots survive a restart of the process, also those that are only received in part.
 * Every exception is fatal, as in a {@link synod.paxos.Journal}.
 */
public interface Snapshots {

  /** The progress of an {@link #incoming} snapshot. */
  enum Stage {
    /** Pieces are missing. */
    RECEIVING,
    /** All pieces have arrived, and their checksums are being verified. */
    CHECKING,
    /** It is complete and durable: {@link StateMachine#install} may replace the state by it. */
    SOUND,
    /** Its checksums do not match. */
    DAMAGED
  }

  /** The newest snapshot that was finished here. */
  Optional<Snapshot> newest();

  /** Begins to make a snapshot of the current state, unless one is being made. */
  void make();

  /** Whether this snapshot can be read here. */
  boolean has(Snapshot snapshot);

  /**
   * At most {@code most} bytes of a snapshot that was made here, from {@code offset} on; empty if
   * it is gone. Waits for the disk.
   */
  Optional<Bytes> read(Snapshot snapshot, long offset, int most);

  /** The snapshot that is being received. */
  Optional<Snapshot> incoming();

  /** Bytes of {@link #incoming} that are here; 0 if there is none. */
  long received();

  Stage stage();

  /** Begins to receive this snapshot, and drops the pieces of another. */
  void receive(Snapshot snapshot);

  /**
   * Appends a piece to the {@link #incoming} snapshot, at offset {@link #received}. Drops the piece
   * if too much data is waiting to be written to disk.
   */
  void append(Bytes piece);

  /** Drops the pieces that were received. */
  void abandon();
}
