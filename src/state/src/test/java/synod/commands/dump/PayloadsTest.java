package synod.commands.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.shown;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.store.StateMachineFixture;

/** {@code DUMP} and {@code RESTORE}: the payloads of Redis and Valkey, whole and damaged. */
class PayloadsTest {
  private static final int DAMAGED_COPIES = 500;

  private final StateMachineFixture state = new StateMachineFixture();

  /** A line of {@code payloads.txt}. */
  record Sample(String server, String command, Bytes payload) {
    List<Bytes> arguments() {
      return Stream.of(command.split(" ")).map(Sample::argument).toList();
    }

    private static Bytes argument(String argument) {
      if (argument.equals("''")) {
        return Bytes.EMPTY;
      }
      boolean isMade = argument.startsWith("~") || argument.startsWith("%");
      return isMade
          ? made(argument.charAt(0) == '~', Integer.parseInt(argument.substring(1)))
          : Bytes.utf8(argument);
    }

    private static Bytes made(boolean repeats, int length) {
      byte[] bytes = new byte[length];
      int random = 1;
      for (int i = 0; i < length; i++) {
        random = random * 1_103_515_245 + 12_345 & Integer.MAX_VALUE;
        bytes[i] = (byte) (repeats ? 'a' + i % 10 : 33 + (random >> 16) % 90);
      }
      return Bytes.of(bytes);
    }

    @Override
    public String toString() {
      return server + ": " + command;
    }
  }

  static List<Sample> samples() throws IOException {
    return read("/redis/payloads.txt");
  }

