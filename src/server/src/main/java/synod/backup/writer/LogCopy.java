package synod.backup.writer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.backup.BlockHeader;
import synod.backup.ChosenSlot;
import synod.backup.LogBlock;
import synod.backup.LogWriter;
import synod.paxos.Batch;
import synod.paxos.time.LogTime;
import synod.paxos.time.TimeOfDay;
import synod.store.tables.StateSummary;
import synod.system.FileSync;

/** Copies the applied slots of the replica into log files, as long as this replica writes. */
final class LogCopy {
  private static final int BLOCK_BYTES = 256 << 10;
  private static final long FILE_BYTES = 128 << 20;

  /** After so many blocks the writer syncs, and sees to its other work. */
  private static final int BLOCKS_PER_PASS = 128;

  private final SourceReplica source;
  private final Destination destination;
  private final Path folder;
  private Optional<LogWriter> file = Optional.empty();

  /** The last slot that was copied, or after which the copy begins, and the chain after it. */
  private long slot;

  private long chain;

  /** Whether the last pass has left slots waiting. Compression must not be the cause of a gap. */
  private boolean isBehind;

  private LogCopy(SourceReplica source, Destination destination, Path folder) {
    this.source = source;
    this.destination = destination;
    this.folder = folder;
  }

  /** Whether the log of the replica has the slots after this one. */
  static boolean canContinue(SourceReplica source, long slot) {
    return slot >= source.journal().truncated();
  }

  /**
   * Continues the log in the folder if the replica still has the next slot, and else begins at its
   * present state. Writes the last block again if it can: a power cut may have damaged that one.
   */
  static LogCopy begin(SourceReplica source, Destination destination, Folder folder)
      throws IOException {
    LogCopy copy = new LogCopy(source, destination, folder.path());
    Optional<Folder.Tail> end = folder.end().filter(tail -> canContinue(source, tail.slot()));
    if (end.isPresent()) {
      // Its writer may have died before its sync.
      FileSync.sync(end.get().file().path());
      BlockHeader last = end.get().block();
      return canContinue(source, last.first() - 1)
          ? copy.after(last.first() - 1, last.chainBefore())
          : copy.after(last.last().slot(), last.chainAfter());
    }
    // One slot in the folder tells the other replicas that it has a writer.
    StateSummary now = source.machine().summary();
    StateSummary from =
        source
            .machine()
            .summary(now.applied() - 1)
            .filter(before -> canContinue(source, before.applied()))
            .orElse(now);
    return copy.after(from.applied(), from.chain());
  }

  private LogCopy after(long lastSlot, long chainAfter) {
    slot = lastSlot;
    chain = chainAfter;
    return this;
  }

  /** Whether the replica has had other slots than those that end in this block. */
  static boolean contradicts(SourceReplica source, BlockHeader block) {
    long slot = block.last().slot();
    long chain = block.chainAfter();
    Optional<StateSummary> own = source.machine().summary(slot);
    // The replica remembers only its recent states, so the chain is carried forward to one.
    while (own.isEmpty()) {
      List<Batch> batches = source.journal().applied(slot + 1, BLOCK_BYTES);
      if (batches.isEmpty()) {
        return false;
      }
      for (Batch batch : batches) {
        chain = ChosenSlot.chainAfter(++slot, batch, chain);
      }
      own = source.machine().summary(slot);
    }
    return own.get().chain() != chain;
  }

  long slot() {
    return slot;
  }

  /** Whether files that this copy has written were removed or cut, or its next slot is gone. */
  boolean isBroken(Folder seen) {
    boolean isThere =
        file.isEmpty()
            || (seen.has(file.get().file())
                && seen.end().filter(e -> e.slot() >= slot).isPresent());
    return !isThere || !canContinue(source, slot);
  }

  /** Copies and syncs the new slots. Returns true if more of them wait. */
  boolean copy() throws IOException {
    long applied = source.machine().applied();
    int blocks = 0;
    while (slot < applied && blocks < BLOCKS_PER_PASS && copyBlock(applied)) {
      blocks++;
    }
    if (file.isPresent()) {
      file.get().sync();
    }
    isBehind = blocks == BLOCKS_PER_PASS;
    return isBehind;
  }

  private boolean copyBlock(long applied) throws IOException {
    List<Batch> batches = source.journal().applied(slot + 1, BLOCK_BYTES);
    if (batches.isEmpty()) {
      return false;
    }
    int count = (int) Math.min(batches.size(), applied - slot);
    LogBlock block = LogBlock.of(chain, withTimes(batches.subList(0, count)));
    destination.requireRoom(block.header().body().bytes());
    if (file.filter(open -> open.bytes() > FILE_BYTES).isPresent()) {
      closeFile();
    }
    if (file.isEmpty()) {
      file = Optional.of(LogWriter.create(folder, slot + 1, destination.newName()));
    }
    if (isBehind) {
      file.get().appendPlain(block);
    } else {
      file.get().append(block);
    }
    after(block.header().last().slot(), block.header().chainAfter());
    return true;
  }

  /** A slot without a time of day gets it from the next one that has one. */
  private List<ChosenSlot> withTimes(List<Batch> batches) {
    List<LogTime> times = timesAfter(batches);
    List<ChosenSlot> slots = new ArrayList<>();
    long offset = source.timeOfDay(0).toEpochMilli();
    for (int i = batches.size() - 1; i >= 0; i--) {
      LogTime after = times.get(i);
      offset = after.timeOfDay() == TimeOfDay.UNKNOWN ? offset : after.timeOfDay() - after.time();
      OptionalLong checksum = slots.isEmpty() ? checksum(slot + 1 + i) : OptionalLong.empty();
      Instant time = Instant.ofEpochMilli(after.time() + offset);
      slots.add(new ChosenSlot(slot + 1 + i, time, batches.get(i), checksum));
    }
    Collections.reverse(slots);
    return slots;
  }

  /** The times of the state after each slot. Those of a gap or a stray batch mean nothing. */
  private List<LogTime> timesAfter(List<Batch> batches) {
    Optional<StateSummary> before = source.machine().summary(slot);
    LogTime time = before.map(StateSummary::logTime).orElseGet(() -> firstStamp(batches));
    int level = before.map(StateSummary::level).orElse(batches.get(0).level());
    List<LogTime> times = new ArrayList<>();
    for (Batch batch : batches) {
      time = time.after(batch, level);
      level = Math.max(level, batch.level());
      times.add(time);
    }
    return times;
  }

  /** Stands for the time before these batches if the replica has forgotten that state. */
  private static LogTime firstStamp(List<Batch> batches) {
    return batches.stream()
        .filter(batch -> batch.time() > 0)
        .map(batch -> new LogTime(batch.time(), batch.timeOfDay(), batch.run().stamper()))
        .findFirst()
        .orElse(LogTime.ZERO);
  }

  private OptionalLong checksum(long after) {
    return source.machine().summary(after).stream().mapToLong(StateSummary::checksum).findAny();
  }

  /** The next slot begins a new file. */
  void closeFile() throws IOException {
    if (file.isPresent()) {
      file.get().close();
      file = Optional.empty();
    }
  }

  /** Ends the copy, also after an error. */
  void end() throws IOException {
    if (file.isPresent()) {
      file.get().abandon();
    }
  }
}
