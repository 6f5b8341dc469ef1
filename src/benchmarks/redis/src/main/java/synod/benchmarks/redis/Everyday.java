package synod.benchmarks.redis;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.Metered.Cost;
import synod.benchmarks.redis.RawClient.Requests;

/**
 * What libraries and dashboards send all day: the processor time and the slots at the leader of
 * three replicas, beside one Valkey that syncs each write.
 */
final class Everyday implements Benchmark {
  private static final List<String> PARTS =
      List.of("alone", "crowd", "pipelines", "caches", "subscribe", "pops", "groups", "channels");

  private static final int PAIRS = 32;
  private static final int QUEUES = 270;
  private static final int CONSUMERS = 1000;
  private static final int CHANNELS = 100_000;
  private static final int CHANNELS_AT_ONCE = 500;
  private static final int POLL_SECONDS = 2;

  private final List<Metered> stores = new ArrayList<>();
  private Duration turn = Duration.ZERO;

  /** Prepares the clients of a store. */
  private interface Load {
    Metered.Work at(Metered store) throws IOException;
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<String> parts = options.names(PARTS.toArray(String[]::new));
    if (!PARTS.containsAll(parts)) {
      throw new Options.Invalid("the parts of everyday are " + String.join(", ", PARTS));
    }
    start(workspace);
    turn = options.turn(2);
    EverydayCalls calls = new EverydayCalls(stores, turn.dividedBy(10));
    calls.warmUp(options.warmUp(30));
    for (String part : parts) {
      switch (part) {
        case "alone" -> calls.beside(0);
        case "crowd" -> calls.beside(EverydayCalls.CROWD);
        case "pipelines" -> calls.inPipelines();
        case "caches" -> caches();
        case "subscribe" -> subscriptions();
        case "pops" -> pops();
        case "groups" -> groups();
        default -> channels();
      }
      for (Metered store : stores) {
        store.disconnectAll();
      }
    }
  }

  private void start(Workspace workspace) throws Exception {
    Servers valkey = RedisServers.durableValkey(workspace);
    valkey.start();
    stores.add(new Metered("Valkey", valkey));
    for (Checkout checkout : workspace.checkouts()) {
      var layout = new SynodStore.Layout(Placement.LOOPBACK, false, 3, "-Xmx1g");
      SynodStore synod = new SynodStore(workspace, checkout, layout);
      synod.start();
      stores.add(new Metered(synod.title(), synod));
    }
  }

  // ---------------------------------------------------------------- pipelines

  private void caches() throws Exception {
    MarkdownTable table = table(PAIRS + " times GET and INCR", stores);
    Requests apart = pairs(i -> Stream.of("GET text:" + i, "INCR counter:" + i));
    for (String mode : List.of("OFF", "ON", "ON BCAST", "ON OPTIN")) {
      row(table, "`CLIENT TRACKING " + mode + "`", pipeline("CLIENT TRACKING " + mode, apart));
    }
    Requests same = pairs(i -> Stream.of("GET counter", "INCR counter"));
    for (String mode : List.of("OFF", "ON")) {
      row(table, "`" + mode + "`, all of one key", pipeline("CLIENT TRACKING " + mode, same));
    }
  }

  private void subscriptions() throws Exception {
    MarkdownTable table = table(PAIRS + " times INCR and SUBSCRIBE", stores);
    List<String> subscribing = new ArrayList<>();
    List<String> ending = new ArrayList<>();
    List<String> mixed = new ArrayList<>();
    for (int i = 0; i < PAIRS; i++) {
      subscribing.addAll(List.of("INCR counter", "SUBSCRIBE user:" + i));
      ending.add("UNSUBSCRIBE user:" + i);
      mixed.addAll(List.of("INCR counter", "UNSUBSCRIBE user:" + i));
    }
    row(table, "then all `UNSUBSCRIBE`", pipeline("PING", joined(subscribing, ending)));
    row(table, "then `INCR` and `UNSUBSCRIBE`", pipeline("PING", joined(subscribing, mixed)));
  }

  private static Requests joined(List<String> first, List<String> second) {
    return new Requests(Stream.concat(first.stream(), second.stream()).toList());
  }

