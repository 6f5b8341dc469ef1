package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Tools;
import synod.process.JobProgram.Library;

/** Job libraries of three languages and clients that wait, while leaders are killed and cut off. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class QueuesIT {
  private static final int FAILURES = 10;
  private static final int WAITERS = 10_000;
  private static final Path PROGRAMS =
      Path.of(System.getProperty("synod.home", "."), "src", "compatibility", "queues");

  private static final Path CELERY = Path.of("/usr/lib/python3/dist-packages/celery");

  private static final List<Library> LIBRARIES =
      List.of(
          new Library("bull", "node", "jobs.mjs", List.of("bull:jobs:wait", "bull:jobs:active")),
          new Library("sidekiq", "ruby", "jobs.rb", List.of("queue:default", "retry")),
          new Library("celery", "/usr/bin/python3", "jobs.py", List.of("celery", "unacked")),
          new Library("group", "node", "jobs.mjs", List.of("entries")),
          new Library(
              "bullmq",
              "node",
              "jobs.mjs",
              List.of("bullmq:jobs:wait", "bullmq:jobs:active", "bullmq:jobs:delayed")));

  /** The clients are connected to these. */
  private static final List<Integer> STAYING = List.of(1, 2, 3);

  private static final List<Integer> LEADERS = List.of(4, 5);

  private final Processes processes = new Processes("-Xmx256m");

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.startIn(directory);
  }

  @AfterAll
  void stop() {
    processes.close();
  }

  private void lead(int leader) {
    new Away(processes).untilBack(leader);
    processes.lead(leader);
    processes.awaitLeader(List.of(leader));
  }

  // ---------------------------------------------------------------- libraries

  @Test
  void eachJobIsDoneOnce(@TempDir Path directory) throws Exception {
    install(directory);
    List<JobProgram> programs = new ArrayList<>();
    try {
      for (Library library : LIBRARIES) {
        int replica = STAYING.get(programs.size() % STAYING.size());
        programs.add(new JobProgram(library, directory, processes, replica));
      }
      awaitJobs(programs);

      for (int i = 0; i < FAILURES; i++) {
        fail(LEADERS.get(i % 2), i % 5 == 4, () -> awaitJobs(programs));
      }

      for (JobProgram program : programs) {
        program.stopAdding();
      }
      programs.forEach(JobProgram::assertEachJobIsDoneOnce);
    } finally {
      programs.forEach(JobProgram::close);
    }
  }

  private static void install(Path directory) throws Exception {
    Tools.need("npm", "npm");
    Tools.need("sidekiq", "ruby-sidekiq");
    assumeTrue(Files.exists(CELERY), "Celery is not installed (Debian: package python3-celery)");
    try (Stream<Path> programs = Files.list(PROGRAMS)) {
      for (Path program : programs.toList()) {
        Files.copy(program, directory.resolve(program.getFileName()));
      }
    }
    Process npm =
        new ProcessBuilder("npm", "ci", "--no-audit", "--no-fund")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(npm.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, npm.waitFor(), said);
  }

  private static void awaitJobs(List<JobProgram> programs) {
    programs.forEach(program -> program.awaitMoreThan(program.done()));
  }

  private void fail(int leader, boolean isCut, Runnable meanwhile) {
    lead(leader);
    if (isCut) {
      processes.others(leader).forEach(peer -> processes.synod(leader, "CUT", peer.toString()));
      meanwhile.run();
      processes.synod(leader, "HEAL");
    } else {
      processes.process(leader).kill();
      meanwhile.run();
      processes.start(leader);
    }
  }

  // ---------------------------------------------------------------- many clients

  @Test
  void tenThousandClientsWaitThroughAnElectionAndGetAnItemEach() throws Exception {
    List<String> items = IntStream.range(WAITERS, 2 * WAITERS).mapToObj(Integer::toString).toList();
    List<Socket> clients = new ArrayList<>();
    try (Jedis jedis = processes.connect(1)) {
      for (int i = 0; i < WAITERS; i++) {
        int replica = STAYING.get(i % STAYING.size());
        clients.add(new Socket(InetAddress.getLoopbackAddress(), processes.clientPort(replica)));
        clients.get(i).getOutputStream().write("BRPOP many 0\r\n".getBytes(UTF_8));
      }
      Await.until("all clients wait", () -> waiting() == WAITERS, () -> waiting() + " wait");

      fail(LEADERS.get(0), true, () -> jedis.lpush("many", items.toArray(String[]::new)));

      Set<String> missing = new HashSet<>(items.stream().map(QueuesIT::reply).toList());
      for (Socket client : clients) {
        String reply = read(client, reply(items.get(0)).length());
        assertTrue(missing.remove(reply), reply);
      }
      assertEquals(0, jedis.llen("many"));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  private static String reply(String item) {
    return "*2\r\n$4\r\nmany\r\n$" + item.length() + "\r\n" + item + "\r\n";
  }

  private static String read(Socket client, int bytes) throws IOException {
    client.setSoTimeout(90_000);
    return new String(client.getInputStream().readNBytes(bytes), UTF_8);
  }

  private int waiting() {
    String field = "blocked_clients:";
    return STAYING.stream()
        .flatMap(id -> new String((byte[]) processes.call(id, "INFO", "clients"), UTF_8).lines())
        .filter(line -> line.startsWith(field))
        .mapToInt(line -> Integer.parseInt(line.substring(field.length())))
        .sum();
  }
}
