package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Runs the code of {@code docs/use/recipes.md} with each library. The programs in {@code
 * src/libraries/recipes} follow a prefix, hold a lock and wait for it. The replica that they use
 * leads and hangs. Then the next one dies.
 */
@Tag("full")
@Tag("libraries")
@ExtendWith(SharedCluster.class)
final class RecipesIT {
  private static final Pattern FILE = Pattern.compile("(?s)```\\w+\n(?://|#) (\\S+)\n(.*?)```");
  private static final Pattern OPEN =
      Pattern.compile("(?s)import [^\n]* from '(?:io)?redis'\n\nfunction open.*?\n}\n");
  private static final Pattern PAIR = Pattern.compile("copy a=(\\d+) b=\\1 .*");

  /** The time to live of the first and the second lock, and of the third. */
  private static final long TTL_MS = 10_000;

  private static final long SHORT_TTL_MS = 3_000;

  /** By the name of its lock. */
  private final Map<String, Program> programs = new LinkedHashMap<>();

  private Map<String, String> variables = Map.of();

  @AfterEach
  void stop() {
    programs.values().forEach(Program::close);
  }

  @Test
  void theyOutlastTheirReplicasAndReportALoss(Processes cluster, @TempDir Path home)
      throws IOException {
    int leader = cluster.awaitLeader(cluster.ids());
    int next = cluster.others(leader).get(0);
    int last = cluster.others(leader).get(1);
    start(home, Stream.of(leader, next, last).map(id -> url("", cluster.clientPort(id))).toList());
    awaitAll("copy");
    swapInFirstStep(cluster, last);
    awaitAll("first has");
    Await.until("all wait", () -> cluster.info(last, "lock_waiters") == 3, this::output);
    long began = System.currentTimeMillis();

    cluster.process(leader).pause();
    change(cluster, last, 1);
    awaitRenewals(cluster, last);
    cluster.process(leader).resume();
    cluster.awaitSettled(cluster.ids());
    cluster.process(next).kill();
    change(cluster, last, 2);
    Await.until(
        "the time to live has passed",
        () -> System.currentTimeMillis() > began + TTL_MS,
        this::output);

    assertEquals(List.of(), programs.values().stream().flatMap(this::seconds).toList());
    cluster.set(last, "conf/step", "2");
    awaitAll("first kept it");
    awaitAll("second has");
    programs.values().forEach(RecipesIT::checkCopiesAndTokens);
    loseLocks(cluster, last);
  }

  @Test
  void theyDoNotRetryAWrongPassword(Processes cluster, @TempDir Path home) throws IOException {
    start(home, List.of(url("nobody:wrong@", cluster.clientPort(1))));

    awaitLines(line -> line.contains("invalid username"));
  }

  @Test
  void theyNameAnUnknownAuthorityAndWorkAboveExactDoubles(@TempDir Path home) throws IOException {
    Path certificates = home.resolve("certificates");
    try (TlsCluster cluster = new TlsCluster(home, certificates)) {
      cluster.awaitSettled(Processes.THREE);
      List<String> urls = List.of(cluster.url(1));
      start(Files.createDirectory(home.resolve("untrusting")), urls);
      awaitLines(line -> line.matches(".*cannot use the replica 127.0.0.1:\\d+: .*certificate.*"));
      assertFalse(output().contains(urls.getFirst()));
      stop();

      cluster.call(1, "SYNOD", "FENCE", "1695344645026873300");
      String authority = certificates.resolve("ca.pem").toString();
      variables = Map.of("NODE_EXTRA_CA_CERTS", authority, "SSL_CERT_FILE", authority);
      start(Files.createDirectory(home.resolve("trusting")), urls);
      useInexactStore(cluster);
    }
  }

  private void useInexactStore(TlsCluster cluster) {
    awaitAll("copy");
    cluster.call(1, "SET", "conf/step", "1");
    awaitAll("first has");
    programs.forEach((lock, program) ->
        assertEquals(
            ((List<?>) cluster.call(1, "SYNOD", "TOKEN", lock)).getFirst(),
            number(program, "first has")));

    cluster.call(1, "SYNOD", "LOCK", "conf/entry", "up", "PX", "60000");
    awaitAll("copy entry=up step=1");
    cluster.call(1, "SYNOD", "RENEW", "conf/entry", "up", "PX", "60000");
    awaitRenewals(cluster, 1);
    cluster.call(1, "SET", "conf/step", "2");
    awaitAll("first kept it");
    awaitAll("second has");
    for (Program program : programs.values()) {
      assertEquals(
          List.of("copy", "copy step=1", "copy entry=up step=1", "copy entry=up step=2"),
          program.lines().stream().filter(line -> line.startsWith("copy")).toList());
      assertTrue(number(program, "second has") > number(program, "first has"), this::output);
    }
  }

  private static String url(String login, int port) {
    return "redis://" + login + "127.0.0.1:" + port;
  }

