package synod.storage.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.UserText;

/**
 * The large files below a directory that no replica has written. Only an operator can remove them
 * when the disk is full.
 */
public final class OtherFiles {
  /** The content of a data directory, see docs/operate/recovery.md#the-data-directory. */
  private static final Set<String> OURS =
      Set.of(
          "identity",
          "identity.new",
          "lock",
          "link-key",
          "fence.1",
          "fence.2",
          "log",
          "snapshots",
          "incoming",
          "reserve",
          "restoring",
          "diverged",
          "lost+found");

  /** Smaller ones do not explain a full disk. */
  private static final long MIN_BYTES = 1 << 20;

  private static final int MAX_NAMED = 3;

  /** Bounds the time that a directory with very many files takes. */
  private static final int MAX_COUNTED = 10_000;

  private OtherFiles() {}

  /** {@code path}: relative to the directory that was searched. */
  private record Found(String path, long bytes) {
    private String text() {
      return String.format(Locale.ROOT, "%s (%d MiB)", path, bytes / MIN_BYTES);
    }
  }

  /**
   * Names the largest files that are not Synod's, such as {@code old-logs.tar (203 MiB)}; empty if
   * there are none.
   *
   * @param root a data directory, or one that holds those of several replicas by their numbers
   */
  public static String describe(Path root) {
    List<Found> found = new ArrayList<>();
    for (Path path : list(root)) {
      String name = String.valueOf(path.getFileName());
      if (name.matches("[0-9]+(\\..*)?") && Files.isDirectory(path)) {
        list(path).forEach(inner -> add(root, inner, found));
      } else {
        add(root, path, found);
      }
    }
    found.sort(Comparator.comparingLong(Found::bytes).reversed());
    String named =
        found.stream().limit(MAX_NAMED).map(Found::text).collect(Collectors.joining(", "));
    return found.size() > MAX_NAMED
        ? named + " and " + (found.size() - MAX_NAMED) + " more"
        : named;
  }

  private static void add(Path root, Path path, List<Found> found) {
    if (!OURS.contains(String.valueOf(path.getFileName()))) {
      long bytes = bytes(path);
      if (bytes >= MIN_BYTES) {
        found.add(new Found(UserText.show(root.relativize(path).toString()), bytes));
      }
    }
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.sorted().toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  private static long bytes(Path path) {
    try (Stream<Path> files = Files.walk(path)) {
      return files.limit(MAX_COUNTED).mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException | UncheckedIOException unreadable) {
      return path.toFile().length();
    }
  }
}
