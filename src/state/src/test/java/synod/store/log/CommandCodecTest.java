package synod.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.encoding.ByteReader;
import synod.store.encoding.MalformedException;

class CommandCodecTest {
  private static final long SESSION = new SessionId(new ReplicaId(3), 7).value();

  private final Random random = new Random(1);

  @Test
  void decodesEveryCommandThatItEncodes() {
    for (int i = 0; i < 2_000; i++) {
      Command.Numbered numbered = anyCommand();

      Bytes bytes = CommandCodec.encode(numbered.id(), numbered.command());

      assertEquals(List.of(numbered), CommandCodec.decode(bytes));
    }
  }

  @Test
  void theRandomCommandsIncludeEveryClass() {
    List<Command> commands = RandomCommands.ofEachClass(random);

    assertEquals(Command.class.getPermittedSubclasses().length, commands.size());
    for (Class<?> type : Command.class.getPermittedSubclasses()) {
      assertTrue(commands.stream().anyMatch(type::isInstance), type.getName());
    }
  }

  @Test
  void theCodesOfCommandsNeverChange() {
    List<Integer> kinds = new ArrayList<>();
    for (Command command : RandomCommands.ofEachClass(random)) {
      if (command instanceof Command.OldCall) {
        continue;
      }
      ByteReader reader = ByteReader.of(CommandCodec.encode(randomId(), command)).readPart();
      kinds.add(reader.readByte());
    }

    assertEquals(List.of(10, 9, 11, 12, 20, 21, 22, 23, 24, 13), kinds);
  }

  @Test
  void aPayloadIsTheConcatenationOfItsCommands() {
    List<Command.Numbered> commands = List.of(anyCommand(), anyCommand(), anyCommand());

    Bytes payload = payload(commands);

    assertEquals(commands, CommandCodec.decode(payload));
    assertEquals(3, CommandCodec.count(payload));
  }

  @Test
  void consecutiveNumbersAreOneRange() {
    long other = new SessionId(new ReplicaId(1), 2).value();
    Bytes payload =
        payload(
            List.of(
                numbered(SESSION, 7),
                numbered(SESSION, 8),
                numbered(other, 9),
                numbered(other, 11),
                numbered(SESSION, 9)));

    assertEquals(
        List.of(
            new CommandId.Range(SESSION, 7, 8),
            new CommandId.Range(other, 9, 9),
            new CommandId.Range(other, 11, 11),
            new CommandId.Range(SESSION, 9, 9)),
        CommandCodec.ranges(payload));
  }

  private static Command.Numbered numbered(long session, long number) {
    return new Command.Numbered(new CommandId(session, number, 1), put("k", "v"));
  }

  @Test
  void rangesWithACommonCommandOverlap() {
    CommandId.Range range = new CommandId.Range(SESSION, 5, 8);

    assertTrue(range.overlaps(new CommandId.Range(SESSION, 8, 12)));
    assertTrue(range.overlaps(new CommandId.Range(SESSION, 6, 6)));
    assertTrue(range.overlaps(new CommandId.Range(SESSION, 1, 99)));
    assertFalse(range.overlaps(new CommandId.Range(SESSION, 9, 12)));
    assertFalse(range.overlaps(new CommandId.Range(SESSION, 1, 4)));
    assertFalse(range.overlaps(new CommandId.Range(SESSION + 1, 5, 8)));
  }

  @Test
  void aNoOpContainsNoCommands() {
    assertEquals(List.of(), CommandCodec.ranges(Bytes.EMPTY));
    assertEquals(List.of(), CommandCodec.decode(Bytes.EMPTY));
    assertEquals(0, CommandCodec.count(Bytes.EMPTY));
    assertEquals("no-op", CommandCodec.describe(Bytes.EMPTY, 80));
  }

  @Test
  void theLayoutOfCommandsNeverChanges() {
    CommandId id = new CommandId(0x0000_0300_0000_0007L, 300, 298);

    Bytes bytes = CommandCodec.encode(id, put("k", "v"));

    byte[] layout = {
      27,
      10,
      0,
      0,
      3,
      0,
      0,
      0,
      0,
      7,
      (byte) 0xac,
      2,
      2, // length, code, id
      (byte) 0xe8,
      7,
      (byte) 0xa0,
      (byte) 0x8d,
      6,
      1, // limits
      3,
      3,
      's',
      'e',
      't',
      1,
      'k',
      1,
      'v'
    };
    assertEquals(Bytes.of(layout), bytes);
  }

