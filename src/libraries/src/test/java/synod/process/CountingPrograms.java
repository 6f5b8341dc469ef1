package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisPubSub;

/**
 * The same program with five libraries, each of which knows only one address. It increments a
 * counter, passes the number through a queue, and publishes it to its own subscriber. It reports
 * {@code counted N}, {@code took N}, {@code heard N} and {@code error TEXT}, and goes on after an
 * error.
 *
 * <p>All settings are the defaults, except the timeouts of Jedis and Sidekiq: an election on a busy
 * machine can exceed them.
 */
final class CountingPrograms implements AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;
  private static final int PAUSE_MS = 200;

  private final Map<String, Supplier<List<String>>> reports = new LinkedHashMap<>();
  private final List<Runnable> closers = new ArrayList<>();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);

  /** {@code route} is a part of the names of the programs, and so of their keys. */
  void start(String route, URI url, Path directory) throws IOException {
    Map<String, Path> scripts =
        Map.of(
            "node",
            Programs.withNodePackages("node").resolve("count.mjs"),
            "ruby",
            Programs.SOURCES.resolve("queues/count.rb"),
            Programs.PYTHON,
            Programs.SOURCES.resolve("python/count.py"));
    scripts.forEach((interpreter, script) -> {
      String name = script.getFileName() + "@" + route;
      Program program = Programs.launch(directory, interpreter, "" + script, "" + url, name);
      closers.add(program::close);
      reports.put(name, program::lines);
    });
    startLettuce("Lettuce@" + route, url);
    startJedis("Jedis@" + route, url);
  }

  private void startLettuce(String name, URI url) {
    List<String> report = newReport(name);
    RedisClient client = RedisClient.create(url.toString());
    closers.add(client::shutdown);
    var store = retry(client::connect).sync();
    var subscriber = retry(client::connectPubSub);
    subscriber.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, String message) {
            report.add("heard " + message);
          }
        });
    subscriber.sync().subscribe(name);
    repeat(
        report,
        () -> {
          String number = "" + store.incr(name);
          report.add("counted " + number);
          store.lpush(name + ":jobs", number);
          report.add("took " + store.rpop(name + ":jobs"));
          store.publish(name, number);
        });
  }

  /** Lettuce does not retry its first connection, which a busy machine can break. */
  static <T> T retry(Supplier<T> connect) {
    List<T> made = new ArrayList<>();
    Set<String> errors = new TreeSet<>();
    Await.until(
        "Lettuce connects",
        () -> {
          try {
            return made.add(connect.get());
          } catch (RedisException notYet) {
            errors.add(notYet.toString());
            return false;
          }
        },
        errors::toString);
    return made.get(0);
  }

  private void startJedis(String name, URI url) {
    List<String> report = newReport(name);
    var store =
        redis.clients.jedis.RedisClient.builder()
            .hostAndPort(url.getHost(), url.getPort())
            .clientConfig(DefaultJedisClientConfig.builder(url).timeoutMillis(TIMEOUT_MS).build())
            .build();
    closers.add(store::close);
    AtomicBoolean hasSubscribed = new AtomicBoolean();
    class Subscriber extends JedisPubSub {
      @Override
      public void onSubscribe(String channel, int count) {
        hasSubscribed.set(true);
      }

      @Override
      public void onMessage(String channel, String message) {
        report.add("heard " + message);
      }
    }
    repeat(report, () -> store.subscribe(new Subscriber(), name));
    Await.until(name + " subscribes", hasSubscribed::get, report::toString);
    repeat(
        report,
        () -> {
          String number = "" + store.incr(name);
          report.add("counted " + number);
          store.lpush(name + ":jobs", number);
          report.add("took " + store.rpop(name + ":jobs"));
          store.publish(name, number);
        });
  }

  private List<String> newReport(String name) {
    List<String> report = new CopyOnWriteArrayList<>();
    reports.put(name, () -> report);
    return report;
  }

  private void repeat(List<String> report, Runnable step) {
    Runnable reporting =
        () -> {
          try {
            step.run();
          } catch (RuntimeException e) {
            report.add("error " + e);
          }
        };
    var task = threads.scheduleWithFixedDelay(reporting, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    closers.add(0, () -> task.cancel(true));
  }

  /** Waits until each program has heard two more messages. One may have been in flight. */
  void awaitProgress(String when) {
    Map<String, Integer> before = new LinkedHashMap<>();
    reports.keySet().forEach(name -> before.put(name, values(name, "heard").size()));
    before.forEach((name, heard) ->
        Await.until(
            name + " goes on when " + when,
            () -> values(name, "heard").size() >= heard + 2,
            () -> reports.get(name).get().toString()));
  }

  /** No program has had an error, and no number is missing or repeated anywhere. */
  void assertUndisturbed() {
    for (String name : reports.keySet()) {
      assertEquals(List.of(), values(name, "error"), name);
      for (String what : List.of("counted", "took", "heard")) {
        List<String> numbers = values(name, what);
        List<String> all = IntStream.rangeClosed(1, numbers.size()).mapToObj(n -> "" + n).toList();
        assertEquals(all, numbers, name + " " + what);
      }
    }
  }

  /** A counter would repeat a number if an acknowledged increment were lost. */
  void assertNoWriteIsLost() {
    for (String name : reports.keySet()) {
      List<Long> numbers = values(name, "counted").stream().map(Long::valueOf).toList();
      assertEquals(numbers.stream().distinct().sorted().toList(), numbers, name);
    }
  }

  private List<String> values(String name, String what) {
    return reports.get(name).get().stream()
        .filter(line -> line.startsWith(what + " "))
        .map(line -> line.substring(what.length() + 1))
        .toList();
  }

  @Override
  public void close() {
    threads.shutdown();
    closers.forEach(Runnable::run);
  }
}
