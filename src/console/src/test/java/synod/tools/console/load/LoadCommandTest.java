package synod.tools.console.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.load.LoadPlan;

@Tag("full")
final class LoadCommandTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @TempDir Path run = Path.of("");

  private Commands commands(Address... replicas) {
    Screen screen =
        new Screen(new PrintStream(output, true, StandardCharsets.UTF_8), 0, Screen.Style.PLAIN);
    return ConsoleFixture.commands(screen, run.resolve("new"), replicas);
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private static String answer(List<String> arguments) {
    return switch (arguments.get(0)) {
      case "GET" -> "$-1\r\n";
      case "DEL" -> ":1\r\n";
      case "SYNOD" -> arguments.get(1).equals("LEADER") ? ":2\r\n" : "+OK\r\n";
      default -> "+OK\r\n";
    };
  }

  private List<String> pictures() throws IOException {
    try (Stream<Path> files = Files.list(run.resolve("new"))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static long keys(FakeReplica replica, String verb) {
    return replica.requests().stream()
        .filter(arguments -> arguments.get(0).equals(verb))
        .flatMap(arguments -> arguments.stream().skip(1))
        .filter(argument -> argument.startsWith(LoadPlan.KEY_PREFIX))
        .count();
  }

  @Test
  void printsAndDrawsALoadAndRemovesItsKeys() throws IOException {
    try (FakeReplica one = new FakeReplica(LoadCommandTest::answer);
        FakeReplica two = new FakeReplica(LoadCommandTest::answer)) {
      Commands commands = commands(one.address(1), two.address(2), FakeReplica.closed(3));

      assertTrue(commands.run("load put 4 1"), this::output);

      assertTrue(
          output().startsWith("put by 4 clients for 1 s, values of 100 bytes on 10000 keys"));
      assertTrue(output().contains("p99.9 ms"), this::output);
      assertTrue(output().contains("longest time without an answer: "), this::output);
      assertTrue(output().contains("at 0.0 s: replica 3 is down"), this::output);
      assertEquals(1, pictures().size());
      assertTrue(pictures().get(0).matches("load-put-\\d{8}-\\d{6}\\.svg"), pictures()::toString);
      assertTrue(output().contains("picture: " + run.resolve("new").resolve(pictures().get(0))));
      assertEquals(10_000, keys(one, "DEL") + keys(two, "DEL"));
      assertTrue(one.requests().size() > 10 && two.requests().size() > 10);
    }
  }

  @Test
  void aLoadOfGetsFirstPutsItsKeys() throws IOException {
    try (FakeReplica replica = new FakeReplica(LoadCommandTest::answer)) {
      assertTrue(commands(replica.address(1)).run("load get 2 1 5KiB"), this::output);

      assertTrue(
          output().startsWith("puts the 10000 keys synod:load:* that are read"), this::output);
      assertEquals(10_000, keys(replica, "MSET"));
      assertTrue(keys(replica, "GET") > 10);
      assertEquals(0, keys(replica, "SET"));
    }
  }

  @Test
  void loadsOnlyTheSelectedReplica() throws IOException {
    try (FakeReplica one = new FakeReplica(LoadCommandTest::answer);
        FakeReplica two = new FakeReplica(LoadCommandTest::answer)) {
      Commands commands = commands(one.address(1), two.address(2));

      assertTrue(commands.run("use 2"));
      assertTrue(commands.run("load put 4 1"), this::output);

      assertEquals(0, keys(one, "SET"));
      assertTrue(keys(two, "SET") > 10);
    }
  }

  @Test
  void failsWithAReasonIfNoRequestSucceeds() throws IOException {
    try (FakeReplica replica =
        new FakeReplica(
            arguments -> arguments.get(0).equals("SET") ? "-BUSY no leader\r\n" : "+OK\r\n")) {
      assertFalse(commands(replica.address(1)).run("load put 2 1"));

      assertTrue(output().contains("refused, the first with: BUSY no leader"), this::output);
      assertTrue(output().contains("error: no request succeeded"), this::output);
    }
  }

  @Test
  void failsIfNoReplicaCanBeReached() throws IOException {
    assertFalse(commands(FakeReplica.closed(1)).run("load put"));

    assertTrue(output().contains("cannot be reached"), this::output);
  }

  @Test
  void removesTheKeysAfterTheStoreWasBusy() throws IOException {
    AtomicInteger deletions = new AtomicInteger();
    Function<List<String>, String> busyTwice =
        arguments ->
            arguments.get(0).equals("DEL") && deletions.getAndIncrement() < 2
                ? "-BUSY 1 bytes wait\r\n"
                : answer(arguments);
    try (FakeReplica replica = new FakeReplica(busyTwice)) {
      assertTrue(commands(replica.address(1)).run("load put 2 1 1MiB"), this::output);

      assertEquals(10_000 / 200 + 2, deletions.get());
    }
  }

  @Test
  void theUserCanEndALoadEarly() throws IOException {
    CountDownLatch some = new CountDownLatch(10);
    Function<List<String>, String> counting =
        arguments -> {
          some.countDown();
          return answer(arguments);
        };
    try (FakeReplica replica = new FakeReplica(counting)) {
      Commands commands = commands(replica.address(1));
      commands.waitWith(done -> some.await());

      assertTrue(commands.run("load put 2 3600"), this::output);

      assertEquals(1, pictures().size());
      assertEquals(10_000, keys(replica, "DEL"));
    }
  }

  // ---------------------------------------------------------------- arguments

  private static LoadPlan plan(String... arguments) throws ConsoleCommand.Failed {
    return LoadCommand.parsePlan(List.of(arguments));
  }

  private static String complaint(String... arguments) {
    return assertThrows(ConsoleCommand.Failed.class, () -> plan(arguments)).getMessage();
  }

  @Test
  void missingArgumentsHaveDefaults() throws ConsoleCommand.Failed {
    assertEquals(new LoadPlan(LoadPlan.Kind.PUT, 16, 10, 100), plan("put"));
    assertEquals(new LoadPlan(LoadPlan.Kind.GET, 64, 10, 100), plan("GET", "64"));
    assertEquals(new LoadPlan(LoadPlan.Kind.MIX, 1024, 3600, 100), plan("mix", "1024", "3600"));
  }

  @Test
  void parsesSizesInBytesKibAndMib() throws ConsoleCommand.Failed {
    assertEquals(1, plan("put", "1", "1", "1").valueBytes());
    assertEquals(1_048_576, plan("put", "1", "1", "1048576B").valueBytes());
    assertEquals(4096, plan("put", "1", "1", "4KiB").valueBytes());
    assertEquals(4096, plan("put", "1", "1", "4kib").valueBytes());
    assertEquals(1_048_576, plan("put", "1", "1", "1MiB").valueBytes());
  }

  @Test
  void anInvalidArgumentPrintsTheAllowedValues() {
    assertEquals(
        "a load is put, get or mix, not 'push'; such as: load put 64 10 1KiB", complaint("push"));
    for (String number : List.of("0", "-1", "1025", "many", "", "1.5", "99999999999")) {
      assertEquals(
          "clients: a whole number from 1 to 1024 is allowed, not '" + number + "'",
          complaint("put", number));
    }
    for (String number : List.of("0", "-1", "3601", "10s")) {
      assertEquals(
          "seconds: a whole number from 1 to 3600 is allowed, not '" + number + "'",
          complaint("put", "16", number));
    }
    for (String size :
        List.of("0", "-1", "9GB", "2MiB", "1048577", "KiB", "4 KiB", "999999999MiB")) {
      assertEquals(
          "size: from 1 to 1048576 bytes are allowed, such as 100, 4KiB or 1MiB, not '"
              + size
              + "'",
          complaint("put", "16", "10", size));
    }
  }
}
