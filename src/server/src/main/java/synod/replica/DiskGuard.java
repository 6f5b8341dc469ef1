package synod.replica;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Usage;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Refuses commands that make the state grow while memory or disk space is short, so that the disks
 * of all replicas do not fill up in the same second. Deletes still work.
 *
 * <p>Each replica checks its own disk, and refuses only the commands of its own clients. The limit
 * of memory is decided where a command is applied ({@link synod.store.keys.AgreedLimit}). The state
 * here may lack a delete that precedes the command. So this guard anticipates that refusal only in
 * a flood of large writes, and while the log lacks the limit, as that of version 0.1 does. For a
 * numbered command, the log has the last word: see {@link SessionRequest.Refuse}.
 */
final class ResourceGuard {
  /** Space for the log. The next snapshot needs as much again as the state. */
  static final long LOG_RESERVE = 64L << 20;

  /**
   * With less, even deletes are refused until a snapshot has made room. A log without space would
   * end the process.
   */
  private static final long LAST_RESERVE = LOG_RESERVE / 2;

  private static final long MEBIBYTE = 1 << 20;

  /** While space is short, the files of others are listed anew once in so many checks. */
  private static final int CHECKS_PER_SEARCH = 100;

  /** So many bytes of large writes may enter the log of a full store at once. */
  private static final long BURST = 8 * MEBIBYTE;

  private static final int CHECKS_PER_BURST = 64;
  private static final int SMALL_WRITE = 4096;

  private final AtomicLong credit = new AtomicLong(BURST);
  private final Memory memory;
  private final ReplicaParts.Disk disk;
  private volatile long lastFree = Long.MAX_VALUE;
  private volatile long lastReclaimable;
  private volatile boolean checking;
  private volatile boolean isShort;

  /** Where the disk is full. A search of the directory takes time, so this is an old result. */
  private volatile String place = "";

  /** The number of checks since that search. Only the disk's thread uses it. */
  private int searchedFor;

  /** The memory of the state, in bytes. */
  interface Memory {
    long used();

    /** What the log counts, without the part that eviction can free. */
    long fixed();

    long limit();

    /** Whether the log enforces that limit. */
    boolean isLimitInLog();
  }

  ResourceGuard(Memory memory, ReplicaParts.Disk disk) {
    this.memory = memory;
    this.disk = disk;
  }

  /** Whether commands that add data were refused at the last check, and still are. */
  boolean isShort() {
    return isShort && refusal().isPresent();
  }

  /**
   * Measures the free space on the disk's thread, unless the last check still waits there. If there
   * is too little, the disk has to make room: commands that are still allowed need some, too.
   */
  void check() {
    isShort = refusal().isPresent();
    credit.updateAndGet(left -> Math.min(BURST, left + BURST / CHECKS_PER_BURST));
    if (!checking) {
      checking = true;
      disk.run(
          () -> {
            long free = disk.free();
            long reclaimable = disk.reclaimable();
            boolean isFull = free < neededSpace(reclaimable);
            // Before others see that it is short: they name the place.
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

  long used() {
    return memory.used();
  }

  private long fixed() {
    return memory.fixed();
  }

  long limit() {
    return memory.limit();
  }

  /** The free space at the last check, in bytes; empty if there was none, or no disk. */
  OptionalLong free() {
    long free = lastFree;
    return free == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(free);
  }

  /** With less free space, commands that add data are refused. */
  long reserve() {
    return neededSpace(lastReclaimable);
  }

  /** Room for the log and the next snapshot, and later for the one after it. */
  private long neededSpace(long reclaimable) {
    long state = used();
    return LOG_RESERVE + state + Math.max(0, state - reclaimable);
  }

  /** Why the state must not grow any more; empty if the disk has enough space. */
  Optional<String> shortOfDisk() {
    return refusalOfDisk()
        .map(why -> String.format(Locale.ROOT, Cause.SPACE_LEFT, why.amounts().toArray()));
  }

  private Optional<NotDone> refusalOfDisk() {
    long needed = neededSpace(lastReclaimable);
    return lastFree < needed
        ? Optional.of(NotDone.of(Cause.DISK_SHORT, lastFree / MEBIBYTE, needed / MEBIBYTE))
        : Optional.empty();
  }

  /** The same with the directory, for operators; clients need not know about its files. */
  Optional<String> shortOfDiskAt() {
    return shortOfDisk().map(why -> place.isEmpty() ? why : why + "; " + place);
  }

  /** Whether the disk suffices, and the state exceeds its limit by at most an eighth. */
  boolean hasReserve() {
    return fixed() - limit() <= limit() / 8 && shortOfDisk().isEmpty();
  }

  /**
   * A store is overfull only above its reserve, so scripts alone cannot make it refuse consumers.
   */
  Command.Room roomWhileShort() {
    return Command.Room.of(fixed(), limit())
        .tighter(hasReserve() ? Command.Room.RESERVE : Command.Room.FULL);
  }

  /** The resource that is too short for commands that add data; empty if both suffice. */
  String full() {
    return fixed() > limit() ? "memory" : shortOfDisk().isPresent() ? "disk" : "";
  }

  /** Why this replica refuses commands that add data, for its log; empty if it does not. */
  Optional<String> shortage() {
    return fixed() > limit()
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "its keys take %d MiB of memory, and %d are allowed (store.max-memory)",
                used() / MEBIBYTE,
                limit() / MEBIBYTE))
        : shortOfDiskAt().map(why -> "its disk is almost full: " + why);
  }

  /** Why the command is refused; empty if it is not. */
  Optional<NotDone> refusal(Command command) {
    if (lastFree < LAST_RESERVE && !(command instanceof Command.OfPops.Report)) {
      return Optional.of(NotDone.of(Cause.DISK_FULL));
    }
    if (fixed() > limit() && grows(command) && !takeCredit(CommandCodec.size(command))) {
      return Optional.of(NotDone.of(Cause.NO_MEMORY));
    }
    return refusal().filter(why -> grows(command));
  }

  /** Most writes to a full store are refused in the end, and must not congest the links. */
  private boolean takeCredit(int bytes) {
    return bytes <= SMALL_WRITE || credit.getAndUpdate(left -> left > 0 ? left - bytes : left) > 0;
  }

  private Optional<NotDone> refusal() {
    return fixed() > limit() && !memory.isLimitInLog()
        ? Optional.of(NotDone.of(Cause.NO_MEMORY))
        : refusalOfDisk();
  }

  private static boolean grows(Command command) {
    if (command instanceof SessionRequest.Execute execute) {
      return grows(execute.numbered().command());
    }
    return command instanceof Command.Call call
        && RedisCommands.find(new Arguments(call.arguments()))
            .filter(known -> known.usage().kind() == Usage.Kind.ADD)
            .isPresent();
  }
}
