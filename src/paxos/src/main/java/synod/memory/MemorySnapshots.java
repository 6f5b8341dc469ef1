package synod.memory;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.Snapshots.Stage;

/**
 * Snapshots in memory. They are made and checked at once, unless a test holds that up. The id of a
 * snapshot is its checksum, so damage is noticed. Any thread may make and read snapshots; one
 * thread receives them.
 */
public final class MemorySnapshots implements Snapshots {
  private final Supplier<Made> maker;
  private final BooleanSupplier lacksKeys;
  private Optional<Named> newest = Optional.empty();
  private Optional<Named> unfinished = Optional.empty();
  private boolean held;
  private Runnable whenHeld = () -> {};
  private Optional<Snapshot> incoming = Optional.empty();
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private boolean slow;
  private boolean rotten;
  private boolean busy;
  private int begun;
  private int installed;

  /** The state at one slot, in bytes. */
  public record Made(long slot, Bytes bytes) {}

  /** The checksum in the name reads all bytes, so it is computed once and not for each piece. */
  private record Named(Snapshot name, Bytes bytes) {
    static Named of(Made made) {
      Bytes bytes = made.bytes();
      return new Named(
          new Snapshot(made.slot(), Arrays.hashCode(bytes.array()), bytes.size()), bytes);
    }
  }

  public MemorySnapshots(Supplier<Made> maker) {
    this(maker, () -> false);
  }

  /** While {@code lacksKeys} holds, the state is being replaced, and no snapshot of it is made. */
  public MemorySnapshots(Supplier<Made> maker, BooleanSupplier lacksKeys) {
    this.lacksKeys = lacksKeys;
    this.maker = maker;
  }

  /** From now on no snapshot is finished until {@link #finishMaking}. */
  public void holdMaking() {
    holdMaking(() -> {});
  }

  /**
   * From now on {@code begun} runs for each snapshot that is begun, and {@link #finishOne} finishes
   * it.
   */
  public synchronized void holdMaking(Runnable begun) {
    held = true;
    whenHeld = begun;
  }

  public synchronized boolean isMaking() {
    return unfinished.isPresent();
  }

  /** From now on snapshots are made at once. */
  public synchronized void finishMaking() {
    if (held) {
      held = false;
      whenHeld = () -> {};
      finishOne();
    }
  }

  /** Forgets a snapshot that is being made, as a new process does. */
  public synchronized void forgetUnfinished() {
    unfinished = Optional.empty();
  }

  public synchronized void finishOne() {
    newest = unfinished.or(() -> newest);
    rotten = false;
    unfinished = Optional.empty();
  }

  @Override
  public synchronized Optional<Snapshot> newest() {
    return newest.map(Named::name);
  }

  @Override
  public synchronized void make() {
    if (lacksKeys.getAsBoolean()) {
      return;
    }
    begun++;
    if (unfinished.isEmpty()) {
      unfinished = Optional.of(Named.of(maker.get()));
      whenHeld.run();
    }
    if (!held) {
      finishOne();
    }
  }

  @Override
  public synchronized boolean has(Snapshot snapshot) {
    return newest.filter(made -> made.name().equals(snapshot)).isPresent();
  }

  @Override
  public synchronized Optional<Bytes> read(Snapshot snapshot, long offset, int most) {
    Optional<Bytes> piece =
        newest
            .filter(made -> made.name().equals(snapshot))
            .map(made -> piece(made.bytes().array(), offset, most));
    if (rotten && offset + most >= snapshot.bytes()) {
      newest = newest.filter(made -> !made.name().equals(snapshot));
    }
    return piece;
  }

  /**
   * From now on the newest snapshot is read with flipped bits. It is given up when it has been read
   * to its end, as a checksum would show.
   */
  public synchronized void rot() {
    rotten = true;
  }

  private Bytes piece(byte[] all, long offset, int most) {
    int from = (int) Math.min(offset, all.length);
    byte[] piece = Arrays.copyOfRange(all, from, Math.min(all.length, from + most));
    if (rotten && piece.length > 0) {
      piece[piece.length / 2] ^= 1;
    }
    return Bytes.of(piece);
  }

  @Override
  public Optional<Snapshot> incoming() {
    return incoming;
  }

  @Override
  public long received() {
    return received.size();
  }

  @Override
  public Stage stage() {
    long missing = incoming.map(Snapshot::bytes).orElse(0L) - received.size();
    if (incoming.isEmpty() || missing > 0) {
      return Stage.RECEIVING;
    }
    if (slow) {
      return Stage.CHECKING;
    }
    boolean sound = incoming.get().id() == Arrays.hashCode(received.toByteArray());
    return sound ? Stage.SOUND : Stage.DAMAGED;
  }

  @Override
  public void receive(Snapshot snapshot) {
    incoming = Optional.of(snapshot);
    received.reset();
  }

  @Override
  public void append(Bytes piece) {
    Invariant.check(incoming.isPresent(), "nothing is being received");
    if (!busy) {
      received.writeBytes(piece.array());
    }
  }

  @Override
  public void abandon() {
    incoming = Optional.empty();
    received.reset();
  }

  /** Whether pieces are taken from now on, or ignored as by a busy disk. */
  public void takePieces(boolean taken) {
    busy = !taken;
  }

  /** How many snapshots were begun. */
  public synchronized int begun() {
    return begun;
  }

  /** From now on no check of a received snapshot ends until {@link #finishChecking}. */
  public void checkForEver() {
    slow = true;
  }

  public void finishChecking() {
    slow = false;
  }

  /** Returns the received snapshot, which replaces the state. */
  public Made take() {
    Invariant.check(stage() == Stage.SOUND, "installed while it is %s", stage());
    Made taken = new Made(incoming.orElseThrow().slot(), Bytes.of(received.toByteArray()));
    abandon();
    installed++;
    return taken;
  }

  /** How many received snapshots have replaced the state. */
  public int installed() {
    return installed;
  }
}
