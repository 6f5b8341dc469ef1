package synod.tools.offline.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;

/** Times as people type them. */
final class TimesTest {
  private final Times berlin = new Times(ZoneId.of("Europe/Berlin"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2026-03-01T14:05:30Z                | 2026-03-01T14:05:30Z     | false
          2026-03-01t14:05:30z                | 2026-03-01T14:05:30Z     | false
          2026-03-01 14:05:30 UTC             | 2026-03-01T14:05:30Z     | false
          2026-03-01T14:05:30.25+05:30        | 2026-03-01T08:35:30.250Z | false
          2026-03-01 14:05:30,250000000 -0800 | 2026-03-01T22:05:30.250Z | false
          2026-03-01 14:05+02                 | 2026-03-01T12:05:00Z     | false
          2026-03-01 14:05 America/New_York   | 2026-03-01T19:05:00Z     | false
          20260301T140530.123Z                | 2026-03-01T14:05:30.123Z | false
          2026-03-01 9:05                     | 2026-03-01T08:05:00Z     | true
          2026-07-01T14:05:30.123             | 2026-07-01T12:05:30.123Z | true
          """)
  void readsATimeAndTellsWhetherItAssumedTheZone(String typed, Instant meant, boolean isAssumed)
      throws WrongUse {
    Times.Typed time = berlin.parse(typed);

    assertEquals(meant, time.instant());
    assertEquals(isAssumed, berlin.assumption(time).orElse("").contains("Europe/Berlin"));
    assertEquals(meant, berlin.parse(berlin.show(meant)).instant());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "14:05",
        "2026-03-01",
        "1772373930",
        "yesterday",
        "01.03.2026 14:05",
        "2026-02-30 14:05",
        "2026-03-01 25:00",
        "2026-03-01 14:05 CST",
        "2026-03-01 2:05 PM",
        "2026-03-01 14:05 Mars/Olympus",
        "2026-03-01 14:05+99",
        "2026-03-29 02:30"
      })
  void refusesWhatIsNoCertainTime(String typed) {
    assertThrows(WrongUse.class, () -> berlin.parse(typed));
  }

  @Test
  void offersBothReadingsOfAnHourThatRepeats() {
    String error =
        assertThrows(WrongUse.class, () -> berlin.parse("2026-10-25 02:30")).getMessage();

    assertTrue(error.endsWith("2026-10-25T02:30+02:00 or 2026-10-25T02:30+01:00"), error);
  }

  @Test
  void joinsATimeThatTheShellHasSplitButLeavesTheReplica() throws WrongUse {
    Options options =
        HelpTable.options("restore", List.of("dir", "--until", "2026-03-01", "14:05", "UTC", "2"));

    Times.Typed time = options.time("--until", berlin).orElseThrow();

    assertEquals(Instant.parse("2026-03-01T14:05:00Z"), time.instant());
    assertEquals(List.of("dir", "2"), options.operands());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--until",
        "--until-slot -1",
        "--until-slot 1 --until-slot 2",
        "--until-slot=1 --until=2026-03-01T14:05",
        "--untill 5"
      })
  void refusesWrongOptions(String line) {
    List<String> words = List.of(("dir " + line).split(" ", -1));

    assertThrows(
        WrongUse.class, () -> RestoreTarget.of(HelpTable.options("restore", words), berlin));
  }
}