  static List<Sample> read(String resource) throws IOException {
    try (InputStream file = PayloadsTest.class.getResourceAsStream(resource)) {
      String all = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      return all.lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" [|] "))
          .map(parts -> new Sample(parts[0], parts[1], decoded(parts[2])))
          .toList();
    }
  }

  private static Bytes decoded(String base64) {
    return Bytes.of(Base64.getDecoder().decode(base64));
  }

  private Reply restore(String key, Bytes payload) {
    return state.call(List.of(bytes("restore"), bytes(key), bytes("0"), payload));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void readsWhatServersWrite(Sample sample) {
    state.call(sample.arguments());

    assertEquals("OK", shown(restore("copy", sample.payload())));
    // Before version 7.2, a small set of strings had no order of its own.
    String read = sample.toString().matches("redis 6.*: SADD .*") ? "sort %s alpha" : "dump %s";
    assertEquals(state.call(read.formatted("k")), state.call(read.formatted("copy")));
  }

  @Test
  void aPayloadOfItsOwnIsTaken() {
    for (String made :
        List.of(
            "set k a",
            "hset k a 1 b 2",
            "sadd k a b c",
            "zadd k 1 a -inf b 2.5 c",
            "rpush k b a b")) {
      state.call("del k copy");
      state.call(made);
      Reply.Bulk payload = (Reply.Bulk) state.call("dump k");

      assertEquals("OK", shown(restore("copy", payload.bytes())));
      assertEquals(payload, state.call("dump copy"));
    }
    assertEquals("-", shown(state.call("dump none")));
  }

  // ---------------------------------------------------------------- old encodings

  /** Ends a payload with the version and the checksum. */
  static Bytes payload(byte[] value) {
    byte[] whole = Arrays.copyOf(value, value.length + 10);
    whole[value.length] = 6;
    long checksum = Crc64.of(whole, whole.length - 8);
    for (int i = 0; i < 8; i++) {
      whole[whole.length - 8 + i] = (byte) (checksum >>> (8 * i));
    }
    return Bytes.of(whole);
  }

  private static Bytes payload(String value) {
    return payload(value.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The example in {@code zipmap.c}, with an unused byte after a value. */
  @Test
  void readsTheHashesOfRedisBefore26() {
    restore("k", payload("\u0009\u0019\u0002\3foo\3\1bar-\5hello\5\0world\u00ff"));

    assertEquals("[bar world -]", shown(state.call("hmget k foo hello other")));
  }

  @Test
  void readsTheScoresOfRedisBefore4() {
    restore("k", payload("\3\3\1a\u00042.25\1b\u00fe\1c\u00ff"));

    assertEquals("1", shown(state.call("zcount k 2.25 2.25")));
    assertEquals("1", shown(state.call("zcount k inf inf")));
    assertEquals("1", shown(state.call("zcount k -inf -inf")));
  }

  /** The size after this element is 2^14 - 1. Redis 8.8 writes the shorter form. */
  @ParameterizedTest
  @ValueSource(strings = {"\0\u00ff\u00ff", "\u007f\u00ff"})
  void readsBothFormsOfASizeOfAllOnes(String size) {
    String member = "x".repeat(16_378);
    byte[] rest =
        ("\1\0\u00f0\u00fa\77\0\0" + member + size + "\u00ff")
            .getBytes(StandardCharsets.ISO_8859_1);
    Output set = new Output();
    set.putByte(20);
    set.putLength(4L + rest.length);
    set.putNumber(4L + rest.length, 4);
    set.putBytes(rest);

    assertEquals("OK", shown(restore("k", payload(set.bytes(0)))));
    assertEquals("1", shown(state.call("sismember k " + member)));
  }

  @Test
  void takesANewerVersionIfItKnowsTheType() {
    Output known = new Output();
    known.putBytes(new byte[] {0, 1, 'v'});
    Output unknown = new Output();
    unknown.putBytes(new byte[] {99, 1, 'v'});
    byte[] withoutChecksum = {0, 1, 'v', 15, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    assertEquals("OK", shown(restore("a", Payload.close(known, 16))));
    assertEquals("OK", shown(restore("b", Bytes.of(withoutChecksum))));
    assertEquals(
        "ERR DUMP payload version or checksum are wrong",
        shown(restore("c", Payload.close(unknown, 16))));
  }

  /** The value that Redis documents for its variant of CRC-64. */
  @Test
  void hasTheChecksumOfRedis() {
    assertEquals(0xe9c6d914c4b8d9caL, Crc64.of("123456789".getBytes(StandardCharsets.UTF_8), 9));
  }

  // ---------------------------------------------------------------- bad payloads

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\2\0", // an empty set
        "\2\2\1a\1a", // a member twice
        "\4\1\1a", // a field without a value
        "\5\1\1a\0\0\0\0\0\0\u00f8\u007f", // a score that is no number
        "\0\1ab", // more than a value
        "\0\u0081\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff", // a negative length
        "c",
        ""
      })
  void refusesWhatIsNoValue(String value) {
    state.call("set k old");
    List<Bytes> arguments = List.of(bytes("restore"), bytes("k"), bytes("0"), payload(value));

    assertEquals(
        "ERR Bad data format",
        shown(state.call(Stream.concat(arguments.stream(), Stream.of(bytes("replace"))).toList())));
    assertEquals("old", shown(state.call("get k")));
  }

  /** Whatever arrives is a value, or an error that a client gets. */
  @Test
  @Tag("slow")
  void damagedPayloadsAreErrors() throws IOException {
    Random random = new Random(1);
    int values = 0;
    int errors = 0;
    for (Sample sample : samples()) {
      byte[] whole = sample.payload().array();
      for (int copy = 0; copy < DAMAGED_COPIES; copy++) {
        byte[] value = Arrays.copyOf(whole, whole.length - 10);
        for (int i = random.nextInt(3); i >= 0; i--) {
          value[random.nextInt(Math.min(value.length, 40))] = (byte) random.nextInt(256);
        }
        try {
          Payload.read(payload(value), 100_000);
          values++;
        } catch (CommandError error) {
          errors++;
        }
      }
    }
    assertTrue(values > 100 && errors > 100, values + " values and " + errors + " errors");
  }

  /** A script could repeat it, and every replica would do it each time. */
  @Test
  void noMemoryIsTakenForWhatCannotBeThere() {
    AtomicLong work = new AtomicLong();
    Bytes payload = payload("\0\u00c3\0\u0080\4\0\0\0"); // 64 MiB from nothing

    assertThrows(CommandError.class, () -> Payload.read(payload, 100_000, work::addAndGet));

    assertEquals(0, work.get());
  }

  @Test
  void whatADamagedPayloadCostsCounts() {
    byte[] list = new byte[3 + 10_000];
    list[0] = 1;
    ByteBuffer.wrap(list, 1, 2).putShort((short) (0x4000 | 10_001));
    AtomicLong work = new AtomicLong();

    assertThrows(CommandError.class, () -> Payload.read(payload(list), 100_000, work::addAndGet));

    assertTrue(work.get() > 100_000, work.toString());
  }

  /** A list of 800 strings with 100 KB each, in a payload of 1 MB. */
  @Test
  @Tag("slow")
  void aPayloadCannotGrowWithoutBounds() {
    int references = 378;
    byte[] string = new byte[8 + 2 + 3 * references];
    int packed = string.length - 8;
    int size = 1 + 264 * references;
    ByteBuffer.wrap(string).put((byte) 0xc3).putShort((short) (0x4000 | packed));
    ByteBuffer.wrap(string, 3, 5).put((byte) 0x80).putInt(size);
    string[9] = 'a';
    for (int i = 10; i < string.length; i += 3) {
      string[i] = (byte) 0xe0;
      string[i + 1] = (byte) 0xff;
    }
    ByteBuffer value = ByteBuffer.allocate(3 + 800 * string.length);
    value.put((byte) 1).putShort((short) (0x4000 | 800));
    while (value.hasRemaining()) {
      value.put(string);
    }

    assertEquals(
        "ERR the value is too large to be restored at once: copy it in parts (commands.max-memory)",
        shown(restore("k", payload(value.array()))));
  }

  @Test
  void aDamagedPayloadIsNamedBeforeATimeThatIsTooFarAway() {
    assertEquals(
        "ERR DUMP payload version or checksum are wrong",
        shown(state.call("restore k " + Long.MAX_VALUE + " damaged")));
  }
}
