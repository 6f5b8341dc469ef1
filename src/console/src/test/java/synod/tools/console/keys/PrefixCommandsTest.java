package synod.tools.console.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;

final class PrefixCommandsTest extends ConsoleFixture {
  private static final String NAMES = "*2\r\n$4\r\na*:1\r\n$8\r\na*:\u001b[31m\r\n";

  /** Two pages of names. */
  private static String answer(List<String> arguments) {
    return switch (arguments.get(0)) {
      case "SCAN" ->
          arguments.get(1).equals("0")
              ? "*2\r\n$1\r\n7\r\n" + NAMES
              : "*2\r\n$1\r\n0\r\n*1\r\n$4\r\na*:2\r\n";
      case "DEL" -> ":" + (arguments.size() - 1) + "\r\n";
      default -> "-ERR unknown command\r\n";
    };
  }

  private static List<List<String>> deletions(FakeReplica replica) {
    return replica.requests().stream().filter(arguments -> arguments.get(0).equals("DEL")).toList();
  }

  @Test
  void listsKeysAsText() throws IOException {
    try (FakeReplica replica = new FakeReplica(PrefixCommandsTest::answer)) {
      Commands commands = commands(replica.address(1));

      assertTrue(commands.run("keys a*:"), this::output);
      assertTrue(commands.run("keys a*: 1"), this::output);

      assertEquals(
          List.of(
              "a*:1",
              "\"a*:\\x1b[31m\"",
              "a*:2",
              "3 keys",
              "a*:1",
              "3 keys, the first 1 are shown"),
          outputLines());
      assertEquals("a\\*:*", replica.requests().get(0).get(3), "a star is a letter here");
    }
  }

  @Test
  void deletesNothingBeforeSomebodyHasAgreed() throws IOException {
    try (FakeReplica replica = new FakeReplica(PrefixCommandsTest::answer)) {
      Commands commands = commands(replica.address(1));
      List<String> questions = new ArrayList<>();

      assertFalse(commands.run("delete a*: --all"));
      assertFalse(commands.run("delete a b"));
      commands.askWith(question -> !questions.add(question));
      assertTrue(commands.run("delete a*: --all"), this::output);
      assertEquals(List.of(), deletions(replica));

      assertTrue(commands.run("delete a*: --all --yes"), this::output);
      assertEquals(2, deletions(replica).size());
      assertEquals(List.of("delete 3 keys that begin with a*:"), questions);
      assertEquals(
          List.of(
              "error: this needs a yes, since it would delete 3 keys that begin with a*:. Add --yes"
                  + " to confirm",
              "error: usage: delete KEY [--all] [--yes]; an argument with blanks needs quotes,"
                  + " such as 'two words'",
              "nothing was deleted",
              "deleted 3 keys"),
          outputLines());
    }
  }

  @Test
  void deletesNoMoreKeysThanSomebodyHasAgreedTo() throws IOException {
    AtomicBoolean hasMore = new AtomicBoolean();
    try (FakeReplica replica =
        new FakeReplica(arguments ->
            arguments.get(0).equals("SCAN") && !hasMore.get()
                ? "*2\r\n$1\r\n0\r\n*1\r\n$4\r\na*:2\r\n"
                : answer(arguments))) {
      Commands commands = commands(replica.address(1));
      commands.askWith(question -> !hasMore.getAndSet(true));

      assertFalse(commands.run("delete a*: --all"));

      assertEquals(List.of(), deletions(replica));
      assertEquals("error: deleted 0 keys; there are more than 1 now: run it again", output());
    }
  }
}
