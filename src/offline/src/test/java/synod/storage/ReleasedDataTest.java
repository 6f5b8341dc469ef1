package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.paxos.ReplicaId;
import synod.store.Transfers;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.system.PrivateFiles;
import synod.tools.offline.directories.BackupRestore;

/**
 * Opens what earlier versions have stored. Each directory holds 200 strings, two hashes, a set, a
 * sorted set, a counter, a key that lives for 95 years, a held lock, the session of a client, a
 * script and a user.
 */
class ReleasedDataTest {
  private static final DataDirectory.Owner OWNER =
      new DataDirectory.Owner("faults", new ReplicaId(1), Directories.members(1));

  private Path temporary;

  @BeforeEach
  void name(@TempDir Path fresh) {
    temporary = fresh;
  }

  @Test
  void opensADirectoryOfFormat5() throws IOException {
    assertHolds(unpack("ordinary").resolve("data"), 504, "f682bde0e82b4785", "after");
  }

  /** The log has two segments, and their names and that of the snapshot have Persian digits. */
  @Test
  void opensADirectoryThatWasWrittenInIran() throws IOException {
    Path data = unpack("persian-names").resolve("data");

    assertHolds(data, 904, "e5773937c9d19847", "after", "big");
    assertHolds(data, 904, "e5773937c9d19847", "after", "big");
  }

  @Test
  void restoresABackup() throws IOException {
    BackupRestore backup = BackupRestore.read(unpack("ordinary").resolve("backup"));
    Path data = temporary.resolve("restored");
    StateSummary restored =
        backup.write(
            data, OWNER, backup.newClusterId(BackupRestore.Known.fromClock(OptionalLong.empty())));

    assertEquals("e5cf6cc31233d2e7", Long.toHexString(backup.state().wholeDigest()));
    assertHolds(data, restored.applied(), Long.toHexString(restored.wholeDigest()));
  }

  /**
   * Its log puts the outcome of a command that a gateway gave up over an expired session. The next
   * slot mends the checksums, and no key is lost.
   */
  @Test
  void opensADirectoryWhoseChecksumsOverSessionsAreWrong() throws IOException {
    Path path = unpack("faulty-sessions");
    DataDirectory.Owner owner = Directories.owner("synod", 1);
    try (DataDirectory data = DataDirectory.open(path, owner)) {
      assertTrue(data.notes().toString().contains("checksums over sessions are wrong"));
      assertEquals(60, data.machine().summary().keys());
      assertFalse(data.machine().audit().isConsistent());

      Directories.apply(data, Transfers.put(data.machine().applied() + 1, "one more"));

      assertTrue(data.machine().audit().isConsistent());
    }
    try (DataDirectory data = DataDirectory.open(path, owner)) {
      assertEquals(List.of(), data.notes());
      assertEquals(61, data.machine().summary().keys());
    }
  }

  private static void assertHolds(Path path, long slot, String digest, String... alsoKeys) {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      StateSummary summary = data.machine().summary();
      Set<String> expected = new TreeSet<>(List.of(alsoKeys));
      expected.addAll(keys());

      assertEquals(List.of(), data.notes());
      assertEquals(expected, keys(data.state().tables()));
      assertEquals(slot, summary.applied());
      assertEquals(digest, Long.toHexString(summary.wholeDigest()));
      assertEquals(summary, data.machine().audit().counted());
    }
  }

  private static Set<String> keys() {
    Set<String> keys =
        new TreeSet<>(
            List.of(
                "hash",
                "hash$",
                "set",
                "zset",
                "later",
                "scripted",
                "counter",
                "by-client",
                "nightly"));
    IntStream.rangeClosed(1, 300).filter(i -> i % 3 > 0).forEach(i -> keys.add("key" + i));
    return keys;
  }

  private static Set<String> keys(Tables tables) {
    Set<String> keys = new TreeSet<>();
    tables.scan(
        Table.DATA,
        Bytes.EMPTY,
        (key, value) -> keys.add(new String(key.array(), StandardCharsets.UTF_8)));
    return keys;
  }

  private Path unpack(String name) throws IOException {
    Path home = Files.createDirectory(temporary.resolve(name));
    try (InputStream file =
            ReleasedDataTest.class.getResourceAsStream("/released/9c92186-" + name + ".zip");
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path to = path(home, entry.getName());
        PrivateFiles.createDirectories(to.resolveSibling(".").normalize());
        Files.copy(zip, to);
      }
    }
    return home;
  }

  /** A URI can name any file, whatever charset this process uses for file names. */
  private static Path path(Path home, String name) {
    String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("%2F", "/");
    return Path.of(URI.create(home.toUri() + encoded));
  }
}
