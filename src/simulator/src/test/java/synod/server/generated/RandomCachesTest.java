package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;

/**
 * Clients with caches send random pipelines, while others write at all replicas. No client reads a
 * value that differs from its cached one, or keeps an outdated value after a round. No client sees
 * a counter fall.
 */
@Tag("slow")
final class RandomCachesTest extends GeneratorFixture {
  private static final List<String> KEYS = List.of("k:0", "k:1", "k:2", "k:3", "k:4", "k:5");
  private static final List<String> MODES =
      List.of(
          "",
          "NOLOOP",
          "BCAST PREFIX k:",
          "BCAST NOLOOP",
          "OPTIN",
          "OPTOUT NOLOOP",
          "OPTIN NOLOOP");
  private static final List<String> OTHER_REQUESTS =
      List.of(
          "SUBSCRIBE c",
          "UNSUBSCRIBE c",
          "WAIT 0 0",
          "PUBLISH c 1",
          "PING",
          "SET other " + ".".repeat(5_000),
          "BLPOP nothing 0.001");
  private static final int MAX_PAUSE_MICROS = 3_000;
  private static final int ROUNDS_PER_CHECK_OF_ALL = 10;

  private int rounds;
  private int values;
  private boolean hasLargeValues;

  private record Change(String request, List<String> keys) {}

  private record Step(String request, Consumer<Reply> onReply) {
    Step(String request) {
      this(request, reply -> {});
    }
  }

  @Test
  void randomPipelinesLeaveNoOutdatedValueInACache() {
    List<Cache> caches =
        IntStream.range(0, 2 * MODES.size())
            .mapToObj(i -> new Cache(client(machine(1 + i % 3)), MODES.get(i % MODES.size())))
            .toList();
    List<FrameClient> writers = clientOfEachReplica();
    repeat(600, () -> round(caches, writers));
  }

  private void round(List<Cache> caches, List<FrameClient> writers) {
    List<Cache> active = sample(caches, between(1, 3));
    hasLargeValues = chance(15);
    List<Runnable> readings = new ArrayList<>();
    active.forEach(cache -> readings.add(cache.startPipeline()));
    writers.forEach(writer -> readings.add(startWrites(writer)));
    readings.forEach(Runnable::run);

    List<Reply> truth = Reply.itemsOf(writers.get(0).ask("MGET " + String.join(" ", KEYS)));
    (++rounds % ROUNDS_PER_CHECK_OF_ALL == 0 ? caches : active).forEach(it -> it.verify(truth));
  }

  /** The result reads the replies. */
  private Runnable startWrites(FrameClient writer) {
    List<List<String>> writes =
        Stream.generate(() -> List.of(anyChange().request())).limit(between(0, 3)).toList();
    sendWithPauses(writer, writes);
    return () -> writes.forEach(write -> writer.readSuccess());
  }

  private void sendWithPauses(FrameClient client, List<List<String>> parts) {
    long delay = 0;
    for (List<String> part : parts) {
      delay += random.nextInt(MAX_PAUSE_MICROS);
      world.timeline().in(delay, () -> part.forEach(client::send));
    }
  }

  private Change anyChange() {
    if (chance(1)) {
      String script =
          "local n = redis.call('get', 'n') or 0 redis.call(%s) redis.call('set', 'n', n)";
      String clearing = pick(List.of("'flushdb'", "'swapdb', 0, 1"));
      return new Change("EVAL \"" + script.replace("%s", clearing) + "\" 0", KEYS);
    }
    List<String> both = sample(KEYS, 2);
    List<String> one = both.subList(0, 1);
    String key = both.get(0);
    String value = ++values + ".".repeat(hasLargeValues ? pick(List.of(0, 3_000, 300_000)) : 0);
    return switch (random.nextInt(8)) {
      case 0, 1 -> new Change("SET " + key + " " + value, one);
      case 2, 3 -> new Change("APPEND " + key + " x", one);
      case 4 -> new Change("DEL " + key, one);
      case 5 -> new Change(String.join(" ", "MSET", key, value, both.get(1), value), both);
      case 6 -> new Change("COPY " + both.get(1) + " " + key + " REPLACE", one);
      default ->
          new Change(
              "EVAL \"return redis.call('set', KEYS[1], ARGV[1])\" 1 " + key + " " + value, one);
    };
  }

  /** A client that keeps what it reads, also the absence of a key, until it is told otherwise. */
  private final class Cache {
    private final FrameClient client;
    private final String mode;
    private final Map<String, Reply> cached = new HashMap<>();
    private long counter;

