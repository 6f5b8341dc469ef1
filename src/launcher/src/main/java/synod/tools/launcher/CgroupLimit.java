package synod.tools.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds the limit of memory that Linux sets for this process: the least one from its cgroup up to
 * the root (cgroups(7)). The JVM 17 reads no parent, such as a slice of systemd, and finds no limit
 * at all where {@code /proc/cgroups} does not list the controller.
 *
 * @param root of the file system
 */
record CgroupLimit(Path root) {
  /** The fields of a line in {@code /proc/self/mountinfo} (proc_pid_mountinfo(5)). */
  private static final int MOUNTED_DIRECTORY = 3;

  private static final int MOUNT_POINT = 4;

  /** In bytes; {@code MAX_VALUE} if there is none, as on other systems. */
  long bytes() {
    long least = Long.MAX_VALUE;
    for (String mount : lines(root.resolve("proc/self/mountinfo"))) {
      String[] halves = mount.split(" - ", 2);
      List<String> place = List.of(halves[0].split(" ", -1));
      if (halves.length < 2 || place.size() <= MOUNT_POINT) {
        continue;
      }
      if (halves[1].startsWith("cgroup2 ")) {
        least = Math.min(least, minAbove(cgroupOf(""), place, "memory.max"));
      } else if (halves[1].matches("cgroup .*[ ,]memory(,.*)?")) {
        least = Math.min(least, minAbove(cgroupOf("memory"), place, "memory.limit_in_bytes"));
      }
    }
    return least;
  }

  /** {@code controller}: empty for version 2, which has one hierarchy for all. */
  private Optional<Path> cgroupOf(String controller) {
    return lines(root.resolve("proc/self/cgroup")).stream()
        .map(line -> line.split(":", 3))
        .filter(fields -> fields.length == 3)
        .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
        .map(fields -> Path.of(fields[2]))
        .findFirst();
  }

  /** A container may see only a part of the hierarchy, whose top is then its own cgroup. */
  private long minAbove(Optional<Path> cgroup, List<String> mount, String file) {
    Path mounted = Path.of(mount.get(MOUNTED_DIRECTORY));
    Path directory = root.resolve(mount.get(MOUNT_POINT).substring(1));
    long least = limitIn(directory.resolve(file));
    if (cgroup.isPresent() && cgroup.get().startsWith(mounted)) {
      for (Path name : mounted.relativize(cgroup.get())) {
        directory = directory.resolve(name);
        least = Math.min(least, limitIn(directory.resolve(file)));
      }
    }
    return least;
  }

  /** Without a limit, the file says {@code max}, has a number near 2^63, or is missing. */
  private static long limitIn(Path file) {
    return lines(file).stream()
        .filter(line -> line.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (IOException missing) {
      return List.of();
    }
  }
}
