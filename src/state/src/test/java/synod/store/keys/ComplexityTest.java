package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.Complexity.O_SMALLEST;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Complexity;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.tables.Changes;

/**
 * Runs every command of the store at two sizes, and compares the growth of its work with the {@link
 * Complexity} in its line. It counts twice: what the trees have done, and what a script is charged.
 */
class ComplexityTest {
  private static final int SMALL = 1 << 10;
  private static final int LARGE = 1 << 14;

  private static final double LINEAR = (double) LARGE / SMALL;
  private static final double LOGARITHMIC = Math.log(LARGE) / Math.log(SMALL);

  /** The records of a request may lie in one leaf at one size, and in two at the other. */
  private static final Work SLACK = new Work(8, 16);

  private static final String LIBRARY =
      "#!lua~name=lib\nredis.register_function{function_name='f',flags={'no-writes'},"
          + "callback=function()~return~redis.call('zcard','zset')~end}";

  private static final Store SMALL_STORE = new Store(SMALL);
  private static final Store LARGE_STORE = new Store(LARGE);

  /** A line of {@code requests.txt}. */
  private record Request(String text, boolean isMany) {
    RedisCommand command() {
      return RedisCommands.find(new Arguments(StateMachineFixture.argumentsOf(text))).orElseThrow();
    }
  }

  private record Work(long steps, long charged) {
    Work minus(Work other) {
      return new Work(steps - other.steps, charged - other.charged);
    }

    boolean isAtMost(double factor, Work other) {
      return steps <= factor * other.steps + SLACK.steps
          && charged <= factor * other.charged + SLACK.charged;
    }
  }

  private static List<Request> requests() throws IOException {
    try (InputStream file = ComplexityTest.class.getResourceAsStream("/costs/requests.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> new Request(line.replaceFirst("^many ", ""), line.startsWith("many ")))
          .toList();
    }
  }

  @Test
  void everyCommandHasARequest() throws IOException {
    List<RedisCommand> missing = new ArrayList<>(RedisCommands.all());
    requests().stream()
        .filter(request -> !request.isMany())
        .forEach(request -> missing.remove(request.command()));

    assertEquals(
        List.of(),
        missing.stream().map(command -> command.usage().name()).toList(),
        "add a request to src/state/src/test/resources/costs/requests.txt");
  }

  /** Otherwise hundreds from one pipeline share a slot, and all other clients wait for it. */
  @Test
  void aWriteThatVisitsAllElementsMayTakeLong() {
    List<String> unmarked =
        RedisCommands.all().stream()
            .filter(command -> command.complexity().compareTo(Complexity.O_SMALLEST) >= 0)
            .map(RedisCommand::usage)
            .filter(usage -> usage.keys() != Keys.NONE)
            .filter(usage -> usage.kind().isWrite() && !usage.has(Trait.MAY_TAKE_LONG))
            .map(usage -> usage.name())
            .toList();

    assertEquals(List.of(), unmarked);
  }

  @Test
  void aCommandWithItsCommitCostsWhatItsLineSays() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Request request : requests()) {
      compare(request, SMALL_STORE.alone(request), LARGE_STORE.alone(request), wrong);
    }

