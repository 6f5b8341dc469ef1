package synod.process.platforms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.fixtures.Shell;
import synod.process.console.Tmux;

/** Three replicas go through the README with the JDK for Windows, under {@link Wine}. */
@Tag("full")
@Tag("platforms")
class WindowsIT {
  private final List<Integer> ports = FreePorts.find(9);
  private Wine wine;

  @Test
  void theReadmeWorks(@TempDir Path prefix) throws Exception {
    wine = new Wine(prefix);
    try {
      configure();
      synod("certificates", "pki");
      assertTrue(Files.exists(wine.file("pki/ca.pem")));
      synod("start");
      surviveFaults();
      runJavaPrograms();
      watchInATerminal();
      catchUpBySnapshot();
      assertContains("no acknowledged write was lost", synod("demo"));
      restartAndRestore();
    } finally {
      wine.end();
    }
  }

  private void configure() throws IOException {
    StringBuilder text = new StringBuilder("log.max-slots = 100\r\nreplicas = [\r\n");
    for (int i = 0; i < 3; i++) {
      text.append(
          "{ id = %d, host = 127.0.0.1, client-port = %d, artery-port = %d, link-port = %d }\r\n"
              .formatted(i + 1, ports.get(i), ports.get(3 + i), ports.get(6 + i)));
    }
    Files.writeString(wine.file("conf/synod.conf"), text + "]\r\n");
  }

  private void surviveFaults() throws Exception {
    String output =
        synod(
            "exec",
            "incr visits",
            "crash leader proposer",
            "incr visits",
            "kill leader",
            "get visits");
    assertTrue(output.matches("1\nok: the proposer .*\n2\nreplica . .* is killed.*\n2"), output);
    synod("start");

    assertEquals(
        new Shell(
            1,
            "java -jar target/synod.jar: Windows cannot pause a process: try 'cut' or 'kill' instead"),
        wine.run(launcher("pause", "1")));
  }

  private void runJavaPrograms() throws Exception {
    String example =
        Files.readString(wine.file("README.md"))
            .replaceAll(
                "(?s).*```java\n(?<head>.*?void main.*?\n)(?<rest>.*?)```.*",
                """
                ${head}
                    try (var store = synod.testing.TestStore.start()) {
                      store.client().put("a", "1").join();
                      store.stop(1);
                      store.restart(1);
                    }
                ${rest}\
                """);
    Files.writeString(
        wine.file("Example.java"),
        Pattern.compile("700(\\d)")
            .matcher(example)
            .replaceAll(port -> "" + ports.get(Integer.parseInt(port.group(1)) - 1)));

    assertContains(
        "locked, with fencing token",
        wine.succeed(
            Wine.java("-cp", "target/synod.jar;target/synod-testing.jar", "Example.java")));
  }

  /**
   * The console of Wine stores escape sequences as text, so the layout of the view cannot be
   * checked.
   */
  private void watchInATerminal() throws Exception {
    assertContains("quorum 3 of 3", synod("top", "once"));
    StringBuilder shell = new StringBuilder("cd '" + wine.file("") + "'; unset TERM; export");
    wine.variables().forEach((name, value) -> shell.append(" " + name + "='" + value + "'"));
    String launcher = "'" + String.join("' '", launcher()) + "'";
    try (Tmux terminal =
        Tmux.open(
            wine.file("tmux"), shell + "; " + launcher + " top; " + launcher + " console; cat")) {
      terminal.await("the live view", "q quit");
      terminal.keys("q");
      terminal.await("the prompt", "synod>");
      terminal.keys("strlen visits", "Enter");
      terminal.await("the reply", "\\(integer\\) 1");
    }
  }

  /**
   * Must run before the demo, which sends a snapshot too. For a minute afterwards, the sender keeps
   * its log for the receiver, and that replica would need no second snapshot.
   */
  private void catchUpBySnapshot() throws Exception {
    synod("stop", "3");
    Files.writeString(
        wine.file("writes.txt"),
        ("incr n\r\n".repeat(300) + "use 1\r\nsnapshot\r\nuse 2\r\nsnapshot\r\n").repeat(2));
    synod("console", "writes.txt");
    int logged = log(3).length();

    synod("start", "3");

    assertContains("600", synod("exec", "use 3", "get n", "verify"));
    assertContains("receives the state at slot", log(3).substring(logged));
  }

  private void restartAndRestore() throws Exception {
    Files.createDirectory(wine.file("../temp"));
    int logged = log(2).length();
    assertContains("stopped: 1 process", synod("exec", "restart 2"));
    assertContains("stops on request", log(2).substring(logged));
    synod("exec", "backup C:\\temp\\new.bak", "incr visits");
    assertEquals("stopped: 3 processes", synod("stop"));

    synod("clean", "--yes");
    synod("restore", "C:\\temp\\new.bak");
    synod("start");

    assertEquals("2\n600", synod("exec", "get visits", "get n"));
  }

  private String log(int id) throws IOException {
    return Files.readString(wine.file("run/logs/replica-" + id + ".log"));
  }

  private String synod(String... words) throws Exception {
    return wine.succeed(launcher(words));
  }

  private static List<String> launcher(String... words) {
    return Stream.concat(Wine.java("-jar", "target/synod.jar").stream(), Stream.of(words)).toList();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
  }
}
