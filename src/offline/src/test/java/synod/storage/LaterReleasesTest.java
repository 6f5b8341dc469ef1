package synod.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.fixtures.Release;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.log.Command.CallLimits;
import synod.store.tables.StateSummary;
import synod.system.PrivateFiles;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.directories.Recovery;

/**
 * Opens what each release after the {@linkplain FirstReleaseTest first one} has stored: a backup,
 * and the directory of a killed replica, with a snapshot and a log after it. The archive also has
 * that release's replies to reads of all keys, and its hashes of the last slots. {@code
 * ReleasedDataMaker} writes it.
 */
@ParameterizedClass
@MethodSource("releases")
class LaterReleasesTest {
  private static final DataDirectory.Owner OWNER =
      new DataDirectory.Owner("synod", new ReplicaId(3), Directories.members(1, 2, 3));

  private final Release release;

  @TempDir Path home = Path.of("");

  LaterReleasesTest(Release release) {
    this.release = release;
  }

  static Stream<Release> releases() {
    return Release.all().stream().skip(1);
  }

  @BeforeEach
  void unpack() throws IOException {
    InputStream file =
        getClass().getResourceAsStream("/released/" + release.shortCommit() + "-all-types.zip");
    assertNotNull(file, release + " has no data yet: see 'Cut a release' in CONTRIBUTING.md");
    try (ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path to = home.resolve(entry.getName());
        PrivateFiles.createDirectories(to.resolveSibling(".").normalize());
        Files.copy(zip, to);
      }
    }
  }

  @Test
  void itsDirectoryOpensWithTheSameState() throws IOException {
    try (DataDirectory data = DataDirectory.open(home.resolve("data"), OWNER)) {
      assertEquals(List.of(), data.notes());
      assertIsReleased(data.machine().summary());
      assertEquals(data.machine().summary(), data.machine().audit().counted());
      assertGivesTheSameReplies(data.machine());
    }
  }

  @Test
  void itsBackupIsRestored() throws IOException {
    BackupRestore backup = BackupRestore.read(home.resolve("backup"));
    Path restored = home.resolve("restored");
    backup.write(restored, OWNER, 1);

    assertIsReleased(backup.state());
    try (DataDirectory data = DataDirectory.open(restored, OWNER)) {
      assertGivesTheSameReplies(data.machine());
    }
  }

  @Test
  void itsDirectoryIsRecovered() throws IOException {
    assertIsReleased(
        Recovery.run(
                new Recovery.Sources(List.of(home.resolve("data")), Recovery.Archive.NONE),
                OWNER,
                Optional.empty(),
                BackupRestore.Known.fromClock(OptionalLong.empty()))
            .state());
  }

  /** The hashes begin at the slot of the last write. */
  private void assertIsReleased(StateSummary state) throws IOException {
    List<String> released = Files.readAllLines(home.resolve("hashes.txt"));
    String hashes =
        "%s %016x %s %016x"
            .formatted(state.applied(), state.chain(), state.keys(), state.wholeDigest());

    assertTrue(released.contains(hashes), () -> hashes + " is not among " + released);
    assertEquals(release.level(), state.level());
  }

  private void assertGivesTheSameReplies(StoreReader store) throws IOException {
    for (String line : Files.readAllLines(home.resolve("replies.txt"))) {
      String[] fields = line.split("\t", 3);
      List<Bytes> request = Stream.of(fields[1].split(" ", -1)).map(Bytes::utf8).toList();
      Reply reply = store.read(request, CallLimits.NONE.in(Integer.parseInt(fields[0])));

      assertEquals(
          fields[2],
          texts(reply).map(text -> URLEncoder.encode(text, ISO_8859_1)).collect(joining(" ")),
          fields[1]);
    }
  }

  /** The strings and numbers of a reply, as RESP2 has them. All scores here are whole numbers. */
  private static Stream<String> texts(Reply reply) {
    if (reply instanceof Reply.Bulk bulk) {
      return Stream.of(new String(bulk.bytes().array(), ISO_8859_1));
    } else if (reply instanceof Reply.Int number) {
      return Stream.of("" + number.value());
    } else if (reply instanceof Reply.Real score) {
      return Stream.of("" + (long) score.value());
    } else if (reply instanceof Reply.Nil || reply instanceof Reply.NoArray) {
      return Stream.of("null");
    }
    return items(reply).stream().flatMap(LaterReleasesTest::texts);
  }

  private static List<Reply> items(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return array.items();
    } else if (reply instanceof Reply.Members members) {
      return members.items();
    } else if (reply instanceof Reply.Pairs pairs) {
      return pairs.flat();
    } else if (reply instanceof Reply.Tuples tuples) {
      return tuples.flat();
    }
    throw new AssertionError(reply);
  }
}