    assertEquals("", String.join("\n", wrong));
  }

  @Test
  @Tag("slow")
  void soItDoesAfterManyChangesInItsSlot() throws IOException {
    SMALL_STORE.removeAQuarter();
    LARGE_STORE.removeAQuarter();

    List<String> wrong = new ArrayList<>();
    for (Request request : requests()) {
      compare(request, SMALL_STORE.takenBack(request), LARGE_STORE.takenBack(request), wrong);
    }

    assertEquals("", String.join("\n", wrong));
  }

  private static void compare(Request request, Work small, Work large, List<String> wrong) {
    Complexity stated = request.command().complexity();
    double factor =
        switch (stated) {
          case O_1 -> 1;
          case O_LOG_N, O_SMALLEST, OF_SCRIPT -> LOGARITHMIC;
          case O_M -> request.isMany() ? LINEAR * LOGARITHMIC : LOGARITHMIC;
          case O_N -> LINEAR * LOGARITHMIC;
        };
    boolean isOverstated = stated == Complexity.O_N && large.isAtMost(LINEAR / 2, small);
    if (!large.isAtMost(factor, small) || isOverstated) {
      wrong.add(request.text() + " is not " + stated + ": " + small + ", then " + large);
    }
  }

  /** The keys that {@code requests.txt} describes. */
  private static final class Store {
    private final SlotFixture slot = new SlotFixture(Level.NEWEST);
    private final int size;

    Store(int size) {
      this.size = size;
      callWithAll("mset", i -> name(i) + " 1");
      callWithAll("hset hash", i -> name(i) + " 1");
      callWithAll("hsetex timed ex 1000 fields " + size, i -> name(i) + " 1");
      callWithAll("sadd set", Store::name);
      callWithAll("sadd other", Store::name);
      callWithAll("zadd zset", i -> i + " " + name(i));
      callWithAll("zadd lex", i -> "0 " + name(i));
      callWithAll("geoadd places", i -> (i % 1024 - 1000) / 10.0 + " " + i / 1024 + " " + name(i));
      call("pfadd sketch x");
      callWithAll("rpush list", Store::name);
      call("linsert list after " + name(0) + " inserted");
      IntStream.rangeClosed(1, size).forEach(i -> call("xadd stream " + i + "-1 f v"));
      call("xgroup create stream all 0");
      call("xgroup createconsumer stream all idle");
      call("xreadgroup group all worker count " + size / 2 + " streams stream >");
      call("copy stream claimed");
      call("xreadgroup group all worker count 1 claim 100000 streams claimed >");
      call("sadd two x " + name(size / 2));
      call("mset text abc number 1");
      call("synod lock lock me px 100000");
      call("script load return~1");
      subscribe();
      call("function load " + LIBRARY);
      slot.commit();
    }

    private void subscribe() {
      List<Command.Subscribers.Count> counts = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        for (Topic.Kind kind : Topic.Kind.values()) {
          // PUBLISH skips the patterns that cannot match its channel.
          String topic = kind == Topic.Kind.PATTERN ? "[c" + name(i) + "]*" : name(i);
          counts.add(new Command.Subscribers.Count(new Topic(kind, Bytes.utf8(topic)), 1));
        }
      }
      slot.staged()
          .apply(StateMachineFixture.SESSION, new Command.Subscribers(new ReplicaId(1), 0, counts));
    }

    private static String name(int number) {
      return String.format(Locale.ROOT, "e%05d", number);
    }

    private void callWithAll(String start, IntFunction<String> arguments) {
      call(
          start
              + " "
              + IntStream.range(0, size).mapToObj(arguments).collect(Collectors.joining(" ")));
    }

    private Reply call(String request) {
      return call(StateMachineFixture.argumentsOf(request));
    }

    private Reply call(List<Bytes> arguments) {
      Reply reply = slot.call(arguments);
      boolean fails = reply instanceof Reply.Failure failure && !failure.text().contains("NOTBUSY");
      assertFalse(fails, () -> arguments.subList(0, Math.min(6, arguments.size())) + ": " + reply);
      return reply;
    }

    /** Removes the first elements of each key one by one, and leaves the slot open. */
    void removeAQuarter() {
      slot.discard();
      for (int i = 0; i < size / 4; i++) {
        call("del " + name(i));
        call("hdel hash " + name(i));
        call("srem set " + name(i));
        call("zpopmin zset");
        call("zpopmin lex");
        call("lpop list");
        call("xack stream all " + (i + 1) + "-1");
        call("xdel stream " + (i + 1) + "-1");
      }
      // A fuller run costs more. A large item ends a run, so both sizes get equal ends.
      call("lpush list " + "x".repeat(300) + " a b c d");
      call("rpush list " + "x".repeat(300) + " a b c d");
    }

    Work alone(Request request) {
      slot.discard();
      List<Bytes> arguments = arguments(request);
      slot.discard();
      Work before = work();
      call(arguments);
      slot.staged().finish(new Changes());
      return work().minus(before);
    }

    /** Runs a request in the open slot, and takes it back. */
    Work takenBack(Request request) {
      List<Bytes> arguments = arguments(request);
      // The first scan of a slot sorts the keys that the slot has changed, once.
      call("randomkey");
      Work before = work();
      List<Work> after = new ArrayList<>();
      assertThrows(
          CancellationException.class,
          () ->
              slot.keys()
                  .atomically(() -> {
                    call(arguments);
                    after.add(work());
                    throw new CancellationException();
                  }));
      return after.get(0).minus(before);
    }

    private Work work() {
      return new Work(slot.tables.steps(), slot.keys().work());
    }

    private List<Bytes> arguments(Request request) {
      String text =
          request.text().replace("MID", Integer.toString(size / 2)).replace("NAME", name(size / 2));
      List<Bytes> arguments = new ArrayList<>();
      for (String argument : text.split(" ", -1)) {
        arguments.add(
            switch (argument) {
              case "CURSOR" -> cursor(text.substring(0, text.indexOf(argument)));
              case "DUMP" -> ((Reply.Bulk) call("dump set")).bytes();
              case "LIBRARY" -> Bytes.utf8(LIBRARY.replace('~', ' '));
              case "LIBRARIES" -> ((Reply.Bulk) call("function dump")).bytes();
              case "~" -> Bytes.utf8(argument);
              default -> Bytes.utf8(argument.replace('~', ' '));
            });
      }
      return arguments;
    }

    private Bytes cursor(String scan) {
      Reply.Array reply = (Reply.Array) call(scan + "0 count " + size / 2);
      Bytes cursor = ((Reply.Bulk) reply.items().get(0)).bytes();
      assertTrue(cursor.size() > 1, "the scan has ended");
      return cursor;
    }
  }
}
