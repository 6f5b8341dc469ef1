package synod.benchmarks.redis;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.benchmarks.Checkout;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.Family.Case;
import synod.benchmarks.redis.Family.Row;
import synod.benchmarks.redis.Metered.Cost;
import synod.benchmarks.redis.RawClient.Requests;

/** One replica or one Valkey, which holds the data of a family and runs its rows. */
final class SingleServer {
  /** The time of a compiler thread would be lost if the thread ended. */
  private static final String JAVA_OPTIONS = "-Xmx3g -XX:-UseDynamicNumberOfCompilerThreads";

  private static final Pattern USED_MEMORY = Pattern.compile("(?m)^used_memory:(\\d+)");
  private static final int MAX_POLLS = 5000;
  private static final int SETTLED_BYTES = 10_000;

  private final Metered meter;
  private final boolean isSynod;
  private final Options options;
  private final List<RawClient> subscribers = new ArrayList<>();
  private RawClient client;
  private Template template;
  private double idleMicrosASecond;

  /** The family and size of the data, or empty if the next row needs a new fill. */
  private String content = "";

  /**
   * The result of one turn.
   *
   * @param micros the processor time for one operation
   * @param replyBytes the bytes of the strings in the replies to one operation
   * @param compiling the share of the turn in which the JVM's compilers were busy
   */
  record Sample(double micros, double replyBytes, double compiling) {}

  private SingleServer(Metered meter, boolean isSynod, Options options) throws IOException {
    this.meter = meter;
    this.isSynod = isSynod;
    this.options = options;
    this.client = meter.connectInResp2();
    this.template = new Template(client, 1, options);
  }

  /** Starts Valkey, which is the first in the list, and one replica of each checkout. */
  static List<SingleServer> startAll(Workspace workspace, Options options) throws Exception {
    Servers valkey = RedisServers.durableValkey(workspace);
    valkey.start();
    // A rewrite would run in a child process, whose time is not counted.
    valkey.call(0, "CONFIG", "SET", "auto-aof-rewrite-percentage", "0");
    List<SingleServer> servers = new ArrayList<>();
    servers.add(new SingleServer(new Metered("Valkey", valkey), false, options));
    for (Checkout checkout : workspace.checkouts()) {
      var layout = new SynodStore.Layout(Placement.LOOPBACK, false, 1, JAVA_OPTIONS);
      SynodStore synod = new SynodStore(workspace, checkout, layout);
      synod.start();
      servers.add(new SingleServer(new Metered(synod.title(), synod), true, options));
    }
    return servers;
  }

  String title() {
    return meter.title();
  }

  boolean isSynod() {
    return isSynod;
  }

  // ---------------------------------------------------------------- data

  void clear() throws Exception {
    content = "";
    subscribers.clear();
    meter.disconnectAll();
    client = meter.connectInResp2();
    client.call(Requests.of("FLUSHALL SYNC"));
  }

  void fill(Family family, int size) throws Exception {
    clear();
    send(family.fill(), size);
  }

  private void send(List<List<String>> commands, int size) throws IOException {
    Template filler = new Template(client, size, options);
    for (List<String> command : commands) {
      if (command.get(0).startsWith("@")) {
        for (long left = filler.number(command.get(0).substring(1)); left > 0; left--) {
          subscribe(filler.words(command.subList(1, command.size())));
        }
      } else {
        filler.fill(command);
      }
    }
  }

  private void subscribe(List<String> request) throws IOException {
    RawClient subscriber = meter.connectInResp2();
    subscriber.send(Requests.ofWords(List.of(request)));
    subscriber.receive(request.size() - 1);
    subscribers.add(subscriber);
  }

  /** Waits until the server has freed what was deleted, and returns the number of polls. */
  int settle() throws Exception {
    int polls = 0;
    long last = -1;
    for (int calm = 0; calm < 2 && polls < MAX_POLLS; polls++) {
      long used = poll() / SETTLED_BYTES;
      calm = used == last ? calm + 1 : 0;
      last = used;
    }
    return polls;
  }

  /** Synod frees some deleted elements in each slot. Valkey frees them on another thread. */
  private long poll() throws Exception {
    client.call(Requests.of("DEL nothing"));
    if (!isSynod) {
      Thread.sleep(10);
    }
    return usedMemory();
  }

  long usedMemory() throws IOException {
    Matcher used = USED_MEMORY.matcher(client.callForString(List.of("INFO", "memory")));
    if (!used.find()) {
      throw new IOException(title() + " reports no used_memory");
    }
    return Long.parseLong(used.group(1));
  }

  double liveHeap() throws IOException, InterruptedException {
    return Footprint.liveHeap(meter.pid());
  }

  // ---------------------------------------------------------------- processor time

  /** Measures what the empty server uses without requests. Later turns leave that out. */
  void measureIdle() throws Exception {
    clear();
    settle();
    idleMicrosASecond = Double.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      Cost cost = once(() -> Thread.sleep(400));
      idleMicrosASecond = Math.min(idleMicrosASecond, cost.micros() / cost.seconds());
    }
  }

  /** Must precede the turns of a case. */
  void prepare(Case next) throws Exception {
    Row row = next.row();
    String wanted = next.family().name() + ": " + next.size();
    if (!content.equals(wanted) && !row.has("fresh")) {
      fill(next.family(), next.size());
    }
    content = row.has("dirty") || row.has("fresh") ? "" : wanted;
    send(row.preparation(), next.size());
    template = new Template(client, next.size(), options);
  }

  /** After an error, the old connection may have unread replies. */
  void reconnect() throws IOException {
    client.close();
    client = meter.connectInResp2();
  }

  /** Repeats the operation for this long, and at least once. */
  Sample turn(Case current, Duration length) throws Exception {
    if (current.row().has("fresh")) {
      return onFreshData(current);
    }
    long received = client.received();
    Cost cost = meter.measure(length, () -> pipeline(current));
    double micros = cost.micros() - idleMicrosASecond / cost.rate();
    return new Sample(micros, (client.received() - received) / cost.units(), cost.compiling());
  }

  /** Measures one operation with its clean-up, less the cost of the same polls without work. */
  private Sample onFreshData(Case current) throws Exception {
    fill(current.family(), current.size());
    settle();
    Cost cost =
        meter.measure(
            Duration.ZERO,
            () -> {
              pipeline(current);
              return settle();
            });
    Cost polls =
        once(() -> {
          for (int i = 0; i < cost.units(); i++) {
            poll();
          }
        });
    return new Sample(cost.micros() * cost.units() - polls.micros(), 0, cost.compiling());
  }

  /** Returns the number of operations that it has sent. */
  private int pipeline(Case current) throws IOException {
    Row row = current.row();
    int depth = row.depth(current.size());
    List<List<String>> requests = template.next(row.operation(), depth);
    if (row.has("scan")) {
      scan(requests.get(0));
    } else {
      client.call(Requests.ofWords(requests));
    }
    if (row.has("publish")) {
      for (RawClient subscriber : subscribers) {
        subscriber.receive(depth);
      }
    }
    return depth;
  }

  private void scan(List<String> request) throws IOException {
    int cursor = request.indexOf("0");
    do {
      request.set(cursor, client.callForString(request));
    } while (!request.get(cursor).equals("0"));
  }

  interface Action {
    void run() throws Exception;
  }

  private Cost once(Action action) throws Exception {
    return meter.measure(
        Duration.ZERO,
        () -> {
          action.run();
          return 1;
        });
  }
}
