package synod.process.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import redis.clients.jedis.Jedis;
import synod.process.Processes;
import synod.system.PrivateFiles;

/**
 * The directories of three replicas that an earlier version ran until all were killed, and its
 * replies to reads of all keys. Two writes followed these reads: {@link #ACKNOWLEDGED} and {@link
 * #UNCHOSEN}. {@link ReleasedDataMaker} writes an archive of them for each release.
 *
 * <p>The archives of the levels below 8 have only the data that those levels know. Commit 9c92186
 * wrote level 1, and version 0.1.0 continued a log of that commit at level 5.
 */
record KilledCluster(Path directory) {
  /** The key of the last write that was answered. The followers had no time to learn its slot. */
  static final String ACKNOWLEDGED = "acknowledged-last";

  /** A counter whose only increment is in a slot that only the leader has accepted. */
  static final String UNCHOSEN = "accepted-and-not-chosen";

  static Path archive(int level) {
    return Path.of("src/server/src/test/resources/released/cluster-at-level-" + level + ".zip");
  }

  static KilledCluster unpack(int level, Path directory) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive(level)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path to = directory.resolve(entry.getName());
        PrivateFiles.createDirectories(to.resolveSibling(".").normalize());
        Files.copy(zip, to);
      }
    }
    return new KilledCluster(directory);
  }

  /** Lets the processes use these directories. */
  void giveTo(Processes processes) {
    Processes.THREE.forEach(id -> processes.keep(id, data(id)));
  }

  private Path data(int id) {
    return directory.resolve("data-" + id);
  }

  /** Whether the log of this replica has the increment of {@link #UNCHOSEN}. */
  boolean hasAccepted(int id) {
    try (Stream<Path> segments = Files.list(data(id).resolve("log"))) {
      for (Path segment : segments.toList()) {
        if (Files.readString(segment, ISO_8859_1).contains(UNCHOSEN)) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The number of keys in database 0 has changed since. */
  private List<String> replies() throws IOException {
    return Files.readAllLines(directory.resolve("replies.txt")).stream()
        .filter(line -> !line.startsWith("0\tdbsize"))
        .toList();
  }

  /** Checks all data that the clients of the earlier version were told of. */
  void assertIsServedBy(Processes processes, int id) throws IOException {
    try (Jedis jedis = processes.connect(id)) {
      assertEquals("1", jedis.get(ACKNOWLEDGED));
      for (String line : replies()) {
        String[] fields = line.split("\t", 3);
        if (jedis.getDB() != Integer.parseInt(fields[0])) {
          jedis.select(Integer.parseInt(fields[0]));
        }
        assertEquals(fields[2], ReleasedDataMaker.replyTo(jedis, fields[1]), fields[1]);
      }
    }
  }
}
