package synod.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotInput;
import synod.store.SnapshotAudit;
import synod.store.encoding.MalformedException;

/**
 * Reads all files of a history once, and holds no state in memory. The chain ties the files
 * together: where a snapshot lies or a log file ends, all files must have the same.
 */
final class Verifier {
  private final BackupFiles files;
  private final List<StoredSnapshot> sound = new ArrayList<>();
  private final List<Range.Run> runs = new ArrayList<>();
  private final Map<Path, Verification.Damage> damage = new TreeMap<>();

  /** The chain after some slots. */
  private final TreeMap<Long, Long> chains = new TreeMap<>();

  Verifier(BackupFiles files) {
    this.files = files;
  }

  private interface Check {
    void run() throws IOException;
  }

  Verification run() {
    files.snapshots().forEach(snapshot -> attempt(snapshot.file(), () -> verify(snapshot)));
    files.logs().forEach(log -> attempt(log.path(), () -> verify(log)));
    return new Verification(Range.of(sound, runs), List.copyOf(damage.values()));
  }

  private void attempt(Path file, Check check) {
    try {
      check.run();
    } catch (NoSuchFileException removedMeanwhile) {
      return;
    } catch (IOException | MalformedException e) {
      note(file, e);
    }
  }

  private void note(Path file, Exception why) {
    damage.putIfAbsent(file, new Verification.Damage(file, DurableFiles.reason(why)));
  }

  private void verify(StoredSnapshot snapshot) throws IOException {
    SnapshotAudit audit = new SnapshotAudit();
    try (SnapshotInput in = new SnapshotInput(snapshot.file())) {
      for (var piece = in.next(); piece.isPresent(); piece = in.next()) {
        audit.accept(piece.get());
      }
    }
    if (!audit.isComplete()) {
      throw new MalformedException("it ends too early");
    }
    Optional<String> flaw = audit.flaw();
    if (flaw.isPresent()) {
      throw new MalformedException(flaw.get());
    }
    if (audit.summary().applied() != snapshot.point().slot()) {
      throw new MalformedException("its state is not of slot " + snapshot.point().slot());
    }
    chains.put(snapshot.point().slot(), audit.summary().chain());
    sound.add(snapshot);
  }

  private void verify(LogFile log) throws IOException {
    Optional<BlockHeader> last = Optional.empty();
    try (LogFile.Blocks blocks = log.open(log.start())) {
      for (var next = blocks.next(); next.isPresent(); next = blocks.next()) {
        Optional<LogBlock> block = read(log, blocks, next.get());
        if (block.isPresent()) {
          requireSameHistory(block.get());
          add(next.get());
          last = next;
        }
      }
    } finally {
      last.ifPresent(end -> chains.put(end.last().slot(), end.chainAfter()));
    }
  }

  /** The blocks after a damaged one may still follow a later snapshot. */
  private Optional<LogBlock> read(LogFile log, LogFile.Blocks blocks, BlockHeader header)
      throws IOException {
    try {
      return Optional.of(blocks.read(header));
    } catch (MalformedException e) {
      note(log.path(), e);
      return Optional.empty();
    }
  }

  private void requireSameHistory(LogBlock block) {
    BlockHeader header = block.header();
    for (var known : chains.subMap(header.first() - 1, header.last().slot() + 1).entrySet()) {
      if (block.chainAfter(known.getKey()) != known.getValue()) {
        throw new MalformedException(
            "another file has another history up to slot " + known.getKey());
      }
    }
  }

  private void add(BlockHeader block) {
    int end = runs.size() - 1;
    if (end >= 0 && runs.get(end).last().slot() + 1 == block.first()) {
      runs.set(end, new Range.Run(runs.get(end).first(), block.last()));
    } else {
      runs.add(new Range.Run(block.first(), block.last()));
    }
  }
}
