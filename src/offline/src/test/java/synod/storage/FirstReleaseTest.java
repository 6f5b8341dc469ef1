package synod.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.log.Command.CallLimits;
import synod.store.tables.StateSummary;
import synod.system.PrivateFiles;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.directories.Recovery;

/**
 * Opens what version 0.1.0, commit d0738522, has stored: the directory of a killed replica, and a
 * backup of the same slot. The log has 5,000 random commands of every type at level 7, a change of
 * the quorums, and scripts on both sides of the limit of steps. {@code state.jsonl} has a line for
 * each key: name, type, whether it expires, and the content as that version has answered it.
 */
class FirstReleaseTest {
  private static final DataDirectory.Owner OWNER =
      new DataDirectory.Owner("synod", new ReplicaId(3), Directories.members(1, 2, 3));

  /** As that version computes them. */
  private static final String CHAIN = "bbe0a498ca085d28";

  private static final String DIGEST = "4c40844ac8647573";

  @TempDir Path home = Path.of("");

  @BeforeEach
  void unpack() throws IOException {
    try (InputStream file = getClass().getResourceAsStream("/released/d0738522-all-types.zip");
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path to = home.resolve(entry.getName());
        PrivateFiles.createDirectories(to.resolveSibling(".").normalize());
        Files.copy(zip, to);
      }
    }
  }

  @Test
  @Tag("full")
  void itsLogGivesTheSameStateAsThen() throws IOException {
    try (DataDirectory data = DataDirectory.open(home.resolve("data"), OWNER)) {
      assertEquals(List.of(), data.notes());
      assertIsReleased(data.machine().summary());
      assertHoldsAllKeys(data.machine());
    }
  }

  @Test
  @Tag("full")
  void itsBackupIsRestored() throws IOException {
    BackupRestore backup = BackupRestore.read(home.resolve("backup"));
    Path restored = home.resolve("restored");
    backup.write(restored, OWNER, 1);

    assertIsReleased(backup.state());
    try (DataDirectory data = DataDirectory.open(restored, OWNER)) {
      assertHoldsAllKeys(data.machine());
    }
  }

  /** The replica had accepted one more no-op when it was killed. */
  @Test
  @Tag("full")
  void itsDirectoryIsRecovered() {
    StateSummary state =
        Recovery.run(
                new Recovery.Sources(List.of(home.resolve("data")), Recovery.Archive.NONE),
                OWNER,
                Optional.empty(),
                BackupRestore.Known.fromClock(OptionalLong.empty()))
            .state();

    assertEquals(5228, state.applied());
    assertEquals(DIGEST, Long.toHexString(state.wholeDigest()));
  }

  private static void assertIsReleased(StateSummary state) {
    assertEquals(
        List.of(5227L, CHAIN, DIGEST),
        List.of(
            state.applied(),
            Long.toHexString(state.chain()),
            Long.toHexString(state.wholeDigest())));
  }

  /** The last line has the users. */
  private void assertHoldsAllKeys(StoreReader store) throws IOException {
    List<String> lines = Files.readAllLines(home.resolve("state.jsonl"));
    ObjectMapper json = new ObjectMapper();
    for (String line : lines.subList(0, lines.size() - 1)) {
      assertHolds(store, json.readTree(line));
    }
    assertEquals(List.of("" + (lines.size() - 1)), read(store, "dbsize"));
  }

  private static void assertHolds(StoreReader store, JsonNode line) {
    String key = line.get(0).asText();
    JsonNode content = line.get(3);
    switch (line.get(1).asText()) {
      case "string" -> assertEquals(texts(content.get(1)), read(store, "get", key), key);
      case "list" -> assertEquals(texts(content), read(store, "lrange", key, "0", "-1"), key);
      case "set" -> assertEquals(sorted(texts(content)), sorted(read(store, "smembers", key)), key);
      case "stream" ->
          assertEquals(texts(content.get(0)), read(store, "xrange", key, "-", "+"), key);
      case "hash" -> {
        assertEquals(List.of("" + content.size()), read(store, "hlen", key), key);
        content.forEach(pair ->
            assertEquals(texts(pair.get(1)), read(store, "hget", key, pair.get(0).asText())));
      }
      case "zset" -> {
        List<String> members = new ArrayList<>();
        for (int i = 0; i < content.size(); i += 2) {
          members.add(content.get(i).asText());
        }
        assertEquals(members, read(store, "zrange", key, "0", "-1"), key);
      }
      default -> throw new AssertionError(line);
    }
  }

  private static List<String> sorted(List<String> texts) {
    return texts.stream().sorted().toList();
  }

  private static List<String> texts(JsonNode node) {
    List<String> texts = new ArrayList<>(node.isArray() ? List.of() : List.of(node.asText()));
    node.forEach(item -> texts.addAll(texts(item)));
    return texts;
  }

  static List<String> read(StoreReader store, String... arguments) {
    List<Bytes> command =
        Stream.of(arguments).map(one -> Bytes.of(one.getBytes(ISO_8859_1))).toList();
    return texts(store.read(command, CallLimits.NONE)).toList();
  }

  private static Stream<String> texts(Reply reply) {
    if (reply instanceof Reply.Bulk bulk) {
      return Stream.of(new String(bulk.bytes().array(), ISO_8859_1));
    } else if (reply instanceof Reply.Int number) {
      return Stream.of("" + number.value());
    } else if (reply instanceof Reply.Array array) {
      return array.items().stream().flatMap(FirstReleaseTest::texts);
    } else if (reply instanceof Reply.Members members) {
      return members.items().stream().flatMap(FirstReleaseTest::texts);
    }
    throw new AssertionError(reply);
  }
}
