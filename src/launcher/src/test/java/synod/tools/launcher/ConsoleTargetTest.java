package synod.tools.launcher;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.shell.Options.WrongUse;

final class ConsoleTargetTest {
  private static CommandLine parse(String typed) throws WrongUse {
    return CommandLine.parse(List.of(typed.split(" ", -1)), "synod");
  }

  @ParameterizedTest
  @CsvSource({
    "--url redis://a status --json, a:6379/0,       status --json",
    "exec --url=a:1 count,          a:1/0,          exec count",
    "--url redis://a,               a:6379/0,       console",
    "bench 2 redis://a,             a:6379/0,       bench 2",
    "import redis://a,              env:6379/0,     import redis://a",
    "explain user:1,                env:6379/0,     explain user:1",
    "--url a:1 explain leader,      a:1/0,          explain leader",
    "explain -p,                    env:6379/0,     explain -p",
    "history --json 5,              env:6379/0,     history 5 --json",
    "console -h a -p 7001,          a:7001/0,       console",
    "console -h ::1 -p 7001 file,   ::1:7001/0,     console file",
    "-h a,                          a:6379/0,       console",
    "-p 1 -n 3 exec count,          127.0.0.1:1/3,  exec count",
    "exec -u redis://a/2 count,     a:6379/2,       exec count",
    "exec -u redis://a/2 -n 0 ping, a:6379/0,       exec ping",
    "train,                         /0,             train",
    "restart --rolling,             /0,             restart --rolling"
  })
  void onlyCommandsOfTheConsoleGoToAUrl(String typed, String place, String rest) throws WrongUse {
    CommandLine line = parse(typed);
    ConsoleTarget target = line.target("redis://env");

    String server =
        target.urls().stream().map(url -> url.host() + ":" + url.port()).collect(joining());
    assertEquals(place, server + "/" + target.database());
    assertEquals(rest, (line.command() + " " + String.join(" ", line.forConsole())).strip());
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
        "status --url",
        "console -h redis://:hunter2@a",
        "console -u redis://:hunter2@a -p 1",
        "console -h a -a hunter2",
        "console -h a:1",
        "console -p 65536",
        "console -n one"
      })
  void refusesWithoutThePassword(String typed) {
    WrongUse refusal = assertThrows(WrongUse.class, () -> parse(typed).target(""));

    assertFalse(refusal.getMessage().contains("hunter2"), refusal.getMessage());
  }
}
