package synod.tools.offline.migrate;

import static synod.storage.files.DurableFiles.failure;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.storage.DataDirectory;
import synod.storage.files.DurableFiles;
import synod.system.PrivateFiles;

/**
 * Puts new data directories in the places of the old ones. All new directories are complete before
 * the first old one is renamed. So the names tell after an interruption what is left to do:
 *
 * <pre>
 *   DATA            the old directory, later the new one
 *   DATA.migrated   the new directory, until it gets its place
 *   DATA.format-3   the old directory, afterwards
 * </pre>
 */
final class Replacement {
  private static final long MIB = 1 << 20;

  private final List<Place> places;

  /** The three names of one directory. */
  record Place(Path data, Path next, Path old) {
    /** A link to another disk stays, and the directories change there. */
    static Place of(Path configured) {
      Path data = configured.toAbsolutePath().normalize();
      if (Files.isSymbolicLink(data)) {
        try {
          data = data.resolveSibling(Files.readSymbolicLink(data)).normalize();
        } catch (IOException e) {
          throw failure("read", data, e);
        }
      }
      Path old = data.resolveSibling(data.getFileName() + ".format-3");
      return new Place(data, DataDirectory.migrated(data), old);
    }
  }

  Replacement(List<Path> directories) {
    this.places = directories.stream().map(Place::of).toList();
  }

  List<Place> places() {
    return places;
  }

  /** Whether an earlier run was interrupted after all new directories were complete. */
  boolean isHalfDone() {
    return places.stream().anyMatch(place -> Files.exists(place.old()))
        && places.stream().anyMatch(place -> Files.exists(place.next()));
  }

  /** Deletes what an earlier run has left, unless that is half done. */
  void deleteDrafts() {
    places.forEach(place -> delete(place.next()));
  }

  /**
   * Checks that there is room for {@code bytes} in each new directory, and once more beside the
   * first.
   */
  void requireRoom(long bytes) {
    Map<FileStore, Long> needed = new LinkedHashMap<>();
    List<Path> parents = new ArrayList<>(List.of(parent(places.get(0).data())));
    places.forEach(place -> parents.add(parent(place.data())));
    try {
      for (Path parent : parents) {
        PrivateFiles.createDirectories(parent);
        FileStore disk = Files.getFileStore(parent);
        long sum = needed.merge(disk, bytes, Long::sum);
        if (disk.getUsableSpace() < sum) {
          throw new StoreException(
              String.format(
                  Locale.ROOT,
                  "%d MiB are free in %s, and the new directories need %d MiB: free some disk"
                      + " space, and repeat the command",
                  disk.getUsableSpace() / MIB,
                  parent,
                  sum / MIB + 1));
        }
      }
    } catch (IOException e) {
      throw failure("write to", parents.get(0), e);
    }
  }

  /**
   * Gives all directories their places. Those that replace an old one come first, since its new
   * name marks the beginning.
   */
  void finish() {
    places.forEach(Replacement::requireUnusedSinceItWasRead);
    places.stream()
        .filter(place -> Files.exists(place.next()))
        .sorted(Comparator.comparing(place -> !Files.exists(place.data())))
        .forEach(Replacement::finish);
  }

  /** After an interruption, the old replicas that still have their directories can be a quorum. */
  private static void requireUnusedSinceItWasRead(Place place) {
    Path old = place.data().resolve("identity");
    Path next = place.next().resolve("identity");
    try {
      if (Files.exists(old)
          && Files.exists(next)
          && Files.getLastModifiedTime(old).compareTo(Files.getLastModifiedTime(next)) > 0) {
        throw new StoreException(
            "a replica has started on "
                + place.data()
                + " since the migration read it, so it may have newer writes: give the directories"
                + " *.format-3 their old names again, and repeat the command");
      }
    } catch (IOException e) {
      throw failure("read", old, e);
    }
  }

  private static void finish(Place place) {
    if (Files.exists(place.data())) {
      if (Files.exists(place.old())) {
        throw new StoreException(
            String.format(
                Locale.ROOT,
                "%s was made after the migration had begun: move it away, and repeat the command",
                place.data()));
      }
      DurableFiles.rename(place.data(), place.old());
    }
    DurableFiles.rename(place.next(), place.data());
  }

  // ---------------------------------------------------------------- files

  /** Unlike {@link DurableFiles#delete}, it follows no link. */
  static void delete(Path path) {
    if (!Files.exists(path)) {
      return;
    }
    try (Stream<Path> all = Files.walk(path)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw failure("delete", path, e);
    }
  }

  private static Path parent(Path path) {
    return path.toAbsolutePath().resolveSibling(".").normalize();
  }
}
