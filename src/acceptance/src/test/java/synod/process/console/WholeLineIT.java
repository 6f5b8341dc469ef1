package synod.process.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.diagnostics.Status;
import synod.diagnostics.Version;
import synod.process.ClientPorts;
import synod.process.ReleasedCluster;
import synod.tools.console.shell.HelpTable;

/**
 * Rule 38: the launcher and the console act only on a line that they have understood as a whole.
 */
@Tag("full")
@Tag("tools")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WholeLineIT {
  /** Complete lines, which would act. A command that is missing here runs without arguments. */
  private static final String OF_LAUNCHER =
      """
      start 1; stop 1; restart 1; join 1; bootstrap 1; replica 1; kill 1; pause 1; resume 1
      clean --yes; console script; exec flushall; logs 1; explain a; history 1; costs 1; metrics 1
      bench 1; config set store.max-memory 9MiB; reload 1; cache add 0; certificates new
      import new; export new old; backups old; restore old 1; check old; help start; preflight 1
      """;

  private static final String OF_CONSOLE =
      """
      put a 2; get a; exists a; select 1; incr a 1; expire a 1; ttl a; version a; cas b 0 1
      session open; do 1 1; outcome 1 1; backup new; restore old 1; keys a 1; delete a --all --yes
      import old; export new old; log 1 1; costs 1; metrics 1; lead 1; crash 1 proposer; kill 1
      start 1; pause 1; resume 1; readmit 1; cut 1 2; member replace 1; quorums 1 1; repair 1
      config set store.max-memory 9MiB; reload 1; cache add 0; leases on; upgrade finish; events 1
      use 1; explain a; history 1; load put 1 1 1; bench 1; trace 1s new.svg; help put
      isolate 1; partition 1; slow 1 200; locks a
      """;

  /** These take any further word as a name or a command. */
  private static final List<String> OPEN_ENDED = List.of("exec", "certificates", "recover");

  private static final String UNKNOWN_OPTION = " --no-such-option";
  private static final String SURPLUS = " surplus";

  private ReleasedCluster cluster;
  private Path directory;

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    directory = home;
    cluster = new ReleasedCluster(home);
    cluster.configure(1);
    Files.writeString(home.resolve("script"), "flushall\n");
    launch(0, "start");
    cluster.launch(0, "exec", "put a 1");
  }

  @AfterAll
  void stop() throws Exception {
    launch(0, "stop");
  }

  private String launch(int exitCode, String line) throws Exception {
    return cluster.launch(exitCode, line.split(" ", -1));
  }

  private static String sample(String samples, String command) {
    return Stream.of(samples.split("; |\n", -1))
        .filter(line -> line.startsWith(command + " "))
        .findFirst()
        .orElse(command);
  }

  /** The process, its keys, members and settings, and the names of all files. */
  private List<?> state() throws IOException {
    ClientPorts ports = cluster::connect;
    Status status = ports.status(1);
    try (Jedis jedis = cluster.connect(1);
        Stream<Path> files = Files.walk(directory)) {
      return List.of(
          List.of(status.incarnation(), status.ballot(), status.keys(), jedis.get("a")),
          List.of(jedis.ttl("a"), jedis.configGet("*"), ports.fields(1, "MEMBERS").get("epoch")),
          jedis.sendCommand(ClientPorts.SYNOD, "CACHES"),
          // A running replica prepares segments of its log at any time.
          files.filter(file -> !file.getParent().endsWith("log")).sorted().toList());
    }
  }

  @Test
  void noCommandOfTheLauncherActsOnALineWithAnotherWord() throws Exception {
    List<?> before = state();
    for (String command : HelpTable.topics()) {
      if (!command.equals("environment")) {
        String line = sample(OF_LAUNCHER, command);

        assertTrue(launch(0, line + " --help").startsWith(command), line);
        assertTrue(launch(2, line + UNKNOWN_OPTION).contains("there is no option"), line);
        if (!OPEN_ENDED.contains(command)) {
          launch(2, line + SURPLUS);
        }

        assertEquals(before, state(), line);
      }
    }
    assertTrue(launch(0, "certificates -h").startsWith("certificates DIR"));
    assertEquals(before, state());
  }

  @Test
  void noCommandOfTheConsoleDoes() throws Exception {
    List<?> before = state();
    List<String> lines =
        Pattern.compile("(?m)^  ([a-z]+)")
            .matcher(cluster.launch(0, "exec", "help all"))
            .results()
            .map(name -> sample(OF_CONSOLE, name.group(1)))
            // After a failed select, the console would refuse the other lines unread.
            .sorted(Comparator.comparing(line -> line.startsWith("select")))
            .toList();
    assertTrue(lines.size() > 50, lines::toString);

    exec(0, lines, " --help");
    exec(0, List.of("backup", "kill 1", "export", "flushall"), " -h");
    for (String wrong : List.of(UNKNOWN_OPTION, SURPLUS)) {
      // As in Redis, "exists" takes any further word as a key.
      List<String> refused =
          lines.stream().filter(line -> !(line + wrong).equals("exists a" + SURPLUS)).toList();
      String said = exec(1, refused, wrong);
      assertEquals(
          refused.size(), said.lines().filter(one -> one.startsWith("error: ")).count(), said);
    }

    assertEquals(before, state());
  }

  private String exec(int exitCode, List<String> lines, String suffix) throws Exception {
    List<String> words = new ArrayList<>(List.of("exec"));
    lines.forEach(line -> words.add(line + suffix));
    return cluster.launch(exitCode, words.toArray(String[]::new));
  }

  @Test
  void aKeyOrAValueStaysOne() throws Exception {
    List<String> lines = List.of("put --help -h", "get --help", "delete --help");

    assertEquals("ok\n-h\ndeleted\n", exec(0, lines, ""));
  }

  @Test
  void aScriptGoesToTheGivenHostPortAndDatabaseWithoutAConfiguration() throws Exception {
    Files.writeString(directory.resolve("other"), "put there 1\nnonsense\nput there 2\n", UTF_8);
    try (Jedis jedis = cluster.connect(1)) {
      int port = jedis.getConnection().getHostAndPort().getPort();

      cluster.type(
          "! SYNOD_CONF=none ./run-cluster.sh console other --stop-on-error -n 3 -h localhost -p "
              + port);

      jedis.select(3);
      assertEquals("1", jedis.get("there"));
    }
  }

  @Test
  void aRestartStopsNothingThatCouldNotStartAgain() throws Exception {
    String valid = Files.readString(directory.resolve("synod.conf"));
    Files.writeString(directory.resolve("open.conf"), valid + "listen.client-host = 0.0.0.0\n");

    String said = cluster.type("! SYNOD_CONF=open.conf ./run-cluster.sh restart");

    assertTrue(said.contains("without a password"), said);
    assertEquals("1\n", cluster.launch(0, "exec", "get a"));
  }

  @Test
  void leaderStandsForItsId() throws Exception {
    assertTrue(launch(0, "kill leader").contains("replica 1"));
    launch(3, "status");
    launch(0, "start");
  }

  @Test
  void aCheckoutKnowsItsVersion() throws Exception {
    String version = launch(0, "version");
    assertTrue(version.matches("synod " + Version.read() + "( \\(.+\\))?\n"), version);
  }
}