    Cache(FrameClient client, String mode) {
      this.client = client;
      this.mode = mode;
      client.ask("HELLO 3");
      client.ask("CLIENT TRACKING ON " + mode);
    }

    /** The result reads the replies. */
    Runnable startPipeline() {
      List<Step> steps =
          Stream.generate(this::anySteps).limit(between(2, 12)).flatMap(List::stream).toList();
      List<String> requests = steps.stream().map(Step::request).toList();
      int cut = between(0, requests.size());
      sendWithPauses(
          client, List.of(requests.subList(0, cut), requests.subList(cut, requests.size())));
      return () -> steps.forEach(step -> step.onReply().accept(replyTo(step.request())));
    }

    /** A read of the store brings all messages about the writes before it. */
    void verify(List<Reply> truth) {
      client.send("EXISTS barrier");
      replyTo("EXISTS barrier");
      compare(KEYS, truth, false);
    }

    private List<Step> anySteps() {
      int draw = random.nextInt(100);
      if (draw < 50) {
        return anyRead();
      } else if (draw < 70) {
        Change change = anyChange();
        List<String> untold = mode.contains("NOLOOP") ? change.keys() : List.of();
        return List.of(new Step(change.request(), reply -> untold.forEach(cached::remove)));
      } else if (draw < 85) {
        int growth = between(0, 1);
        return List.of(new Step(growth == 0 ? "GET n" : "INCR n", reply -> count(reply, growth)));
      }
      return List.of(new Step(pick(OTHER_REQUESTS)));
    }

    private List<Step> anyRead() {
      boolean chooses = mode.startsWith("OPT");
      boolean keeps = !chooses || chance(80);
      List<Step> steps = new ArrayList<>();
      if (chooses && keeps == mode.startsWith("OPTIN")) {
        steps.add(new Step(keeps ? "CLIENT CACHING YES" : "CLIENT CACHING NO"));
      }
      steps.addAll(anyRead(sample(KEYS, 2), keeps));
      return steps;
    }

    private List<Step> anyRead(List<String> keys, boolean keeps) {
      String first = keys.get(0);
      Consumer<Reply> ofFirst = reply -> compare(List.of(first), List.of(reply), keeps);
      Consumer<Reply> ofBoth = reply -> compare(keys, Reply.itemsOf(reply), keeps);
      return switch (random.nextInt(5)) {
        case 0, 1 -> List.of(new Step("GET " + first, ofFirst));
        case 2 -> List.of(new Step("MGET " + String.join(" ", keys), ofBoth));
        case 3 ->
            List.of(new Step("EVAL_RO \"return redis.call('get', KEYS[1])\" 1 " + first, ofFirst));
        default ->
            List.of(
                new Step("MULTI"),
                new Step("GET " + first),
                new Step("GET " + keys.get(1)),
                new Step("EXEC", ofBoth));
      };
    }

    /** Obeys the messages before the reply. A message confirms a change of the subscriptions. */
    private Reply replyTo(String request) {
      String command = request.split(" ", 2)[0].toLowerCase(Locale.ROOT);
      Reply frame = client.readSuccess();
      while (frame instanceof Reply.Message && !Replies.text(frame, 0).equals(command)) {
        if (Replies.text(frame, 0).equals("invalidate")) {
          invalidate(Reply.itemsOf(Reply.itemsOf(frame).get(1)));
        }
        frame = client.readSuccess();
      }
      return frame;
    }

    private void invalidate(List<Reply> keys) {
      if (keys.isEmpty()) {
        cached.clear();
      }
      keys.forEach(key -> cached.remove(Replies.text(key)));
    }

    private void compare(List<String> keys, List<Reply> found, boolean keeps) {
      assertEquals(keys.size(), found.size());
      for (int i = 0; i < keys.size(); i++) {
        String key = keys.get(i);
        Reply value = found.get(i);
        Reply old = cached.getOrDefault(key, value);
        assertTrue(
            old.equals(value),
            () ->
                "[%s] has cached %s = %s, and the store has %s"
                    .formatted(mode, key, Replies.show(old), Replies.show(value)));
        if (keeps) {
          cached.put(key, value);
        }
      }
    }

    private void count(Reply reply, int growth) {
      long seen = Long.parseLong("0" + Replies.text(reply));
      assertFalse(seen < counter + growth, "[" + mode + "] sees " + seen + " after " + counter);
      counter = seen;
    }
  }
}
