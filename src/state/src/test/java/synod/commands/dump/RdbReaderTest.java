package synod.commands.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.dump.RdbError.Kind;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.fixtures.RedisServer;

final class RdbReaderTest {
  private static final int MAX_ELEMENT = 1000;

  /** The id of the type {@code ReJSON-RL} in version 3. */
  private static final long JSON = 0x45e25238df912c03L;

  private static Output file(String header) {
    Output out = new Output();
    out.putBytes(header.getBytes(ISO_8859_1));
    return out;
  }

  private static void put(Output out, Object... parts) {
    for (Object part : parts) {
      if (part instanceof Integer code) {
        out.putByte(code);
      } else if (part instanceof Long length) {
        out.putLength(length);
      } else {
        out.putString(Bytes.utf8((String) part));
      }
    }
  }

  private static byte[] ended(Output out) {
    out.putByte(255);
    out.putNumber(Crc64.of(out.bytes(0), out.size()), Long.BYTES);
    return out.bytes(0);
  }

  private static List<Object> read(byte[] file) {
    return read(new ByteArrayInputStream(file)::read);
  }

  /** The items, each key with the parts of its value. */
  private static List<Object> read(RdbReader.Source source) {
    RdbReader reader = new RdbReader(source, MAX_ELEMENT);
    List<Object> all = new ArrayList<>();
    while (all.isEmpty() || !(all.getLast() instanceof RdbItem.End)) {
      RdbItem item = reader.next();
      all.add(item);
      if (item instanceof RdbItem.Key) {
        reader.readValue(all::add);
      }
    }
    return all;
  }

  private static RdbItem.Key key(int database, String name, String type) {
    return new RdbItem.Key(database, Bytes.utf8(name), type, OptionalLong.empty());
  }

  private static RdbItem.Part text(String value) {
    return new RdbItem.Elements(new Dumped.Text(Bytes.utf8(value)));
  }

  @Test
  void skipsWhatModulesHaveWrittenAndTheSizesOfSlots() {
    Output out = file("REDIS0012");
    put(out, 247, JSON, 2L, 1L, 5L, "global", 0L, 254, 3L, 251, 2L, 1L, 244, 9000L, 2L, 1L);
    put(out, 7, "doc", JSON, 1L, -5L, 3L, 0, 0, 0, 0, 4L, 0, 0, 0, 0, 0, 0, 0, 0, 5L, "{}", 0L);
    put(out, 253, 2, 0, 0, 0, 248, 70_000L, 0, "old", "1", 249, 200, 0, "often", "2");

    assertEquals(
        List.of(
            new RdbItem.Skipped("data of the module type ReJSON-RL"),
            key(3, "doc", "ReJSON-RL"),
            new RdbItem.Key(3, Bytes.utf8("old"), "string", OptionalLong.of(2000)),
            text("1"),
            key(3, "often", "string"),
            text("2"),
            new RdbItem.End(true)),
        read(ended(out)));
  }

  @Test
  void skipsTheArraysOfRedis88() {
    Output out = file("REDIS0014");
    put(out, 28, "array", 2L, 1L, 9L, 5L, 1L, 12, 0, 0, 0, 0, 0, 0, 0, 1L << 40, 3L, "x");

    assertEquals(List.of(key(0, "array", "array"), new RdbItem.End(true)), read(ended(out)));
  }

  /** Older replicas refuse a payload of a version that they do not know. */
  @ParameterizedTest
  @CsvSource({"REDIS0015, 14", "REDIS0018, 14", "VALKEY081, 80"})
  void readsANewerVersionAsLongAsItKnowsTheRecords(String header, int versionOfPayload) {
    Output out = file(header);
    put(out, 254, 0L, 0, "a", "b");
    RdbReader reader = new RdbReader(new ByteArrayInputStream(ended(out))::read, MAX_ELEMENT);

    assertEquals(key(0, "a", "string"), reader.next());
    Bytes payload = reader.readValue(part -> {}).orElseThrow();
    assertEquals(new Dumped.Text(Bytes.utf8("b")), Payload.read(payload, MAX_ELEMENT));
    assertEquals(versionOfPayload, payload.array()[payload.size() - 10]);
    assertEquals(new RdbItem.End(true), reader.next());
  }

  @ParameterizedTest
  @CsvSource({"REDIS0012, UNKNOWN_RECORD", "REDIS0018, NEWER_VERSION", "VALKEY081, NEWER_VERSION"})
  void anUnknownRecordIsNoDamageInANewerVersion(String header, Kind kind) {
    Output out = file(header);
    put(out, 99, "a", "b");

    assertEquals(kind, failure(() -> read(ended(out))));
  }

  @Test
  void givesHashesWithTemplatesTheirNames() {
    ListpackWriter values = new ListpackWriter();
    values.add(7);
    values.add(Bytes.utf8("x"));
    values.add(2);
    Output out = file("REDIS0015");
    put(out, 242, 7L, 2L, "f", "g", 32, "strings", 7L, "x", "2", 30, "packed");
    out.putString(values.done());
    put(out, 31, "whole", 1L, 2L, "f", "g", "x", "2");
    RdbReader reader = new RdbReader(new ByteArrayInputStream(ended(out))::read, MAX_ELEMENT);
    Dumped hash =
        new Dumped.Fields(
            Map.of(Bytes.utf8("f"), Bytes.utf8("x"), Bytes.utf8("g"), Bytes.utf8("2")));

    for (String name : List.of("strings", "packed", "whole")) {
      assertEquals(key(0, name, "hash"), reader.next());
      assertEquals(hash, Payload.read(reader.readValue(part -> {}).orElseThrow(), MAX_ELEMENT));
    }
    assertEquals(new RdbItem.End(true), reader.next());
  }