  @Test
  void rejectsTruncatedPayloads() {
    Bytes payload = CommandCodec.encode(randomId(), put("key", "value"));

    for (int length = 1; length < payload.size(); length++) {
      Bytes cut = Bytes.of(Arrays.copyOf(payload.array(), length));
      assertThrows(MalformedException.class, () -> CommandCodec.decode(cut));
      assertThrows(MalformedException.class, () -> CommandCodec.count(cut));
      assertThrows(MalformedException.class, () -> CommandCodec.ranges(cut));
    }
  }

  /**
   * Damaged bytes cause a {@link MalformedException} at most: no other exception, and no large
   * allocation. A thread of its own has a short stack, which each of the many exceptions records.
   */
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag("full")
  void damagedBytesCauseNoOtherException() {
    for (int i = 0; i < 100_000; i++) {
      Bytes bytes = damaged(payload(List.of(anyCommand(), anyCommand())));
      orMalformed(() -> CommandCodec.decode(bytes));
      orMalformed(() -> CommandCodec.count(bytes));
      orMalformed(() -> CommandCodec.ranges(bytes));
      orMalformed(() -> CommandCodec.describe(bytes, 80));
      orMalformed(() -> AnswerCodec.decode(bytes));
    }
  }

  @Test
  void rejectsTrailingBytesWithinACommand() {
    byte[] whole = CommandCodec.encode(new CommandId(SESSION, 1, 1), put("k", "v")).array();
    byte[] longer = Arrays.copyOf(whole, whole.length + 1);
    longer[0]++;

    assertThrows(MalformedException.class, () -> CommandCodec.decode(Bytes.of(longer)));
  }

  @Test
  void rejectsCommandsWithoutAGatewaySession() {
    for (long session : new long[] {0, 7, -1, 3L << 40}) {
      Bytes bytes = CommandCodec.encode(new CommandId(session, 1, 1), put("k", "v"));
      assertThrows(MalformedException.class, () -> CommandCodec.decode(bytes));
      assertThrows(MalformedException.class, () -> CommandCodec.ranges(bytes));
    }
  }

  @Test
  void describesTheCommandsOfABatch() {
    Bytes payload =
        payload(
            List.of(
                new Command.Numbered(randomId(), put("a", "1")),
                new Command.Numbered(randomId(), StateMachineFixture.command("DEL c"))));

    assertEquals("set a 1, del c", CommandCodec.describe(payload, 80));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 80})
  void theDescriptionIsOneShortLineForAnyBytes(int width) {
    for (int i = 0; i < 1_000; i++) {
      String line = CommandCodec.describe(payload(List.of(anyCommand(), anyCommand())), width);

      assertTrue(line.length() <= width + 1, line);
      assertTrue(line.codePoints().noneMatch(Character::isISOControl), line);
    }
  }

  private static Command put(String key, String value) {
    return StateMachineFixture.put(key, value);
  }

  private static Bytes payload(List<Command.Numbered> commands) {
    List<Byte> bytes = new ArrayList<>();
    for (Command.Numbered numbered : commands) {
      for (byte each : CommandCodec.encode(numbered.id(), numbered.command()).array()) {
        bytes.add(each);
      }
    }
    byte[] array = new byte[bytes.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = bytes.get(i);
    }
    return Bytes.of(array);
  }

  private Command.Numbered anyCommand() {
    return new Command.Numbered(randomId(), RandomCommands.of(random));
  }

  private CommandId randomId() {
    long number = 1 + (random.nextLong() >>> 1 >>> random.nextInt(62)) / 2;
    return new CommandId(SESSION, number, random.nextBoolean() ? number : number / 2);
  }

  private Bytes damaged(Bytes payload) {
    byte[] bytes = payload.array().clone();
    for (int i = 0; i <= random.nextInt(3); i++) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return Bytes.of(Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
  }

  private static void orMalformed(Runnable reading) {
    try {
      reading.run();
    } catch (MalformedException e) {
      assertTrue(!String.valueOf(e.getMessage()).isEmpty());
    }
  }
}
