package synod.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.encoding.ByteReader;
import synod.store.encoding.MalformedException;
import synod.store.legacy.OldAnswer;

/** The bytes of old logs, and the arguments that they mean. */
class OldCommandsTest {
  private static final CommandId ID = new CommandId(0x0000_0300_0000_0007L, 300, 298);

  private static Command decode(int code, String fields) {
    byte[] bytes = HexFormat.of().parseHex(fields.replace(" ", ""));
    return CommandCodec.decodeFields(code, ByteReader.of(Bytes.of(bytes)));
  }

  /** A key is 6b, a value 76. A time to live of 50 ms ends in 32. */
  @ParameterizedTest
  @CsvSource({
    "1,  00,                                     DONE,    mset",
    "1,  02 016b 0176 016c 0177,                 DONE,    mset k v l w",
    "2,  02 016b 016c,                           AMOUNT,  del k l",
    "3,  01 016b 0176,                           AMOUNT,  msetnx k v",
    "4,  016b 0176 00 00 00,                     WAS_SET, set k v",
    "4,  016b 0176 01 01 01,                     VALUE,   set k v XX GET KEEPTTL",
    "4,  016b 0176 0200 02 0000000000000032 00,  WAS_SET, set k v NX PX 50",
    "4,  016b 0176 030177 03 0000000000000032 00, WAS_SET, set k v IFEQ w PXAT 50",
    "4,  016b 0176 040177 00 01,                 VALUE,   set k v IFNE w GET",
    "4,  016b 0176 0207 00 02,                   VERSION, synod cas k 7 v",
    "5,  016b ffffffffffffffff,                  AMOUNT,  incrby k -1",
    "6,  016b 0176 09,                           AMOUNT,  append k v",
    "7,  016b,                                   VALUE,   getdel k",
    "8,  016b 02 0000000000000032 05,            AMOUNT,  pexpire k 50 XX LT",
    "8,  016b 03 0000000000000032 00,            AMOUNT,  pexpireat k 50",
    "8,  016b 00 02,                             AMOUNT,  persist k",
  })
  void meanTheseArguments(int code, String fields, OldAnswer form, String arguments) {
    Command.OldCall old = (Command.OldCall) decode(code, fields);

    assertEquals(StateMachineFixture.argumentsOf(arguments), old.call().arguments());
    assertEquals(form, old.encoded().form());
    assertEquals(old, CommandCodec.decode(CommandCodec.encode(ID, old)).get(0).command());
  }

  @ParameterizedTest
  @CsvSource({"4, 016b 0176 05 00 00", "4, 016b 0176 00 04 00", "8, 016b 00 06", "7, 016b 00"})
  void othersAreMalformed(int code, String fields) {
    assertThrows(MalformedException.class, () -> decode(code, fields));
  }

  /** What sessions remember of old commands. */
  @ParameterizedTest
  @CsvSource({
    "00, OK",
    "01 0000000000000007, 7",
    "02 01 00, -",
    "02 01 02 76, v",
    "03 0000000000000007 02 76, [7 v]",
    "04 455252206e6f, ERR no",
  })
  void oldAnswersAreReplies(String bytes, String reply) {
    byte[] answer = HexFormat.of().parseHex(bytes.replace(" ", ""));

    Answer decoded = AnswerCodec.decode(Bytes.of(answer));

    String text =
        decoded instanceof Answer.Refused refused
            ? refused.reason()
            : StateMachineFixture.shown(((Answer.Replied) decoded).reply());
    assertEquals(reply, text);
  }

  /** Two billion values in four bytes must not cause an allocation. */
  @Test
  void aCountThatExceedsTheInputIsMalformed() {
    for (byte[] lie : new byte[][] {{2, -1, -1, -1, -1, 7}, {2, 2, 0}, {2, 1, 9, 1}}) {
      assertThrows(MalformedException.class, () -> AnswerCodec.decode(Bytes.of(lie)));
    }
  }

  @Test
  void anAnswerHasTheFormThatItHad() {
    assertEquals(Bytes.of(new byte[] {0}), OldAnswer.DONE.encode(Reply.OK));
    for (Reply reply : List.of(new Reply.Int(-1), Reply.text("v"), Reply.NIL)) {
      OldAnswer form = reply instanceof Reply.Int ? OldAnswer.AMOUNT : OldAnswer.VALUE;
      assertEquals(Answers.of(reply), AnswerCodec.decode(form.encode(reply)));
    }
  }
}
