package synod.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.paxos.Batch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.store.Transfers;
import synod.store.tables.StateSummary;

/** Helpers that create, fill, copy and delete data directories. */
public final class Directories {
  public static final DataDirectory.Owner OWNER = owner("synod", 3);

  private static final int ATTEMPTS = 100;

  private Directories() {}

  /** The owner of a directory in a cluster of five. */
  public static DataDirectory.Owner owner(String cluster, int replica) {
    return new DataDirectory.Owner(cluster, new ReplicaId(replica), members(1, 2, 3, 4, 5));
  }

  static Members members(int... replicas) {
    return Members.of(IntStream.of(replicas).mapToObj(ReplicaId::new).toList());
  }

  /** Learns and applies a batch in the next slot. */
  public static void apply(DataDirectory data, Batch batch) {
    long slot = data.machine().applied() + 1;
    data.journal().learn(slot, batch);
    data.journal().apply(slot);
    data.machine().apply(slot, batch);
  }

  /** Applies slots up to this one. Each puts one of a thousand keys. */
  static StateSummary fill(DataDirectory data, long slots) {
    for (long slot = data.machine().applied() + 1; slot <= slots; slot++) {
      apply(data, Transfers.put(slot, "key" + slot % 1_000));
    }
    return data.machine().summary();
  }

  /**
   * Copies a directory as a killed process would leave it: with everything that it has passed to
   * the operating system, and nothing that is still in its memory.
   */
  public static Path copy(Path from, Path to) {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      List<String> before = listing(from);
      if (copied(from, to) && listing(from).equals(before)) {
        return to;
      }
      delete(to);
    }
    throw new AssertionError(from + " does not stop changing");
  }

  /** A background thread may change files during the copy. Such a copy is not consistent. */
  private static List<String> listing(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.map(path -> path + " " + path.toFile().length()).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of("changing");
    }
  }

  private static boolean copied(Path from, Path to) {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Path target = to.resolve(from.relativize(path).toString());
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else {
          Files.copy(path, target);
        }
      }
      return true;
    } catch (NoSuchFileException | UncheckedIOException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Path make(Path path) {
    try {
      return Files.createDirectories(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<Path> files(Path directory) {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tries again if a background thread still writes to the directory. */
  public static void delete(Path directory) {
    for (int attempt = 1; !isDeleted(directory); attempt++) {
      if (attempt == ATTEMPTS) {
        throw new AssertionError(directory + " cannot be deleted");
      }
    }
  }

  private static boolean isDeleted(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
      return true;
    } catch (DirectoryNotEmptyException | NoSuchFileException | UncheckedIOException e) {
      return !Files.exists(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The total size of the files in the directory. */
  static long size(Path directory) {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.mapToLong(path -> path.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The size of a file without the zeros at its end, which the log writes ahead. */
  public static int written(Path file) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] == 0) {
        end--;
      }
      return end;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The last segment of the log that is not empty. */
  static Path log(Path data) {
    return files(data.resolve("log")).stream()
        .filter(path -> path.toFile().length() > 0)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }
}
