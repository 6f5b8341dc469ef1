package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.fixtures.Tools;
import synod.fixtures.Waits;
import synod.process.ClassArchive;

/** Types the commands of the README in their order, in two terminals and a built checkout. */
@Tag("full")
@Tag("tools")
class FirstStepsIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final List<String> LINKS =
      List.of("target/synod.jar", "target/synod-client.jar", "target/lib");
  private static final String SOURCE = "src/base/src/main/java/Broken.java";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The command and the output of an example. */
  private static final Pattern EXAMPLE =
      Pattern.compile("(?ms)^synod> (.*?)\n(.*?)(?=^(?:synod> |```))");

  private final List<Integer> ports = FreePorts.find(15);

  @TempDir Path copy;
  private String readme;

  @BeforeEach
  void copyTheCheckout() throws IOException {
    Tools.need("mvn", "maven");
    Tools.need("redis-cli", "redis-tools");
    readme = Files.readString(HOME.resolve("README.md"));
    try (Stream<Path> modules = Files.list(HOME.resolve("src"))) {
      for (Path pom : modules.map(one -> one.resolve("pom.xml")).filter(Files::exists).toList()) {
        write(HOME.relativize(pom).toString(), Files.readString(pom));
      }
    }
    for (String file :
        List.of("pom.xml", ".mvn/jvm.config", ".mvn/build-for-start.xml", "run-cluster.sh")) {
      write(file, Files.readString(HOME.resolve(file)));
    }
    assertTrue(copy.resolve("run-cluster.sh").toFile().setExecutable(true));
    write("five.conf", withFreePorts(Files.readString(HOME.resolve("conf/synod.conf"))));
    write(SOURCE, "A build fails here, before it can replace the jars that other tests run.");
    write("shell", shell());
    try (Stream<Path> files = Files.walk(copy)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
      }
    }
    // The class archive of the tests fits only the original jars.
    Files.createDirectory(copy.resolve("target"));
    for (String link : LINKS) {
      Files.createSymbolicLink(copy.resolve(link), HOME.resolve(link));
    }
  }

  @AfterEach
  void endTheReplicas() throws IOException {
    for (ProcessHandle replica : replicas()) {
      replica.destroyForcibly();
    }
    for (String link : LINKS) {
      Files.deleteIfExists(copy.resolve(link));
    }
  }

  @Test
  void theCommandsOfTheReadmeWorkInTheirOrder() throws IOException {
    try (Tmux console = terminal("first");
        Tmux shell = terminal("second")) {
      assertFalse(typeFromReadme(shell, "mvn -Pstart").contains("sources are newer"));
      assertEquals(5, replicas().size(), shell::history);
      assertFalse(typeFromReadme(console, "./run-cluster.sh").contains("sources are newer"));

      typeTheExamples(console);
      assertEquals(4, replicas().size(), shell::history);
      assertContains("fencing token ", runTheJavaExample(shell));
      String demo = typeFromReadme(console, "demo");
      assertContains("no acknowledged write was lost", demo);
      assertContains("leads: its no-op is chosen", demo);
      assertEquals(List.of(), demo.lines().filter(line -> line.matches("[ 0-9].{80,}")).toList());
      console.keys("top", "Enter");
      console.await("five that serve", "serving: leader \\d, quorum 5 of 5");
      console.keys("q");
      console.await("the prompt", "synod>$");
      assertEquals("\"2\"", typeFromReadme(shell, "redis-cli -p 7001 get visits"));
      console.keys("flushall", "Enter");
      console.await("a question", "\\[y/N]$");
      console.keys("C-c");
      console.await("Ctrl-C as a no", "nothing was deleted\nsynod>$");
      shell.keys("./run-cluster.sh exec flushall | cat", "Enter");
      shell.await("a flush that cannot ask", "(?s)this needs a yes.*\\$$");
      shell.keys(withFreePorts("./run-cluster.sh -p 7003 exec info | grep tcp_port"), "Enter");
      shell.await("the named replica", withFreePorts("tcp_port:7003\n\\[0]\\$$"));
      assertEquals("ok", typeFromReadme(shell, "mvn -q -Dconsole=\"put 'my key' 1\""));
      type(shell, "mvn -q -Dconsole='put k \"\\x24{user.name}$$\"'");
      assertContains(
          "Maven has replaced", type(shell, "mvn -q -Dconsole='put k ${user.name}' || true"));
      assertEquals("${user.name}$$", type(console, "get k"));
      assertContains("'help' lists", type(shell, "mvn -q -Dconsole"));
      type(shell, "exit");
      shell.keys("\"$JAVA_HOME/bin/java\" -jar target/synod.jar top", "Enter");
      shell.await("the live view without the script", "quorum 5 of 5");
      shell.keys("q");
      shell.await("the shell", "\\[0]\\$$");

      write(SOURCE, "A source has changed while the replicas run.");
      assertContains("sources are newer", typeFromReadme(shell, "mvn -Pstart"));
      assertContains("stopped: 5 processes", typeFromReadme(shell, "mvn -Pstop"));
      assertEquals("nothing runs", typeFromReadme(shell, "./run-cluster.sh stop"));
    }
  }

  private void typeTheExamples(Tmux console) {
    for (MatchResult example : EXAMPLE.matcher(readme).results().toList()) {
      String printed = withoutIds(type(console, example.group(1)));
      String expected = withoutIds(example.group(2).strip());
      if (expected.endsWith(" ...")) {
        assertContains(expected.replace(" ...", ""), printed);
      } else {
        assertEquals(expected, printed, example.group(1));
      }
    }
  }

  /** Any replica may lead. */
  private static String withoutIds(String text) {
    return text.replaceAll("(replica|pid) \\d+", "$1 N");
  }

  private String runTheJavaExample(Tmux shell) throws IOException {
    String program = readme.replaceAll("(?s).*```java\n(.*?)```.*", "$1");
    write("Example.java", withFreePorts(program));
    return typeFromReadme(shell, "java -cp target/synod-client.jar Example.java");
  }

  private String typeFromReadme(Tmux terminal, String line) {
    assertContains(line, readme);
    return type(terminal, line);
  }

  /** Returns the output up to the next prompt. In a shell, the exit code must be 0. */
  private String type(Tmux terminal, String line) {
    int start = terminal.history().length();
    terminal.keys(withFreePorts(line), "Enter");
    Matcher answer = Pattern.compile("(?s)\n(.*?)(synod>|\\[\\d+]\\$)\\z").matcher("");
    boolean hasEnded =
        Waits.holdsWithin(
            TIMEOUT,
            PAUSE,
            () -> {
              String text = terminal.history();
              return text.length() > start && answer.reset(text).find(start);
            });
    assertTrue(hasEnded && List.of("synod>", "[0]$").contains(answer.group(2)), terminal::history);
    return answer.group(1).strip();
  }

  private Tmux terminal(String name) {
    Tmux terminal = Tmux.open(copy.resolve(name), "cd '" + copy + "' && exec sh shell");
    terminal.await("the prompt", "\\[0]\\$$");
    return terminal;
  }

  /** The prompt of this shell shows the last exit code. */
  private String shell() throws IOException {
    StringBuilder script = new StringBuilder("unset ENV SYNOD_URL SYNOD_DATA\nexec env");
    Map.of(
            "PS1",
            "[$?]$ ",
            "TERM",
            "screen",
            "LC_ALL",
            "C.UTF-8",
            "JAVA_HOME",
            System.getProperty("java.home"),
            "PATH",
            System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
            "SYNOD_CONF",
            copy.resolve("five.conf"),
            "SYNOD_RUN",
            run(),
            "SYNOD_NO_ARCHIVE",
            "1",
            "SYNOD_START_TIMEOUT",
            TIMEOUT.toSeconds(),
            "SYNOD_JAVA_OPTS",
            ClassArchive.forLauncher())
        .forEach((name, value) -> script.append(" '" + name + "=" + value + "'"));
    return script + " sh -i\n";
  }

  private Path run() throws IOException {
    return copy.toRealPath().resolve("state");
  }

  /** The JDK cuts a command line off at 4,096 bytes, so the mark of a replica may be missing. */
  private List<ProcessHandle> replicas() throws IOException {
    List<ProcessHandle> running = new ArrayList<>();
    for (int id = 1; id <= 5; id++) {
      Path file = run().resolve("pids").resolve(id + ".pid");
      if (Files.exists(file)) {
        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
            .filter(process -> process.info().commandLine().isPresent())
            .ifPresent(running::add);
      }
    }
    return running;
  }

  /** Replaces the ports 2551 to 2555, 2561 to 2565, and 7001 to 7005. */
  private String withFreePorts(String text) {
    List<String> kinds = List.of("255", "256", "700");
    return Pattern.compile("\\b(255|256|700)([1-5])\\b")
        .matcher(text)
        .replaceAll(port -> {
          int index = 5 * kinds.indexOf(port.group(1)) + Integer.parseInt(port.group(2)) - 1;
          return ports.get(index).toString();
        });
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(copy.resolve(name).getParent());
    Files.writeString(copy.resolve(name), text);
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
  }
}
