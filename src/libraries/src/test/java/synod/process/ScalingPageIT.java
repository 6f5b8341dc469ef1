package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Tools;

/**
 * Runs the programs of {@code src/libraries/scaling.md} against two clusters of one replica each.
 */
@Tag("full")
@Tag("libraries")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ScalingPageIT {
  private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");
  private static final Pattern PORT = Pattern.compile("710([12])");

  private final List<Lone> clusters = new ArrayList<>();
  private Path directory = Path.of("");

  @BeforeAll
  void start(@TempDir Path home) throws IOException {
    directory = home;
    for (String name : List.of("shop1", "shop2")) {
      Path own = Files.createDirectory(home.resolve(name));
      clusters.add(Lone.start(own, "cluster = " + name, "-Xmx256m"));
    }
    clusters.forEach(Lone::awaitServing);
  }

  @AfterAll
  void stop() {
    clusters.forEach(cluster -> cluster.process().ifPresent(ReplicaProcess::kill));
  }

  @Test
  void eachSidekiqProcessDoesTheJobsOfItsCluster() throws IOException {
    Tools.need("sidekiq", "ruby-sidekiq");
    Files.writeString(directory.resolve("jobs.rb"), example("Sidekiq::Client.via"));

    Programs.run(
        directory, "ruby", "-r./jobs.rb", "-e", "bill(0); bill(1); Invoice.perform_async(3)");

    assertEquals(List.of(2L, 1L), inEach(jedis -> jedis.llen("queue:default")));
    List<String> workers = example("REDIS_URL").replace(" &", "").lines().toList();
    for (int i = 0; i < clusters.size(); i++) {
      String line = "invoice " + i;
      try (Program worker = Programs.launch(directory, "sh", "-c", "exec env " + workers.get(i))) {
        Await.until(line, () -> worker.lines().toString().contains(line), worker::lastLines);
      }
    }
  }

  @Test
  void bullMqHasAQueueOfTheSameNameInEachCluster() throws IOException {
    Path packages = Programs.withNodePackages("queues");
    String use =
        """
        async function sendInvoice() {}
        let open = 3;
        workers.forEach(worker => worker.on('completed', () => --open || process.exit(0)));
        [0, 1, 2].forEach(bill);
        """;

    var node = new ProcessBuilder("node", "--input-type=module", "-e", example("'bullmq'") + use);
    Programs.finish(Programs.launch(directory, node.directory(packages.toFile())));

    assertEquals(List.of(2L, 1L), inEach(jedis -> jedis.zcard("bull:invoices:completed")));
  }

  @Test
  void rubyKeepsKeysWithTheSamePartInBracesTogether() throws IOException {
    Tools.need("sidekiq", "ruby-sidekiq");
    String use = "20.times { |n| store.set(\"{customer:7}:#{n}\", n) }";

    Programs.run(directory, "ruby", "-e", example("Redis::Distributed") + use);

    assertEquals(Set.of(0, 21), Set.copyOf(inEach(jedis -> jedis.keys("{customer:7}*").size())));
  }

  @Test
  void pythonChoosesTheClusterByTheOwner() throws IOException {
    Programs.needPython("redis", "python3-redis");
    String use = "cluster_of('customer:1').set('customer:1:cart', 'pen')";

    Programs.run(directory, Programs.PYTHON, "-c", example("crc32") + use);

    assertEquals(List.of(1, 1), inEach(jedis -> jedis.keys("customer:*").size()));
  }

  /** The first block of the page that has this text, with the ports of the two clusters. */
  private String example(String text) throws IOException {
    String block =
        BLOCK
            .matcher(Files.readString(Programs.HOME.resolve("src/libraries/scaling.md")))
            .results()
            .map(found -> found.group(1))
            .filter(code -> code.contains(text))
            .findFirst()
            .orElseThrow();
    assertTrue(PORT.matcher(block).find(), block);
    return PORT.matcher(block)
        .replaceAll(port -> "" + clusters.get(Integer.parseInt(port.group(1)) - 1).port());
  }

  private <T> List<T> inEach(Function<Jedis, T> question) {
    List<T> answers = new ArrayList<>();
    for (Lone cluster : clusters) {
      try (Jedis jedis = cluster.connect()) {
        answers.add(question.apply(jedis));
      }
    }
    return answers;
  }
}