  private Stream<String> seconds(Program program) {
    return program.lines().stream().filter(line -> line.startsWith("second"));
  }

  // ---------------------------------------------------------------- the programs

  private void start(Path home, List<String> urls) throws IOException {
    Programs.needPythonWithRedis7();
    Path packages = Programs.withNodePackages("node").resolve("node_modules");
    Files.createSymbolicLink(home.resolve("node_modules"), packages);
    String page = Files.readString(Programs.HOME.resolve("docs/use/recipes.md"));
    List<String> opens = OPEN.matcher(page).results().map(found -> found.group()).toList();
    assertEquals(2, opens.size());
    launch(home.resolve("node-redis"), page, List.of("node", "use.mjs"), urls);
    String withIoredis = page.replace(opens.get(0), opens.get(1));
    launch(home.resolve("ioredis"), withIoredis, List.of("node", "use.mjs"), urls);
    launch(home.resolve("redis-py"), page, List.of(Programs.PYTHON_WITH_REDIS_7, "use.py"), urls);
  }

  private void launch(Path folder, String page, List<String> program, List<String> urls)
      throws IOException {
    Files.createDirectory(folder);
    for (Matcher file = FILE.matcher(page); file.find(); ) {
      Files.writeString(folder.resolve(file.group(1)), file.group(2));
    }
    Files.copy(
        Programs.SOURCES.resolve("recipes").resolve(program.get(1)),
        folder.resolve(program.get(1)));
    String lock = folder.getFileName().toString();
    List<String> command = new ArrayList<>(program);
    command.add(lock);
    command.addAll(urls);
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().putAll(variables);
    programs.put(lock, Programs.launch(folder, builder));
  }

  /** The rest of the first line that begins so. */
  private static Optional<String> said(Program program, String start) {
    return program.lines().stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst();
  }

  private static long number(Program program, String start) {
    return Long.parseLong(said(program, start).orElseThrow());
  }

  private void awaitAll(String start) {
    Await.until(
        start,
        () -> programs.values().stream().allMatch(each -> said(each, start).isPresent()),
        this::output);
  }

  private void awaitLines(Predicate<String> isWanted) {
    Await.until(
        "each has the line",
        () -> programs.values().stream().allMatch(each -> each.lines().stream().anyMatch(isWanted)),
        this::output);
  }

  private String output() {
    StringBuilder all = new StringBuilder();
    programs.forEach((name, program) -> all.append(name + ":\n" + program.lastLines() + "\n"));
    return all.toString();
  }

  // ---------------------------------------------------------------- the steps

  /** The followers get {@code TOOOLD}, and must read the keys again. */
  private void swapInFirstStep(Processes cluster, int at) {
    cluster.set(at, "conf/stale", "x");
    awaitAll("copy stale=x");
    try (Jedis jedis = cluster.connect(at)) {
      jedis.select(1);
      jedis.mset("conf/a", "0", "conf/b", "0", "conf/k0", "x", "conf/step", "1");
      jedis.swapDB(0, 1);
    }
  }

  /** Each write leaves a trace in the copy, so that a gap would show. */
  private void change(Processes cluster, int at, int round) {
    cluster.awaitServing(at);
    cluster.call(at, "MSET", "conf/a", "" + round, "conf/b", "" + round, "conf/k" + round, "x");
    cluster.call(at, "DEL", "conf/k" + (round - 1));
    awaitAll("copy a=" + round + " b=" + round + " k" + round + "=x step=1");
  }

  /** Afterwards the owners have left the replica that hangs. */
  private void awaitRenewals(ClientPorts cluster, int at) {
    for (String lock : programs.keySet()) {
      long[] before = {Long.MAX_VALUE};
      Await.until(
          lock + " is renewed",
          () -> before[0] < (before[0] = (Long) cluster.call(at, "PTTL", lock)),
          this::output);
    }
  }

  private static void checkCopiesAndTokens(Program program) {
    List<String> copies = program.lines().stream().filter(line -> line.contains("step=")).toList();
    assertTrue(copies.stream().allMatch(PAIR.asMatchPredicate()), copies::toString);
    assertTrue(number(program, "second has") > number(program, "first has"), program::lastLines);
  }

  /** An operator deletes the second lock. While the third is held, the quorum is lost. */
  private void loseLocks(Processes cluster, int at) {
    long deletedAt = System.currentTimeMillis();
    programs.keySet().forEach(lock -> cluster.call(at, "DEL", lock));
    awaitAll("second threw");
    awaitAll("third has");

    cluster.process(at).pause();
    long pausedAt = System.currentTimeMillis();

    awaitAll("third held until");
    for (Program program : programs.values()) {
      assertTrue(number(program, "second held until") < deletedAt + TTL_MS * 0.6, this::output);
      assertTrue(number(program, "third held until") < pausedAt + SHORT_TTL_MS * 0.9, this::output);
    }
    cluster.process(at).resume();
    awaitAll("third threw");
  }
}