  @Test
  void believesTheEntriesOfAStreamAndNotItsLength() {
    StreamEntry entry =
        new StreamEntry(new EntryId(0, 1), List.of(Bytes.utf8("f"), Bytes.utf8("v")));
    Output out = file("REDIS0009");
    put(out, 15, "s", 1L, "\0".repeat(15) + "\1");
    out.putString(StreamNode.write(List.of(entry)));
    put(out, 2L, 0L, 1L, 0L);

    assertEquals(new RdbItem.Entries(List.of(entry)), read(ended(out)).get(1));
  }

  @Test
  void takesNoByteAfterTheChecksumHoweverTheBytesArrive() {
    Output out = file("VALKEY080");
    put(out, 0, "name", "value");
    byte[] file = ended(out);
    ByteArrayInputStream socket = new ByteArrayInputStream(Arrays.copyOf(file, file.length + 40));

    assertEquals(read(file), read((into, from, count) -> socket.read(into, from, 1)));
    assertEquals(40, socket.available());
  }

  @Test
  void goesOnAfterElementsThatAreTooLong() {
    Output out = file("REDIS0009");
    String tooLong = "x".repeat(MAX_ELEMENT + 1);
    put(out, 2, "set", 2L, tooLong, tooLong + "y", 0, "next", "1");

    List<Object> items = read(ended(out));

    assertEquals(Set.of(new RdbItem.TooLong()), Set.copyOf(items.subList(1, items.size() - 3)));
    assertEquals(text("1"), items.get(items.size() - 2));
  }

  /** The source would give a list of 2^40 items. */
  @Test
  void handsOnAValueBeforeItsEnd() {
    Output out = file("REDIS0009");
    put(out, 1, "list", 1L << 40);
    ByteArrayInputStream head = new ByteArrayInputStream(out.bytes(4000));
    RdbReader reader = new RdbReader(head::read, MAX_ELEMENT);
    List<RdbItem.Part> parts = new ArrayList<>();
    reader.next();

    assertEquals(Kind.TRUNCATED, failure(() -> reader.readValue(parts::add)));
    assertEquals(7, parts.size());
  }

  private static Kind failure(Runnable reading) {
    return assertThrows(RdbError.class, reading::run).kind();
  }

  // ---------------------------------------------------------------- damage

  private static final List<String> FILL =
      List.of(
          "FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() end)\"",
          "MSET number -70000 text " + "ab".repeat(40),
          "PEXPIREAT text 4000000000000",
          "RPUSH list a 1 -5000 " + "c".repeat(70),
          "SADD numbers 1 70000",
          "SADD set a b",
          "SADD table a " + "b".repeat(70),
          "ZADD sorted 1.5 a 2 b",
          "ZADD skiplist inf " + "a".repeat(70),
          "SELECT 9",
          "HSET hash a 1 b 2",
          "HSET fields a 1 b " + "b".repeat(70),
          "HPEXPIREAT fields 4000000000000 FIELDS 1 a",
          "XADD stream 1 f v",
          "XADD stream 2 g w",
          "XGROUP CREATE stream g 0",
          "XREADGROUP GROUP g c STREAMS stream >",
          "XNACK stream g FAIL IDS 1 2",
          "XDEL stream 1",
          "SAVE",
          "QUIT");

  private static byte[] savedBy(String program, Path directory) throws Exception {
    try (RedisServer server = RedisServer.start(program, directory, List.of());
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.getOutputStream().write((String.join("\r\n", FILL) + "\r\n").getBytes(ISO_8859_1));
      socket.getInputStream().readAllBytes();
      return Files.readAllBytes(directory.resolve("dump.rdb"));
    }
  }

  @Test
  @Tag("full")
  void noticesAllDamageToAFileOfRedis(@TempDir Path directory) throws Exception {
    fuzz(savedBy("redis-server", directory));
  }

  @Test
  @Tag("full")
  void noticesAllDamageToAFileOfValkey(@TempDir Path directory) throws Exception {
    fuzz(savedBy("valkey-server", directory));
  }

  @Test
  @Tag("full")
  void noticesAllDamageToAFileOfRedis8(@TempDir Path directory) throws Exception {
    fuzz(savedBy(RedisServer.REDIS_8, directory));
  }

  private static void fuzz(byte[] file) {
    assertEquals(11, read(file).stream().filter(RdbItem.Key.class::isInstance).count());
    for (int size = 0; size < file.length; size++) {
      byte[] start = Arrays.copyOf(file, size);
      assertEquals(Kind.TRUNCATED, failure(() -> read(start)), "at " + size);
    }
    Random random = new Random(Long.getLong("seed", 1));
    Set<Kind> found = EnumSet.noneOf(Kind.class);
    for (int i = 0; i < Integer.getInteger("runs", 3000); i++) {
      byte[] damaged = file.clone();
      for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
        damaged[random.nextInt(file.length)] = (byte) random.nextInt();
      }
      try {
        List<Object> items = read(damaged);
        boolean isUnchecked = items.getLast().equals(new RdbItem.End(false));
        assertTrue(isUnchecked || Arrays.equals(file, damaged), () -> Arrays.toString(damaged));
      } catch (RdbError noticed) {
        found.add(noticed.kind());
      }
    }
    assertTrue(
        found.containsAll(
            List.of(Kind.UNKNOWN_RECORD, Kind.TRUNCATED, Kind.MALFORMED, Kind.WRONG_CHECKSUM)));
  }
}
