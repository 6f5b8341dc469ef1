package synod.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.fixtures.Seed;
import synod.fixtures.Shell;
import synod.fixtures.Tools;
import synod.server.RawClient;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** The store gets the text that was typed, and the console's output can be typed back. */
final class TypedTextTest extends StoreFixture {
  @Test
  void keepsBackslashesAndQuotes() {
    ok("set a App\\Models\\User", "set b 'it\\'s'", "put c {\"name\":\"Ann\"}");
    fails("set c {\"name\":\"Bob\"}", "write '{\"name\":\"Bob\"}'");

    assertEquals("App\\Models\\User\nit's\n{\"name\":\"Ann\"}", ok("get a", "get b", "get c"));
  }

  @Test
  void restoresTheOutputOfDump() {
    ok(
        "set k \""
            + IntStream.range(0, 256).mapToObj("\\x%02x"::formatted).collect(Collectors.joining())
            + "\"");
    String payload = ok("dump k");
    String value = ok("redis get k");

    ok(
        "restore a 0 " + payload,
        "redis restore b 0 " + payload,
        "put c " + value,
        "set d " + ok("get k"));

    for (String copy : List.of("a", "b", "c", "d")) {
      assertEquals(value, ok("redis get " + copy));
    }
  }

  static List<String> awkwardTexts() {
    return List.of(
        "a\\nb",
        "a\\\\b",
        "a\\Mb",
        "a{\"b\":1}",
        "a\\x41",
        "a b",
        "a's",
        "a=\"b\"",
        "a\\",
        "--json");
  }

  @ParameterizedTest
  @MethodSource("awkwardTexts")
  void aKeyAndAValueOnATerminalCanBeTypedBack(String text) throws IOException {
    other("set", text, text);

    String key = firstLineOnATerminal("keys ''");
    String value = firstLineOnATerminal("get " + key);
    ok("put own " + value, "append " + key + " " + value);

    assertEquals(text, other("get", "own"));
    assertEquals(text + text, other("get", text));
  }

  @ParameterizedTest
  @MethodSource("awkwardTexts")
  void aPipeGetsOrdinaryTextWithoutQuotes(String text) throws IOException {
    other("set", text, text);

    assertEquals(text + "\n1 key\n" + text, ok("keys ''", "get " + RawText.quote(text)));
  }

  private String firstLineOnATerminal(String line) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Screen terminal = new Screen(new PrintStream(printed, true, UTF_8), 80, Screen.Style.PLAIN);
    assertTrue(commands(terminal, Path.of("target"), address).run(line), line);
    return printed.toString(UTF_8).lines().findFirst().orElseThrow();
  }

  @Test
  void adviceRepeatsNoPassword() {
    fails("auth se\"cr\"et", "put it in single quotes");

    assertFalse(output().contains("cr"), this::output);
  }

  @Test
  void adviceForTheLauncherKeepsTheReplicas() {
    fails("stop 4", "'./run-cluster.sh stop 4' in a shell");
    fails("restart 3 4", "'./run-cluster.sh restart 3 4' in a shell");
  }

  @Test
  @Tag("full")
  @Tag("fresh")
  void eachLineStoresTheSameBytesAsInRedisCli(@TempDir Path directory) throws Exception {
    Tools.need("redis-cli", "redis-tools");
    Seed seed = Seed.ofThisRun();
    Random random = new Random(seed.value());
    List<String> lines =
        IntStream.range(0, 3_000)
            .mapToObj(i -> "rpush " + i + " first " + randomText(random))
            .toList();
    Path script = Files.write(directory.resolve("lines"), lines);

    Shell.run("redis-cli -p " + address.port() + " -n 1 <'" + script + "'");
    long accepted = lines.stream().filter(console::run).count();

    assertTrue(accepted > lines.size() / 4, accepted + " lines were accepted");
    try (RawClient ofConsole = new RawClient(address.port());
        RawClient ofCli = new RawClient(address.port())) {
      ofCli.call("SELECT", "1").reply();
      for (int i = 0; i < lines.size(); i++) {
        String[] read = {"LRANGE", "" + i, "0", "-1"};
        assertEquals(
            ofCli.call(read).reply(),
            ofConsole.call(read).reply(),
            lines.get(i) + "; " + seed.howToRepeat());
      }
    }
  }

  private static String randomText(Random random) {
    List<String> pieces =
        List.of(
            "\\", "\\", "\\", "\"", "'", " ", "\t", "\f", "\013", "n", "r", "t", "a", "b", "0", "x",
            "\\x", "F", "{", "#", "$", "ü");
    String quote = List.of("", "'", "\"").get(random.nextInt(3));
    return random
        .ints(random.nextInt(10), 0, pieces.size())
        .mapToObj(pieces::get)
        .collect(Collectors.joining("", quote, quote));
  }
}
