package synod.tools.transfer.follow;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.Translator.Effect;

/** The tables have a command in database 3 of the source, its writes, and what they leave. */
final class TranslatorTest {
  private static final DatabaseMapping ALL = new DatabaseMapping(Optional.empty(), 0, 16);
  private static final Set<Integer> HELD = new TreeSet<>(List.of(1, 3));

  @ParameterizedTest
  @CsvSource({
    "XTRIM s DELREF MAXLEN = 3 LIMIT 1, 3 XTRIM s DELREF MAXLEN = 3, NONE",
    "XADD s KEEPREF IDMP p 1 4-0 LIMIT 1, 3 XADD s 4-0 LIMIT 1, NONE",
    "XACKDEL s g ACKED IDS 1 1-0, 3 XACKDEL s g ACKED IDS 1 1-0, NONE",
    "XIDMPRECORD s p 1 4-0, '', NONE",
    "XCFGSET s IDMP-DURATION 5, '', NONE",
    "SET k PXAT IFEQ PXAT PXAT 9000, 3 SET k PXAT IFEQ PXAT PXAT 11000, NONE",
    "HSETEX h FIELDS 1 PXAT 1 EXAT 9, 3 HSETEX h FIELDS 1 PXAT 1 EXAT 11, NONE",
    "FLUSHALL, 1 FLUSHDB; 3 FLUSHDB, NONE",
    "FUNCTION FLUSH, '', LIBRARIES",
    "MOVE k 17, '', KEYS",
    "JSON.SET k $ 1, '', ALL"
  })
  void passesOnWhatTheStoreCanRepeat(String command, String writes, Translator.Rest rest) {
    check(new Translator(ALL, HELD, new ClockShift(2000), false), command, writes, rest);
  }

  @ParameterizedTest
  @CsvSource({
    "FLUSHALL, '', ALL",
    "FLUSHDB, '', ALL",
    "RESTORE-ASKING k 0 x, 3 RESTORE k 0 x REPLACE, KEYS"
  })
  void oneMasterOfAClusterDecidesOnlyAboutItsOwnKeys(
      String command, String writes, Translator.Rest rest) {
    check(new Translator(ALL, HELD, new ClockShift(0), true), command, writes, rest);
  }

  @ParameterizedTest
  @CsvSource({
    "INCR k, 1 INCR k, NONE",
    "FLUSHALL, 1 FLUSHDB, NONE",
    "PUBLISH news 1, '', NONE",
    "COPY k other DB 3, 1 COPY k other DB 1, NONE",
    "SWAPDB 3 0, '', ALL"
  })
  void theImportOfOneDatabaseWritesToNoOther(String command, String writes, Translator.Rest rest) {
    DatabaseMapping one = new DatabaseMapping(Optional.of(3), 1, 16);
    check(new Translator(one, Set.of(1), new ClockShift(0), false), command, writes, rest);
  }

  private static void check(
      Translator translator, String command, String writes, Translator.Rest rest) {
    Effect effect =
        translator.translate(
            new Received(List.of(command.split(" ", -1)), true, new StreamPosition("id", 0, 3)));

    assertEquals(
        writes,
        effect.writes().stream()
            .map(write -> write.database() + " " + String.join(" ", write.arguments()))
            .collect(joining("; ")));
    assertEquals(rest, effect.rest());
  }
}
