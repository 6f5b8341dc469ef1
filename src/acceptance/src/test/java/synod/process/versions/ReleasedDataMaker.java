package synod.process.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Release;
import synod.process.Await;
import synod.process.Processes;

/**
 * Lets each release write the archives that are missing: one for {@code LaterReleasesTest}, and a
 * {@link KilledCluster}. It is a step of a release, and runs only if {@code -Dit.test} names it.
 */
@Tag("full")
class ReleasedDataMaker {
  private static final Path RELEASED = Path.of("src/server/src/test/resources/released");
  private static final Pattern LINE = Pattern.compile("(?:(\\d+): )?([^#].*)");
  private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|(\\S+)");
  private static final List<Integer> DATABASES = List.of(0, 3);
  private static final int KEPT_REPLICA = 3;
  private static final String STEADY_LEADER =
      "liveness { suspect = 6 s, leader-timeout = 30 s }, ring.hop-timeout = 2 s";

  @Test
  void writeTheMissingArchives(@TempDir Path directory) throws Exception {
    for (Release release : Release.all()) {
      make(
          RELEASED.resolve(release.shortCommit() + "-all-types.zip"),
          directory,
          (home, content) -> run(release, home, content));
      make(
          KilledCluster.archive(release.level()),
          directory,
          (home, content) -> runAndKillAll(release, home, content));
    }
  }

  /** Runs replicas in {@code home}, and leaves the files of an archive in {@code content}. */
  private interface Scenario {
    void run(Path home, Path content) throws Exception;
  }

  private static void make(Path archive, Path directory, Scenario scenario) throws Exception {
    if (!Files.exists(archive)) {
      Path home = Files.createDirectory(directory.resolve(archive.getFileName()));
      Path content = Files.createDirectory(home.resolve("content"));
      scenario.run(home, content);
      zip(content, archive);
    }
  }

  private static void runAndKillAll(Release release, Path home, Path content) throws Exception {
    Path checkout = ReleaseBuild.of(release);
    KilledCluster cluster = new KilledCluster(content);
    try (Processes processes = new Processes()) {
      Processes.THREE.forEach(id -> processes.useCheckout(id, checkout));
      cluster.giveTo(processes);
      processes.startThree(home, STEADY_LEADER);
      int leader = processes.awaitLeader(Processes.THREE);
      try (Jedis jedis = processes.connect(leader);
          Socket socket =
              new Socket(InetAddress.getLoopbackAddress(), processes.clientPort(leader))) {
        sendRequests(jedis, release, 1);
        call(jedis, "synod snapshot");
        sendRequests(jedis, release, 2);
        Files.write(content.resolve("replies.txt"), readAll(jedis));
        jedis.set(KilledCluster.ACKNOWLEDGED, "1");
        processes.others(leader).forEach(id -> processes.process(id).pause());
        socket
            .getOutputStream()
            .write(("INCR " + KilledCluster.UNCHOSEN + "\r\n").getBytes(ISO_8859_1));
        Await.until(
            "the leader has accepted", () -> cluster.hasAccepted(leader), processes::lastLines);
      }
    }
  }

  private static void run(Release release, Path home, Path content) throws Exception {
    Path checkout = ReleaseBuild.of(release);
    try (Processes processes = new Processes()) {
      Processes.THREE.forEach(id -> processes.useCheckout(id, checkout));
      processes.keep(KEPT_REPLICA, content.resolve("data"));
      processes.startThree(home);
      try (Jedis jedis = processes.connect(KEPT_REPLICA)) {
        sendRequests(jedis, release, 1);
        call(jedis, "synod snapshot");
        sendRequests(jedis, release, 2);
        long written = processes.status(KEPT_REPLICA).applied();
        Files.write(content.resolve("replies.txt"), readAll(jedis));
        // A backup makes a snapshot, after which the kept replica would replay no request.
        processes.synod(1, "BACKUP", content.resolve("backup").toString());
        awaitMoreSlots(processes, KEPT_REPLICA);
        processes.process(KEPT_REPLICA).kill();
        Files.write(content.resolve("hashes.txt"), hashesFrom(written, processes));
      }
    }
  }

  private static void sendRequests(Jedis jedis, Release release, int round) throws IOException {
    for (String text : Files.readAllLines(RELEASED.resolve("requests.txt"))) {
      Matcher line = LINE.matcher(text.replace("<i>", "" + round));
      if (line.matches()
          && (line.group(1) == null || Integer.parseInt(line.group(1)) <= release.level())) {
        call(jedis, line.group(2));
      }
    }
  }

  /** The log learns only with a later slot that one is chosen. An idle leader fills slots too. */
  private static void awaitMoreSlots(Processes processes, int id) {
    long goal = processes.status(id).applied() + 3;
    Await.until("later slots", () -> processes.status(id).applied() >= goal, processes::lastLines);
  }

  private static List<String> hashesFrom(long slot, Processes processes) {
    awaitMoreSlots(processes, 1);
    return texts(processes.synod(1, "HASH", "" + slot, "10000")).toList();
  }

  /** Each line has a database, a request and its reply, with tabs between them. */
  private static List<String> readAll(Jedis jedis) {
    List<String> lines = new ArrayList<>();
    for (int database : DATABASES) {
      jedis.select(database);
      List<String> requests = new ArrayList<>(List.of("dbsize", "function list withcode"));
      jedis.keys("*").stream().sorted().forEach(key -> requests.addAll(readsOf(key, jedis)));
      for (String request : requests) {
        lines.add(database + "\t" + request + "\t" + replyTo(jedis, request));
      }
    }
    jedis.select(0);
    return lines;
  }

  /** The reply as {@code replies.txt} has it. */
  static String replyTo(Jedis jedis, String request) {
    return call(jedis, request).map(it -> URLEncoder.encode(it, ISO_8859_1)).collect(joining(" "));
  }

  private static List<String> readsOf(String key, Jedis jedis) {
    Stream<String> reads =
        switch (jedis.type(key)) {
          case "string" -> Stream.of("synod version %s");
          case "hash" -> Stream.of("hgetall %s");
          case "set" -> Stream.of("smembers %s");
          case "zset" -> Stream.of("zrange %s 0 -1 withscores");
          case "list" -> Stream.of("lrange %s 0 -1");
          case "stream" -> Stream.of("xrange %s - +", "xpending %s group1", "xpending %s group2");
          default -> throw new AssertionError("no request reads " + key);
        };
    return reads.map(read -> read.formatted(key)).toList();
  }

  private static Stream<String> call(Jedis jedis, String request) {
    List<String> words =
        ARGUMENT
            .matcher(request)
            .results()
            .map(word -> word.group(word.group(1) == null ? 2 : 1).replace("\\n", "\n"))
            .toList();
    String[] arguments = words.subList(1, words.size()).toArray(String[]::new);
    return texts(jedis.sendCommand(() -> words.get(0).getBytes(ISO_8859_1), arguments));
  }

  private static Stream<String> texts(Object reply) {
    if (reply instanceof List<?> items) {
      return items.stream().flatMap(ReleasedDataMaker::texts);
    }
    return Stream.of(reply instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : "" + reply);
  }

  /** Leaves out the reserve of disk space, which has no content. */
  private static void zip(Path content, Path archive) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive));
        Stream<Path> files = Files.walk(content)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.endsWith("reserve")) {
          zip.putNextEntry(new ZipEntry(content.relativize(file).toString()));
          Files.copy(file, zip);
        }
      }
    }
  }
}
