package synod.tools.offline.directories;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.storage.DirectoryContent;
import synod.storage.DirectoryLock;
import synod.storage.files.DurableFiles;

/**
 * Finds the data directories that an operator has moved aside for a restore. For {@code data/1},
 * these are directories such as {@code data/1.old}, {@code data.old}, and {@code data.old/1}.
 */
public final class MovedDirectories {
  private MovedDirectories() {}

  /** The directories of this cluster near the given ones, by their cluster ids. */
  public static Map<Long, List<Path>> beside(Collection<Path> data, String cluster) {
    List<Path> given = data.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    Map<Long, List<Path>> found = new TreeMap<>();
    for (Path path : candidates(given)) {
      DirectoryContent.identity(path)
          .filter(identity -> identity.owner().cluster().equals(cluster) && !isInUse(path))
          .ifPresent(identity ->
              found.computeIfAbsent(identity.clusterId(), id -> new ArrayList<>()).add(path));
    }
    return found;
  }

  /** Another store may have the same name. Its tokens would lift those of this one for good. */
  private static boolean isInUse(Path directory) {
    try {
      DirectoryLock.takeToRead(directory).close();
      return false;
    } catch (StoreException taken) {
      return true;
    }
  }

  private static List<Path> candidates(List<Path> given) {
    return given.stream()
        .flatMap(MovedDirectories::near)
        .filter(path -> !given.contains(path))
        .distinct()
        .sorted()
        .toList();
  }

  /** A directory that is named by its replica's number was most likely moved with its parent. */
  private static Stream<Path> near(Path data) {
    String name = String.valueOf(data.getFileName());
    return (name.matches("[0-9]+") ? Stream.of("..", "../..") : Stream.of(".."))
        .flatMap(up -> directoriesIn(data.resolve(up).normalize()))
        .flatMap(neighbour -> Stream.of(neighbour, neighbour.resolve(name)));
  }

  /** The neighbours may belong to other programs and users. */
  private static Stream<Path> directoriesIn(Path parent) {
    try {
      return DurableFiles.list(parent).stream().filter(Files::isDirectory);
    } catch (StoreException notOurs) {
      return Stream.empty();
    }
  }
}
