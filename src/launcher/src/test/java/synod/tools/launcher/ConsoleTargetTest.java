package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsoleTargetTest {
  private static List<String> split(String line) {
    return new ArrayList<>(List.of(line.split(" ")));
  }

  @ParameterizedTest
  @CsvSource({
    "--url redis://a status --json, redis://a,   status --json",
    "exec --url=a:1 count,          a:1,         exec count",
    "--url redis://a,               redis://a,   console",
    "bench 2 redis://a,             redis://a,   bench 2",
    "import redis://a,              redis://env, import redis://a",
    "explain user:1,                redis://env, explain user:1",
    "train,                         none,        train",
    "restart --rolling,             none,        restart --rolling"
  })
  void onlyCommandsOfTheConsoleGoToAUrl(String typed, String url, String rest) throws Refused {
    List<String> line = split(typed);

    assertEquals(url, ConsoleTarget.takeUrl(line, "redis://env").orElse("none"));
    assertEquals(split(rest), line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--url redis://:hunter2@a stop",
        "restore redis://:hunter2@a",
        "redis://:hunter2@a",
        "status redis://:hunter2@a:port",
        "status :hunter2@a:1",
        "status --url redis://:hunter2@a,redis://:other@b",
        "status --url"
      })
  void refusesWithoutThePassword(String typed) {
    Refused refusal = assertThrows(Refused.class, () -> ConsoleTarget.takeUrl(split(typed), ""));

    assertFalse(refusal.getMessage().contains("hunter2"), refusal.getMessage());
  }
}
