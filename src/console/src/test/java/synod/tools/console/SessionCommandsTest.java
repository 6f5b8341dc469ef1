package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionCommandsTest extends ConsoleFixture {
  private static String answer(List<String> arguments) {
    return switch (String.join(" ", arguments)) {
      case "SYNOD SESSION open" -> ":7\r\n";
      case "SYNOD SESSION resume 7" -> ":3\r\n";
      case "SYNOD SESSION close 7" -> "+OK\r\n";
      case "SYNOD DO 7 1 incr a" -> ":5\r\n";
      case "SYNOD DO 7 2 SET a b c" -> "+OK\r\n";
      case "SYNOD DO 7 3 incr a" -> "-UNKNOWN session=7 number=3 no answer in time\r\n";
      case "SYNOD OUTCOME 7 1" -> "*2\r\n$4\r\ndone\r\n:5\r\n";
      case "SYNOD OUTCOME 7 2" -> "*1\r\n$8\r\nnot-done\r\n";
      case "SYNOD OUTCOME 7 3" -> "*1\r\n$7\r\nexpired\r\n";
      case "SYNOD OUTCOME 7 4" -> "*1\r\n$4\r\ndone\r\n";
      default -> "-ERR unexpected " + arguments + "\r\n";
    };
  }

  @Test
  void printsTheRepliesOfSessions() throws IOException {
    try (FakeReplica replica = new FakeReplica(SessionCommandsTest::answer)) {
      Commands commands = commands(replica.address(1));
      for (String line :
          List.of(
              "session open",
              "session resume 7",
              "session close 7",
              "do 7 1 incr a",
              "do 7 2 put a \"b c\"",
              "outcome 7 1",
              "outcome 7 2",
              "outcome 7 3",
              "outcome 7 4")) {
        assertTrue(commands.run(line), line + ": " + output());
      }
    }

    assertEquals(
        List.of(
            "session 7 is open; 'do 7 1 ...' is next",
            "the session is open; the next number is 3",
            "closed",
            "5",
            "OK",
            "done: 5",
            "not done, and it never will be",
            "no longer known: the session has ended, or the number is too old",
            "done; its answer is no longer stored"),
        output().lines().toList());
  }

  @Test
  void anUnknownOutcomeSaysHowToFindOut() throws IOException {
    try (FakeReplica replica = new FakeReplica(SessionCommandsTest::answer)) {
      assertFalse(commands(replica.address(1)).run("do 7 3 incr a"));
    }

    assertTrue(output().contains("the outcome is unknown: no answer in time"), output());
    assertTrue(output().contains("'outcome 7 3' settles it"), output());
  }

  @Test
  void repeatsANumberedCommandAtAnotherReplica() throws IOException {
    try (FakeReplica breaks = new FakeReplica(arguments -> "");
        FakeReplica replica = new FakeReplica(SessionCommandsTest::answer)) {
      assertTrue(
          commands(breaks.address(1), replica.address(2)).run("do 7 1 incr a"), this::output);
    }

    assertEquals("5", output());
  }
}