  private static Requests pairs(IntFunction<Stream<String>> pair) {
    return new Requests(IntStream.range(0, PAIRS).boxed().flatMap(pair::apply).toList());
  }

  private static Load pipeline(String first, Requests requests) {
    return store -> {
      RawClient client = store.connect();
      client.call(Requests.of(first));
      return () -> {
        client.call(requests);
        return 1;
      };
    };
  }

  // ---------------------------------------------------------------- idle workers

  private void pops() throws Exception {
    String queues =
        IntStream.range(0, QUEUES).mapToObj(i -> "queue:" + i).collect(Collectors.joining(" "));
    Requests pop = Requests.of("BRPOP " + queues + " " + POLL_SECONDS);
    row(
        table("a poll", stores),
        EverydayCalls.CROWD + " workers in `BRPOP` of " + QUEUES + " empty queues",
        store -> polls(store, EverydayCalls.CROWD, worker -> pop));
  }

  private void groups() throws Exception {
    String read = " BLOCK " + POLL_SECONDS * 1000 + " STREAMS stream >";
    row(
        table("a poll", stores),
        CONSUMERS + " idle consumers in `XREADGROUP`",
        store -> polls(store, CONSUMERS, i -> Requests.of("XREADGROUP GROUP group c" + i + read)));
  }

  /** The workers begin evenly over one timeout. Each polls again as soon as it has its reply. */
  private static Metered.Work polls(Metered store, int count, IntFunction<Requests> poll)
      throws IOException {
    List<RawClient> workers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      workers.add(store.connect());
    }
    List<Requests> polls = IntStream.range(0, count).mapToObj(poll).toList();
    long began = System.nanoTime();
    for (int i = 0; i < count; i++) {
      LockSupport.parkNanos(began + POLL_SECONDS * 1_000_000_000L * i / count - System.nanoTime());
      workers.get(i).send(polls.get(i));
    }
    return () -> {
      for (int i = 0; i < count; i++) {
        workers.get(i).receive(polls.get(i));
        workers.get(i).send(polls.get(i));
      }
      return count;
    };
  }

  // ---------------------------------------------------------------- channels

  private void channels() throws Exception {
    MarkdownTable table =
        MarkdownTable.print("a channel for each user", List.of("subscribed", "µs each"));
    for (Metered store : stores) {
      RawClient client = store.connect();
      Cost cost = store.measure(Duration.ZERO, () -> subscribeUntilRefused(client));
      table.row(store.title(), List.of(cost.units(), cost.micros()));
    }
  }

  private static int subscribeUntilRefused(RawClient client) throws IOException {
    for (int done = 0; done < CHANNELS; done += CHANNELS_AT_ONCE) {
      IntStream users = IntStream.range(done, done + CHANNELS_AT_ONCE);
      try {
        client.call(new Requests(users.mapToObj(i -> "SUBSCRIBE notifications:" + i).toList()));
      } catch (RawClient.Refused full) {
        return done;
      }
    }
    return CHANNELS;
  }

  // ---------------------------------------------------------------- tables

  /** The first turn of each store is its warm-up. */
  private void row(MarkdownTable table, String title, Load load) throws Exception {
    List<Cost> costs = new ArrayList<>();
    for (Metered store : stores) {
      Metered.Work work = load.at(store);
      store.measure(turn, work);
      costs.add(store.measure(turn, work));
      store.disconnectAll();
    }
    table.row(title, cells(costs));
  }

  /** The first store is Valkey. */
  static MarkdownTable table(String title, List<Metered> stores) {
    List<String> columns = new ArrayList<>(List.of("Valkey, µs", "a second"));
    for (Metered synod : stores.subList(1, stores.size())) {
      columns.addAll(List.of(synod.title() + ", µs", "to Valkey", "a second", "slots"));
    }
    return MarkdownTable.print(title, columns);
  }

  static List<Double> cells(List<Cost> costs) {
    Cost valkey = costs.get(0);
    List<Double> cells = new ArrayList<>(List.of(valkey.micros(), valkey.rate()));
    for (Cost synod : costs.subList(1, costs.size())) {
      cells.addAll(
          List.of(synod.micros(), synod.micros() / valkey.micros(), synod.rate(), synod.slots()));
    }
    return cells;
  }
}
