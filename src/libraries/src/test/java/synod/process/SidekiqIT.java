package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Tools;

/**
 * Runs Sidekiq with the settings and the users of {@code docs/use/queues.md}. The replicas have the
 * default timeouts, so a busy machine may repeat a job: {@link QueuesIT} counts the repeats.
 */
@Tag("full")
@Tag("libraries")
final class SidekiqIT {
  private static final Path PAGES = Programs.HOME.resolve("docs/use");
  private static final Pattern SETTINGS = Pattern.compile("(?s)```ruby\n(.*?)```");
  private static final Pattern ADDRESS = Pattern.compile("\"10\\.0\\.0\\.(\\d)\", port: 7001");
  private static final int WORKERS = 5;
  private static final int QUEUED = 50;

  /** A job waits until the input of its process ends. */
  private static final String JOB =
      """
      $stdout.sync = true
      Redis.silence_deprecations = true
      Sidekiq.logger.level = Logger::WARN
      Sidekiq.options[:poll_interval_average] = 0.1

      class Job
        include Sidekiq::Worker

        def perform(number)
          $stdout.write("began #{number}\\n")
          $stdin.read
          $stdout.write("ran #{number}\\n")
        end
      end
      """;

  @TempDir private Path directory;

  @Test
  void runsQueuedAndScheduledJobsAfterItsLeaderIsKilled() throws IOException {
    Tools.need("sidekiq", "ruby-sidekiq");
    try (TlsCluster cluster = new TlsCluster(directory, directory.resolve("config"))) {
      int first = cluster.awaitSettled(Processes.THREE);
      createUser(cluster, first, "clients.md", "finder");
      createUser(cluster, first, "queues.md", "sidekiq");
      Files.writeString(
          directory.resolve("jobs.rb"), "require 'sidekiq'\n" + settings(cluster) + JOB);
      runRuby(QUEUED + ".times { |number| Job.perform_async(number) }");

      try (Program sidekiq = launch("sidekiq", "-r", "./jobs.rb", "-c", "" + WORKERS)) {
        awaitJobs(sidekiq, "began", WORKERS);
        int leader = awaitLeaderOfSidekiq(cluster);
        assertNothingRefused(cluster, leader);

        cluster.kill(leader);
        sidekiq.process().getOutputStream().close();

        awaitJobs(sidekiq, "ran", QUEUED);
        List<Integer> survivors = Processes.THREE.stream().filter(id -> id != leader).toList();
        cluster.awaitSettled(survivors);
        runRuby("Job.perform_in(0.5, " + QUEUED + ")");
        awaitJobs(sidekiq, "ran", QUEUED + 1);
        survivors.forEach(id -> assertNothingRefused(cluster, id));
      }
    }
  }

  /** Types the command of the page. */
  private static void createUser(TlsCluster cluster, int replica, String page, String user)
      throws IOException {
    try (Jedis jedis = cluster.connect(replica)) {
      ManualPage.read("use/" + page).createUser(jedis, user, password(user));
    }
  }

  /** With characters that a URL would have to escape. */
  private static String password(String user) {
    return user + "@/#%";
  }

  /** The settings of the page, with the addresses of this cluster. */
  private static String settings(TlsCluster cluster) throws IOException {
    String page = Files.readString(PAGES.resolve("queues.md"));
    return ADDRESS
        .matcher(SETTINGS.matcher(page).results().findFirst().orElseThrow().group(1))
        .replaceAll(
            id -> "\"127.0.0.1\", port: " + cluster.clientPort(Integer.parseInt(id.group(1))));
  }

  /** After an election on a busy machine, Sidekiq stays at a follower, which then takes over. */
  private static int awaitLeaderOfSidekiq(TlsCluster cluster) {
    int used =
        Processes.THREE.stream().filter(id -> hasSidekiq(cluster, id)).findFirst().orElseThrow();
    Await.until(
        "replica " + used + " leads",
        () -> {
          if (cluster.awaitSettled(Processes.THREE) == used) {
            return true;
          }
          try (Jedis jedis = cluster.connect(used)) {
            jedis.sendCommand(ClientPorts.SYNOD, "LEAD");
          }
          return false;
        },
        cluster::lastLines);
    return used;
  }

  private static boolean hasSidekiq(TlsCluster cluster, int replica) {
    try (Jedis jedis = cluster.connect(replica)) {
      return jedis.clientList().contains("user=sidekiq");
    }
  }

  /** redis-rb ignores the refusal of some commands, such as {@code ROLE}. */
  private static void assertNothingRefused(TlsCluster cluster, int replica) {
    try (Jedis jedis = cluster.connect(replica)) {
      assertEquals(
          List.of(), jedis.info("errorstats").lines().filter(it -> it.contains("NOPERM")).toList());
    }
  }

  /** Waits until each of the first {@code count} jobs has printed the word. */
  private static void awaitJobs(Program sidekiq, String word, int count) {
    List<String> lines = IntStream.range(0, count).mapToObj(job -> word + " " + job).toList();
    Await.until(
        count + " jobs " + word,
        () -> {
          assertTrue(sidekiq.process().isAlive(), sidekiq::lastLines);
          return sidekiq.lines().containsAll(lines);
        },
        sidekiq::lastLines);
  }

  private void runRuby(String code) {
    Programs.finish(launch("ruby", "-r./jobs.rb", "-e", code));
  }

  private Program launch(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("FINDER_PASSWORD", password("finder"));
    builder.environment().put("SIDEKIQ_PASSWORD", password("sidekiq"));
    return Programs.launch(directory, builder);
  }
}
