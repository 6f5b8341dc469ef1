package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;

final class CacheCommandTest extends ConsoleFixture {
  private static FakeReplica replying(String reply) throws IOException {
    return new FakeReplica(arguments ->
        arguments.contains("CACHE") || arguments.contains("CACHES") ? reply : "+OK\r\n");
  }

  @Test
  void showsEachCache() throws IOException {
    String fields =
        "database 1 prefix page: named 1 policy allkeys-lfu size 2097152 memory 1000 keys 7"
            + " evicted 3 counting 1";
    String items =
        Stream.of(fields.split(" ", -1))
            .map(word -> (word.matches("\\d+") ? ":" : "+") + word + "\r\n")
            .collect(Collectors.joining());
    try (FakeReplica replica = replying("*1\r\n*18\r\n" + items)) {
      assertTrue(commands(replica.address(1)).run("cache"));

      assertEquals(
          List.of(
              "database prefix policy size memory keys evicted",
              "1 page: allkeys-lfu 2.0 MiB 1000 B+ 7+ 3"),
          outputLines().stream().map(line -> line.strip().replaceAll(" +", " ")).toList());

      assertTrue(commands(replica.address(1)).run("cache --json"));

      assertTrue(
          output().replace(" ", "").contains("\"size\":2097152,\"memory\":1000,\"keys\":7"),
          this::output);
    }
  }

  @Test
  void saysWhichKeysMayBeEvicted() throws IOException {
    try (FakeReplica replica = replying(":1\r\n")) {
      assertTrue(commands(replica.address(1)).run("cache add 0 size 1gb prefix page:"));

      assertTrue(
          replica
              .requests()
              .contains(List.of("SYNOD", "CACHE", "add", "0", "size", "1gb", "prefix", "page:")));
      assertEquals(
          List.of(
              "ok: the keys of database 0 that begin with page: are a cache, and may be evicted"),
          outputLines().subList(0, 1));
    }
  }

  @Test
  void warnsOfTagsIfThePolicyEvictsThem() throws IOException {
    try (FakeReplica replica = replying(":1\r\n")) {
      assertTrue(commands(replica.address(1)).run("cache add 1 policy volatile-lru"));
      assertEquals(
          List.of(
              "ok: the keys of database 1 are a cache, and may be evicted if they have a time to live"),
          outputLines());

      assertTrue(commands(replica.address(1)).run("cache add 2 policy allkeys-lru"));
      assertTrue(output().contains("with 'policy hybrid'"), this::output);
    }
  }

  @Test
  void asksForAMissingDatabaseOrUnit() throws IOException {
    try (FakeReplica replica = replying(":1\r\n")) {
      assertFalse(commands(replica.address(1)).run("cache add page:"));
      assertTrue(output().contains("the number of a database comes first"), this::output);

      assertFalse(commands(replica.address(1)).run("cache add 1 size 200"));
      assertTrue(output().contains("a size needs its unit"), this::output);
    }
  }

  @Test
  void failsToRemoveWhatIsNoCache() throws IOException {
    try (FakeReplica replica = replying(":0\r\n")) {
      assertFalse(commands(replica.address(1)).run("cache remove 2"));

      assertTrue(output().contains("database 2 are no cache of their own"), this::output);
    }
  }
}
