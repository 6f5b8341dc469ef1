package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsTest {
  private static final String ELECTED = "2026-12-24 08:04:42.533 INFO  1 elector - round 8";
  private static final String SETTINGS =
      "2026-12-24 08:04:41.000 INFO  2 Main - settings in effect:";
  private static final String CRASHED = "2026-12-24 08:04:42.600 WARN  2 proposer - crashed";
  private static final String LED = "2026-12-24 08:04:43.000 INFO  1 proposer - leads";

  @Test
  void tellsTheProgressOfReplicasThatStillStart(@TempDir Path logs) throws IOException {
    String progress = "starts, and replays its log: 40 % of 900 MiB";
    String line = "2026-12-24 08:04:42.533 INFO  1 DataDirectory - " + progress;
    Files.write(logs.resolve("replica-1.log"), List.of(SETTINGS, line));
    Files.write(logs.resolve("replica-2.log"), List.of(line, LED));
    Path killed = Files.write(logs.resolve("replica-3.log"), List.of(line));
    Files.setLastModifiedTime(killed, FileTime.fromMillis(0));

    assertEquals(List.of("replica 1 " + progress), Logs.starts(logs));
  }

  @Test
  void eventsOfAllReplicasStandInTheOrderOfTheirTimes() {
    List<String> merged =
        Logs.merge(
            List.of(
                List.of("the end of an entry that began above", ELECTED, LED),
                List.of(
                    SETTINGS, "store.sync = on", CRASHED, "java.io.IOException: disk", "\tat X")),
            10);

    assertEquals(
        List.of(SETTINGS, ELECTED, CRASHED, "java.io.IOException: disk", "\tat X", LED), merged);
    assertEquals(List.of(LED), Logs.merge(List.of(List.of(LED), List.of(SETTINGS)), 1));
  }

  @Test
  void entriesInJsonTakeTheirPlaceAmongThoseInText() {
    long time =
        LocalDateTime.parse("2026-12-24T08:04:42.700")
            .atZone(ZoneId.systemDefault())
            .toInstant()
            .toEpochMilli();
    String json = "{\"timestamp\":" + time + ",\"level\":\"INFO\"}";

    assertEquals(
        List.of(ELECTED, json, LED), Logs.merge(List.of(List.of(ELECTED, LED), List.of(json)), 10));
  }

  @Test
  void aTailBeginsAtAnOffsetUnlessTheFileIsANewOne(@TempDir Path directory) throws IOException {
    Path log = Files.writeString(directory.resolve("log"), "old\nnew\nlast\n");

    assertEquals(List.of("new", "last"), Logs.tail(log, 4, 10));
    assertEquals(List.of("last"), Logs.tail(log, 0, 1));
    assertEquals(List.of("old", "new", "last"), Logs.tail(log, 100, 10));
    assertEquals(List.of(), Logs.tail(directory.resolve("none"), 0, 10));
  }

  @Test
  void aRefusedPeerIsShownHoweverManyLinesFollow(@TempDir Path directory) throws IOException {
    String refusal = "replica 1 is refused: it runs a version before 0.8.0";
    Path log = Files.write(directory.resolve("log"), List.of(refusal, ELECTED, LED));

    assertEquals(List.of(refusal, LED), Logs.tailWithRefusals(log, 0, 1));
    assertEquals(List.of(refusal, ELECTED, LED), Logs.tailWithRefusals(log, 0, 3));
    assertEquals(List.of(LED), Logs.tailWithRefusals(log, refusal.length() + 1, 1));
  }
}
