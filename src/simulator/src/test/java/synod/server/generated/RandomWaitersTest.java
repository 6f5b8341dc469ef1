package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;

/**
 * Clients at all replicas wait for lists, sorted sets and streams, time out and leave, while others
 * add jobs. No client waits beside a job, and each job is delivered once or is still in its key.
 */
@Tag("slow")
final class RandomWaitersTest extends GeneratorFixture {
  private static final List<String> LISTS = List.of("l0", "l1", "l2", "l3");
  private static final List<String> SORTED_SETS = List.of("z0", "z1");
  private static final List<String> STREAMS = List.of("s0", "s1");
  private static final List<String> KEYS =
      Stream.of(LISTS, SORTED_SETS, STREAMS).flatMap(List::stream).toList();
  private static final List<Integer> TIMEOUTS_MS = List.of(0, 0, 2, 50, 1_500);
  private static final int ACTIONS_PER_ROUND = 8;
  private static final int MANY_WAITERS = 12;
  private static final int MAX_REPORTED = 10;

  /** Shorter than the longest timeout, whose end would hide a missed job. */
  private static final long SETTLES_WITHIN_MICROS = 1_000_000;

  private final List<Waiter> waiting = new ArrayList<>();
  private final Deque<FrameClient> idle = new ArrayDeque<>();
  private final List<String> added = new ArrayList<>();
  private final List<String> delivered = new ArrayList<>();
  private List<FrameClient> producers;
  private FrameClient operator;

  private record Waiter(FrameClient client, List<String> keys, String request) {}

  @BeforeEach
  void createGroups() {
    producers = clientOfEachReplica();
    operator = client(machine(1));
    STREAMS.forEach(stream -> operator.ask("XGROUP CREATE " + stream + " g $ MKSTREAM"));
  }

  @Test
  void randomWaitersMissNoJobAndGetNoneTwice() {
    repeat(300, this::round);
    while (!waiting.isEmpty()) {
      leave();
    }

    assertSoonEmpty("jobs that do not exist once", this::miscountedJobs);
  }

  private void round() {
    for (int i = 0; i < ACTIONS_PER_ROUND; i++) {
      int draw = random.nextInt(waiting.size() < MANY_WAITERS ? 10 : 7);
      if (draw == 0) {
        leave();
      } else if (draw <= 4) {
        addAJob();
      } else {
        block();
      }
    }
    assertSoonEmpty("requests that wait beside a job", this::starvedRequests);
  }

  // ---------------------------------------------------------------- actions

  private void block() {
    FrameClient client = idle.isEmpty() ? client(pick(world.replicas())) : idle.pop();
    List<String> ofType = pick(List.of(LISTS, LISTS, SORTED_SETS, STREAMS));
    List<String> keys = Stream.generate(() -> pick(ofType)).limit(between(1, 3)).toList();
    String request = anyWaitFor(keys, pick(TIMEOUTS_MS));
    client.send(request);
    waiting.add(new Waiter(client, keys, request));
  }

  private String anyWaitFor(List<String> keys, int ms) {
    if (STREAMS.containsAll(keys)) {
      List<String> streams = keys.stream().distinct().sorted().toList();
      return "XREADGROUP GROUP g c%s COUNT %s BLOCK %s STREAMS %s%s"
          .formatted(
              random.nextInt(5),
              pick(List.of(1, 10)),
              ms,
              String.join(" ", streams),
              " >".repeat(streams.size()));
    }
    String names = String.join(" ", keys);
    double seconds = ms / 1_000.0;
    if (SORTED_SETS.containsAll(keys)) {
      return "BZPOPMIN " + names + " " + seconds;
    }
    return chance(50)
        ? "BLPOP " + names + " " + seconds
        : "BLMPOP " + seconds + " " + keys.size() + " " + names + " RIGHT COUNT 2";
  }

  private void addAJob() {
    String job = "job" + added.size();
    added.add(job);
    List<String> requests = anyWayToAdd(job);
    FrameClient producer = pick(producers);
    requests.forEach(producer::send);
    requests.forEach(request -> producer.readSuccess());
  }

  private List<String> anyWayToAdd(String job) {
    List<String> two = sample(LISTS, 2);
    String list = two.get(0);
    String other = two.get(1);
    return switch (random.nextInt(6)) {
      case 0 -> List.of("RPUSH " + list + " " + job);
      case 1 -> List.of("ZADD " + pick(SORTED_SETS) + " 1 " + job);
      case 2 -> List.of("XADD " + pick(STREAMS) + " * f " + job);
      case 3 ->
          List.of(
              "MULTI",
              "RPUSH " + other + " " + job,
              "LMOVE " + other + " " + list + " RIGHT LEFT",
              "EXEC");
      case 4 ->
          List.of("RPUSH new " + job, "RENAMENX new " + list, "LMOVE new " + list + " LEFT LEFT");
      default -> List.of("EVAL \"redis.call('rpush', KEYS[1], ARGV[1])\" 1 " + list + " " + job);
    };
  }

  /** The client still reads a reply that was on its way. */
  private void leave() {
    if (!waiting.isEmpty()) {
      FrameClient client = waiting.remove(random.nextInt(waiting.size())).client();
      client.closeItsSide();
      if (client.awaitFrame()) {
        delivered.addAll(jobsIn(client.readSuccess()));
      }
      client.close();
    }
  }

  // ---------------------------------------------------------------- checks

  private void assertSoonEmpty(String what, Supplier<List<String>> faults) {
    long end = world.timeline().now() + SETTLES_WITHIN_MICROS;
    List<String> found = faults.get();
    while (!found.isEmpty() && world.timeline().now() < end) {
      pass(5);
      found = faults.get();
    }
    assertEquals(List.of(), found, what);
  }

  private List<String> starvedRequests() {
    List<String> filled = KEYS.stream().filter(key -> !jobsLeftIn(key).isEmpty()).toList();
    for (Waiter served : waiting.stream().filter(it -> it.client().hasFrame()).toList()) {
      waiting.remove(served);
      delivered.addAll(jobsIn(served.client().readSuccess()));
      idle.push(served.client());
    }
    return waiting.stream()
        .filter(waiter -> !Collections.disjoint(filled, waiter.keys()))
        .map(Waiter::request)
        .toList();
  }

  private List<String> miscountedJobs() {
    Map<String, Integer> counts = new TreeMap<>();
    added.forEach(job -> counts.put(job, 0));
    Stream.concat(delivered.stream(), KEYS.stream().flatMap(key -> jobsLeftIn(key).stream()))
        .forEach(job -> counts.merge(job, 1, Integer::sum));
    counts.values().removeIf(count -> count == 1);
    return counts.entrySet().stream().limit(MAX_REPORTED).map(Object::toString).toList();
  }

  private List<String> jobsLeftIn(String key) {
    if (STREAMS.contains(key)) {
      Reply group = Reply.itemsOf(operator.ask("XINFO GROUPS " + key)).get(0);
      int field = Reply.itemsOf(group).indexOf(Reply.text("last-delivered-id"));
      return jobsIn(operator.ask("XRANGE " + key + " (" + Replies.text(group, field + 1) + " +"));
    }
    return jobsIn(operator.ask((LISTS.contains(key) ? "LRANGE " : "ZRANGE ") + key + " 0 -1"));
  }

  private static List<String> jobsIn(Reply reply) {
    return Replies.text(reply).startsWith("job")
        ? List.of(Replies.text(reply))
        : Reply.itemsOf(reply).stream().flatMap(item -> jobsIn(item).stream()).toList();
  }
}
