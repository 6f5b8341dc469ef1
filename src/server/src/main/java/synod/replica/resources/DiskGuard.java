package synod.replica.resources;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import synod.replica.platform.Disk;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Refuses commands that make the state grow while disk space is short, so that the disks of all
 * replicas do not fill up in the same second. Deletes still work.
 *
 * <p>Each replica checks its own disk, and refuses only the commands of its own clients. The
 * refusal of a command in a client session goes through the log: see {@link SessionRequest.Refuse}.
 */
public final class DiskGuard {
  /** The disk space reserved for the log, in addition to the space for the next snapshot. */
  static final long LOG_RESERVE = 64L << 20;

  /**
   * With less free space, even deletes are refused until a snapshot has freed space. A log without
   * space would end the process.
   */
  private static final long LAST_RESERVE = LOG_RESERVE / 2;

  private static final long MEBIBYTE = 1 << 20;

  /** While space is short, the directory is searched for foreign files once in this many checks. */
  private static final int CHECKS_PER_SEARCH = 100;

  private final LongSupplier stateBytes;
  private final Disk disk;
  private volatile long lastFree = Long.MAX_VALUE;
  private volatile long lastReclaimable;
  private volatile boolean checking;

  /** A cached {@link Disk#place}, because searching the directory is slow. */
  private volatile String place = "";

  /**
   * The number of consecutive checks that have found space short. It decides when {@link #place} is
   * refreshed. Only the disk's thread uses it.
   */
  private int searchedFor;

  public DiskGuard(LongSupplier stateBytes, Disk disk) {
    this.stateBytes = stateBytes;
    this.disk = disk;
  }

  /**
   * Measures the free space on the disk's thread, unless the previous check is still pending there.
   * If space is short, it asks the disk to release some, because the commands that are still
   * allowed need space too.
   */
  public void check() {
    if (!checking) {
      checking = true;
      disk.run(() -> {
        long free = disk.free();
        long reclaimable = disk.reclaimable();
        boolean isFull = free < neededSpace(reclaimable);
        // Do this before publishing the shortage, because its report includes the directory.
        findPlace(isFull);
        lastFree = free;
        lastReclaimable = reclaimable;
        if (isFull) {
          disk.makeRoom();
        }
        checking = false;
      });
    }
  }

  private void findPlace(boolean isFull) {
    if (isFull && searchedFor % CHECKS_PER_SEARCH == 0) {
      place = disk.place();
    }
    searchedFor = isFull ? searchedFor + 1 : 0;
  }

  /** The free space at the last check, in bytes; empty if there was none, or no disk. */
  public OptionalLong free() {
    long free = lastFree;
    return free == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(free);
  }

  /** Returns the free space, in bytes, below which commands that add data are refused. */
  public long reserve() {
    return neededSpace(lastReclaimable);
  }

  /**
   * Returns the space for the log and the next two snapshots. The second can reuse what the first
   * frees.
   */
  private long neededSpace(long reclaimable) {
    long state = stateBytes.getAsLong();
    return LOG_RESERVE + state + Math.max(0, state - reclaimable);
  }

  /** Whether the state must not grow any more. */
  public boolean isShort() {
    return lastFree < reserve();
  }

  private NotDone shortage() {
    return NotDone.of(Cause.DISK_SHORT, lastFree / MEBIBYTE, reserve() / MEBIBYTE);
  }

  /**
   * Returns a text for operators only that says how much disk space is left, and in which
   * directory. It is empty if there is enough space.
   */
  public Optional<String> describeShortage() {
    if (!isShort()) {
      return Optional.empty();
    }
    String why = String.format(Locale.ROOT, Cause.SPACE_LEFT, shortage().amounts().toArray());
    return Optional.of(place.isEmpty() ? why : why + "; " + place);
  }

  /** Returns whether the free disk space lets the calls of a script or a transaction add data. */
  public Command.SpacePressure pressure() {
    return isShort() ? Command.SpacePressure.FULL : Command.SpacePressure.FREE;
  }

  /** Why the command is refused; empty if it is not. */
  public Optional<NotDone> refusal(Command command) {
    if (lastFree < LAST_RESERVE && !(command instanceof Command.OfPops.Report)) {
      return Optional.of(NotDone.of(Cause.DISK_FULL));
    }
    return isShort() && Growth.mayAddData(command) ? Optional.of(shortage()) : Optional.empty();
  }
}
