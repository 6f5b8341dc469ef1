package synod.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.storage.files.DurableFiles;
import synod.system.PrivateFiles;

/**
 * Marks a data directory whose state differs from those of the other replicas, and makes room for a
 * new state at the next start.
 *
 * <pre>
 *   diverged       one line: the slot, and the replicas that had another state there
 *   set-aside.new  an operator has asked for the repair. The next start moves the store into it
 *   set-aside      the store as it was before the last repair
 *   set-aside.N    the same of earlier repairs
 * </pre>
 *
 * <p>Each step of a repair can be repeated after a crash.
 */
final class DivergedDirectory {
  static final String MARK = "diverged";
  static final String ASKED = "set-aside.new";
  private static final String KEPT = "set-aside";
  private static final List<String> STORE =
      List.of("log", "snapshots", "incoming", "fence.1", "fence.2", MARK);

  private DivergedDirectory() {}

  /** The mark is durable when this returns. */
  static void mark(Path data, Divergence divergence) {
    String line =
        divergence.from().stream()
            .map(ReplicaId::toString)
            .collect(Collectors.joining(" ", divergence.slot() + " ", "\n"));
    Path draft = data.resolve(MARK + ".new");
    try (FileChannel file = PrivateFiles.overwrite(draft)) {
      DurableFiles.writeAll(file, ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII)));
      file.force(true);
    } catch (IOException e) {
      throw DurableFiles.failure("write", draft, e);
    }
    DurableFiles.rename(draft, data.resolve(MARK));
  }

  static boolean isMarked(Path data) {
    return Files.exists(data.resolve(MARK));
  }

  /** Empty if the directory has no mark. */
  static Optional<Divergence> read(Path data) {
    Path file = data.resolve(MARK);
    try {
      return Files.exists(file)
          ? Optional.of(parse(file, Files.readString(file, StandardCharsets.ISO_8859_1).strip()))
          : Optional.empty();
    } catch (IOException e) {
      throw DurableFiles.failure("read", file, e);
    }
  }

  private static Divergence parse(Path file, String line) {
    if (!line.matches("\\d{1,18}( [1-9]\\d{0,8}){1,100}")) {
      throw new StoreException(file + " is damaged: check the disk" + DurableFiles.START_EMPTY);
    }
    String[] numbers = line.split(" ", -1);
    return new Divergence(
        Long.parseLong(numbers[0]),
        Stream.of(numbers).skip(1).map(Integer::parseInt).map(ReplicaId::new).toList());
  }

  /** The request is durable when this returns. */
  static void askForRepair(Path data) {
    DurableFiles.create(data.resolve(ASKED));
  }

  /**
   * If a repair was asked for, sets the store aside. The directory is then that of a newcomer.
   *
   * @return a message for the operator if that was done
   */
  static Optional<String> repair(Path data) {
    Path aside = data.resolve(ASKED);
    Optional<Identity> last = Files.isDirectory(aside) ? Identity.read(data) : Optional.empty();
    if (last.isEmpty()) {
      return Optional.empty();
    }
    keepIdentity(data, aside);
    STORE.stream()
        .filter(name -> Files.exists(data.resolve(name)))
        .forEach(name -> DurableFiles.rename(data.resolve(name), aside.resolve(name)));
    DurableFiles.syncNames(data);
    Identity.create(last.get().owner().joining()).write(data);
    Path kept = data.resolve(KEPT);
    if (Files.exists(kept)) {
      // A repair that is repeated sets aside only what it has learned meanwhile.
      DurableFiles.rename(kept, DurableFiles.firstFree(data, KEPT + "."));
    }
    DurableFiles.rename(aside, kept);
    return Optional.of(
        "repair: the old state is in "
            + kept
            + ", and may be deleted. This replica learns from the others, and votes again after"
            + " 'member replace "
            + last.get().owner().replica()
            + "'");
  }

  private static void keepIdentity(Path data, Path aside) {
    Path copy = aside.resolve(Identity.FILE);
    try {
      if (!Files.exists(copy)) {
        PrivateFiles.write(copy, Files.readAllBytes(data.resolve(Identity.FILE)));
      }
    } catch (IOException e) {
      throw DurableFiles.failure("write", copy, e);
    }
  }
}
