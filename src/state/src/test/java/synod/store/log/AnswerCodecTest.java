package synod.store.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.encoding.MalformedException;
import synod.store.log.Answer.SessionAnswer;

class AnswerCodecTest {
  private static final List<Answer> ANSWERS =
      List.of(
          new Answer.Replied(Reply.NIL),
          new Answer.Replied(
              new Reply.Array(
                  List.of(
                      Reply.OK,
                      new Reply.Failure("ERR no"),
                      new Reply.Int(-7),
                      new Reply.Real(0.5),
                      new Reply.Pairs(List.of(Reply.text("field"), Reply.text("value"))),
                      new Reply.Members(List.of(Reply.text("member"))),
                      new Reply.Tuples(List.of(Reply.text("member"), new Reply.Real(1)))))),
          new Answer.Postponed(true, 9),
          new SessionAnswer.Alive(7, 3_600_000, 300),
          new SessionAnswer.Applied(Answers.integer(3)),
          new SessionAnswer.OutcomeSaved(),
          new SessionAnswer.Superseded(7),
          new SessionAnswer.Refusal(SessionAnswer.Reason.EXPIRED),
          new SessionAnswer.Refusal(SessionAnswer.Reason.TOO_EARLY));

  /** The reason extends to the end of the input, so no length is invalid. */
  private static final Answer REFUSED = new Answer.Refused("ERR no");

  @Test
  void decodesEveryAnswerThatItEncodes() {
    for (Answer answer : ANSWERS) {
      assertEquals(answer, AnswerCodec.decode(AnswerCodec.encode(answer)));
    }
    assertEquals(REFUSED, AnswerCodec.decode(AnswerCodec.encode(REFUSED)));
  }

  @Test
  void aLargeAnswerTakesLittleMoreMemoryThanItsEncoding() {
    List<Reply> entries =
        IntStream.range(0, 5_000)
            .mapToObj(i -> Reply.array(new Reply.Int(i), Reply.texts(Collections.nCopies(80, "7"))))
            .toList();
    Reply stream = new Reply.ByKey(List.of(Reply.text("s"), new Reply.Array(entries)));
    Reply reply = Reply.array(stream, Reply.OK);
    Bytes encoded = AnswerCodec.encode(reply);

    Reply decoded = ((Answer.Replied) AnswerCodec.decode(encoded)).reply();

    assertEquals(reply, decoded);
    assertTrue(Reply.memoryOf(decoded) >= encoded.size());
    assertTrue(Reply.memoryOf(decoded) < 2 * encoded.size());
    Bytes cut = Bytes.of(Arrays.copyOf(encoded.array(), encoded.size() / 2));
    assertThrows(MalformedException.class, () -> AnswerCodec.decode(cut));
  }

  @Test
  void theListContainsEveryKindOfAnswer() {
    Stream<Class<?>> kinds =
        Stream.of(Answer.class, SessionAnswer.class)
            .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
            .filter(type -> !type.isInterface());

    assertEquals(
        kinds.collect(Collectors.toSet()),
        Stream.concat(ANSWERS.stream(), Stream.of(REFUSED))
            .<Object>map(Answer::getClass)
            .collect(Collectors.toSet()));
  }

  @Test
  void decodesEveryReasonThatItEncodes() {
    for (SessionAnswer.Reason reason : SessionAnswer.Reason.values()) {
      Answer answer = new SessionAnswer.Refusal(reason);
      assertEquals(answer, AnswerCodec.decode(AnswerCodec.encode(answer)));
    }
  }

  @Test
  void rejectsTruncatedAnswersAndTrailingBytes() {
    for (Answer answer : ANSWERS) {
      byte[] whole = AnswerCodec.encode(answer).array();
      for (int length = 0; length <= whole.length + 1; length++) {
        Bytes other = Bytes.of(Arrays.copyOf(whole, length));
        if (length != whole.length) {
          assertThrows(
              MalformedException.class,
              () -> AnswerCodec.decode(other),
              answer + " " + other.size());
        }
      }
    }
  }

  @Test
  void rejectsAnUnknownReason() {
    byte last = (byte) (SessionAnswer.Reason.values().length - 1);

    assertDoesNotThrow(() -> AnswerCodec.decode(Bytes.of(new byte[] {100, 4, last})));
    for (int place : List.of(last + 1, 255)) {
      Bytes unknown = Bytes.of(new byte[] {100, 4, (byte) place});
      assertThrows(MalformedException.class, () -> AnswerCodec.decode(unknown));
    }
  }

  /** Two billion values in four bytes must not cause an allocation. */
  @Test
  void rejectsACountThatExceedsTheInput() {
    for (byte[] lie : new byte[][] {{2, -1, -1, -1, -1, 7}, {2, 2, 0}, {2, 1, 9, 1}}) {
      assertThrows(MalformedException.class, () -> AnswerCodec.decode(Bytes.of(lie)));
    }
  }

  /** Every answer that random bytes decode to survives another encoding and decoding. */
  @Test
  @Tag("slow")
  void randomBytesAreAnAnswerOrMalformed() {
    Random random = new Random(8);
    int answers = 0;
    for (int i = 0; i < 100_000; i++) {
      Bytes noise = noise(random);
      Optional<Answer> answer = decode(noise);
      answer.ifPresent(known -> assertEquals(known, AnswerCodec.decode(AnswerCodec.encode(known))));
      answers += answer.isPresent() ? 1 : 0;
    }

    assertTrue(answers > 100, "only " + answers + " were answers");
  }

  private static Bytes noise(Random random) {
    byte[] noise = new byte[random.nextInt(12)];
    IntStream.range(0, noise.length)
        .forEach(i -> noise[i] = (byte) (random.nextBoolean() ? random.nextInt() : i % 4));
    if (noise.length > 0) {
      noise[0] = (byte) random.nextInt(6);
    }
    return Bytes.of(noise);
  }

  private static Optional<Answer> decode(Bytes bytes) {
    try {
      return Optional.of(AnswerCodec.decode(bytes));
    } catch (MalformedException e) {
      return Optional.empty();
    }
  }
}
