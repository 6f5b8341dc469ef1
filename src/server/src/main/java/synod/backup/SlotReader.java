package synod.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;
import synod.store.encoding.MalformedException;

/** Reads consecutive slots of a history, from whichever log file has them. Holds one block. */
public final class SlotReader implements AutoCloseable {
  /** In the order of their first slots. */
  private final List<LogFile> files;

  private final Deque<ChosenSlot> ready = new ArrayDeque<>();
  private Optional<Open> open = Optional.empty();

  /** The last slot that was read from a file, and the chain after it. */
  private long last;

  private OptionalLong chain = OptionalLong.empty();

  private record Open(LogFile file, LogFile.Blocks blocks) {}

  SlotReader(List<LogFile> files, long after) {
    this.files = files;
    this.last = after;
  }

  /**
   * The next slot; empty where the log ends or has a gap.
   *
   * @throws StoreException if the slot is damaged, and no other file has it
   */
  public Optional<ChosenSlot> next() {
    if (ready.isEmpty()) {
      readBlock();
    }
    return Optional.ofNullable(ready.poll());
  }

  /** Tries the open file, and then all that begin early enough, the latest first. */
  private void readBlock() {
    List<StoreException> failures = new ArrayList<>();
    if (open.isPresent() && readFrom(open.get().file(), failures::add)) {
      return;
    }
    List<LogFile> earlier = files.stream().filter(file -> file.first() <= last + 1).toList();
    for (int i = earlier.size() - 1; i >= 0; i--) {
      // Damage in an older file says nothing about this slot: the log may simply end here.
      boolean isLatest = i == earlier.size() - 1;
      if (readFrom(earlier.get(i), isLatest ? failures::add : ofOlderFile -> {})) {
        return;
      }
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  /** Returns false if the file ends before the next slot, or cannot be read. */
  private boolean readFrom(LogFile file, Consumer<StoreException> failed) {
    try {
      LogFile.Blocks blocks = blocksOf(file);
      for (var header = blocks.next(); header.isPresent(); header = blocks.next()) {
        if (header.get().last().slot() > last) {
          take(blocks.read(header.get()));
          return true;
        }
      }
    } catch (IOException | MalformedException e) {
      failed.accept(DurableFiles.failure("read slot " + (last + 1) + " in", file.path(), e));
    }
    close();
    return false;
  }

  private LogFile.Blocks blocksOf(LogFile file) throws IOException {
    if (open.isEmpty()) {
      open = Optional.of(new Open(file, file.open(file.start())));
    }
    return open.orElseThrow().blocks();
  }

  private void take(LogBlock block) {
    if (chain.isPresent() && chain.getAsLong() != block.chainAfter(last)) {
      throw new MalformedException("it belongs to another history than the slots before it");
    }
    block.slots().stream().filter(slot -> slot.slot() > last).forEach(ready::add);
    last = block.header().last().slot();
    chain = OptionalLong.of(block.header().chainAfter());
  }

  @Override
  public void close() {
    Optional<Open> closing = open;
    open = Optional.empty();
    try {
      if (closing.isPresent()) {
        closing.get().blocks().close();
      }
    } catch (IOException e) {
      throw DurableFiles.failure("close", closing.get().file().path(), e);
    }
  }
}
