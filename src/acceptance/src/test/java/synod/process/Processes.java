package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.fixtures.FreePorts;
import synod.fixtures.Waits;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;

/**
 * Up to five replicas as processes. None outlives this, nor the process that runs the tests.
 * Replica 4, or replica 2 after {@link #startThree}, runs as in Iran, where numbers have other
 * digits, and its only charset is ASCII: all replicas must hold the same state nevertheless.
 */
public final class Processes implements ClientPorts, AutoCloseable {
  public static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
  public static final List<Integer> THREE = List.of(1, 2, 3);
  private static final List<String> ENVIRONMENT_ABROAD = List.of("LC_ALL=C", "TZ=Asia/Tehran");
  private static final List<String> OPTIONS_ABROAD =
      List.of("-Duser.language=fa", "-Duser.country=IR");
  private static final int STARTS = 3;
  private static final int TIMEOUT_MS = 30_000;
  private static final Duration YIELD = Duration.ofSeconds(1);

  private final Map<Integer, ReplicaProcess> running = new ConcurrentSkipListMap<>();
  private final Map<Integer, Path> elsewhere = new ConcurrentSkipListMap<>();
  private final Map<Integer, String> versions = new ConcurrentSkipListMap<>();
  private final Thread lastResort = new Thread(this::killAll, "kill-replicas");
  private final String[] options;
  private List<String> launcher = List.of();
  private Path directory = Path.of("");
  private List<Integer> ports = List.of();
  private String settings = "";
  private Optional<String> password = Optional.empty();
  private IntFunction<String> announcement = clientPort -> "";
  private List<Integer> first = ALL;
  private List<Integer> members = ALL;
  private List<Integer> ids = ALL;
  private int abroad = 4;
  private int withoutEpoll;

  /** With options for each JVM. */
  public Processes(String... options) {
    this.options = options.length == 0 ? new String[] {"-Xmx192m"} : options;
  }

  /** Before the start: clients need this password, and {@link #connect} gives it. */
  void requirePassword(String required) {
    password = Optional.of(required);
  }

  /** Before the start: each replica announces the port that this function gives for its own. */
  void announce(IntUnaryOperator port) {
    announcement = clientPort -> ", announce.client-port = " + port.applyAsInt(clientPort);
  }

  /** Starts all five on free ports, and waits until they have settled. */
  public void startIn(Path home) {
    startIn(home, "");
  }

  /** As above, with more lines of configuration. */
  public void startIn(Path home, String more) {
    startIn(home, more, ALL);
  }

  /** As above, but that only some of them are started. */
  private void startIn(Path home, String more, List<Integer> some) {
    directory = home;
    settings = more;
    first = some;
    Runtime.getRuntime().addShutdownHook(lastResort);
    startAllAnew();
    awaitSettled(first);
  }

  /** Starts a cluster that never has more than three replicas, and waits until it has settled. */
  public void startThree(Path home) {
    startThree(home, "");
  }

  /** As above, with more lines of configuration. */
  public void startThree(Path home, String more) {
    startSomeOfThree(home, more, THREE);
  }

  /** As above, but starts only some of the three. */
  public void startSomeOfThree(Path home, String more, List<Integer> some) {
    ids = THREE;
    members = THREE;
    abroad = 2;
    startIn(home, more, some);
  }

  /** Starts a sole replica, for a test whose faults hit only clients. */
  public void startOne(Path home) {
    ids = List.of(1);
    startOnly(home, ids);
  }

  /** The replicas that this cluster has or may get. */
  public List<Integer> ids() {
    return ids;
  }

  public List<Integer> others(int id) {
    return ids.stream().filter(other -> other != id).toList();
  }

  /** Starts a cluster that has no other members than these. Others may join it. */
  public void startOnly(Path home, List<Integer> these) {
    startOnly(home, these, "");
  }

  /** As above, with more lines of configuration. */
  public void startOnly(Path home, List<Integer> these, String more) {
    members = these;
    startIn(home, more, these);
  }

  /** A port that was free may be another's when its replica comes to bind it: then on others. */
  private void startAllAnew() {
    for (int attempt = 1; attempt <= STARTS; attempt++) {
      ports = FreePorts.find(3 * ALL.size());
      write(conf(), configuration(members, settings));
      first.forEach(this::start);
      Await.until(
          "all serve, or one gives up",
          () -> first.stream().allMatch(this::serves) || !allLive(),
          this::lastLines);
      if (allLive()) {
        return;
      }
      System.out.println("the replicas do not start, once more:\n" + lastLines());
      killAllAtOnce();
    }
    throw new AssertionError("the replicas do not start\n" + lastLines());
  }

  boolean isAnyStarting() {
    return running.values().stream().anyMatch(ReplicaProcess::isStarting);
  }

  private boolean allLive() {
    return running.values().stream().allMatch(ReplicaProcess::isAlive);
  }

  /**
   * Waits while a replica starts, for about a second at most. Background load calls this between
   * its requests. It would otherwise slow the start down, and so run for longer itself.
   */
  public void yieldToStarts() {
    Waits.holdsWithin(YIELD, YIELD, () -> !isAnyStarting());
  }

  private String configuration(List<Integer> replicas, String more) {
    String login = password.map(it -> "clients.requirepass = \"" + it + "\"\n").orElse("");
    return replicas.stream()
        .map(id ->
            String.format(
                Locale.ROOT,
                "  { id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port ="
                    + " %d%s }",
                id,
                ports.get(3 * id - 3),
                ports.get(3 * id - 2),
                clientPort(id),
                announcement.apply(clientPort(id))))
        .collect(Collectors.joining("\n", "replicas = [\n", "\n]\n" + login + more));
  }

  public static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Of a data directory of one of these replicas. */
  public static DataDirectory.Owner owner(String cluster, int id) {
    return owner(cluster, id, ALL);
  }

  public static DataDirectory.Owner owner(String cluster, int id, List<Integer> replicas) {
    List<ReplicaId> members = replicas.stream().map(ReplicaId::new).toList();
    return new DataDirectory.Owner(cluster, new ReplicaId(id), Members.of(members));
  }

  /** Another configuration, for {@link #start(int, Path)}: the same ports, other members. */
  public Path configure(String name, List<Integer> replicas, String more) {
    Path file = directory.resolve(name + ".conf");
    write(file, configuration(replicas, more));
    return file;
  }

  public Path conf() {
    return directory.resolve("synod.conf");
  }

  /** Where run-cluster.sh would keep what it knows of these processes. */
  public Path run() {
    return ReplicaProcess.run(conf());
  }

  /** Has it keep its data there, from its next start on. */
  public void keep(int id, Path data) {
    elsewhere.put(id, data);
  }

  public Path data(int id) {
    return elsewhere.getOrDefault(id, directory.resolve("data-" + id));
  }

  /** For clients: {@code host:port} of all, with commas between. */
  public String addresses() {
    return ids.stream().map(id -> "127.0.0.1:" + clientPort(id)).collect(Collectors.joining(","));
  }

  public int clientPort(int id) {
    return ports.get(3 * id - 1);
  }

  /** The lines with this text that its present process has written. */
  public List<String> told(int id, String text) {
    return process(id).output().stream().filter(line -> line.contains(text)).toList();
  }

  public ReplicaProcess process(int id) {
    return Optional.ofNullable(running.get(id)).orElseThrow();
  }

  public void start(int id) {
    start(id, conf());
  }

  /** From now on they are started by a program that becomes the one that its last words name. */
  public void launchWith(String... arguments) {
    launcher = List.of(arguments);
  }

  /** From now on run-cluster.sh starts them, with its own options of the JVM and these. */
  public void launchAsAServer(String javaOptions) {
    String line =
        "SYNOD_CONF=${@: -2:1}; export SYNOD_CONF SYNOD_RUN=${SYNOD_CONF%/*}/run"
            + " SYNOD_NO_ARCHIVE=1 SYNOD_JAVA_OPTS=$1; exec \"$0\" replica \"${@: -1}\"";
    Path script = Path.of(System.getProperty("synod.home", "."), "run-cluster.sh");
    launchWith("bash", "-c", line, script.toAbsolutePath().toString(), javaOptions);
  }

  public void start(int id, Path configuration) {
    List<String> program = new ArrayList<>(launcher);
    List<String> all = new ArrayList<>(List.of(options));
    if (id == abroad) {
      program.addAll(0, ENVIRONMENT_ABROAD);
      all.addAll(OPTIONS_ABROAD);
    }
    if (id == withoutEpoll) {
      all.add("-Dio.netty.transport.noNative=true");
    }
    Optional.ofNullable(versions.get(id)).ifPresent(all::add);
    String[] given = all.toArray(String[]::new);
    running.put(id, ReplicaProcess.startBy(program, configuration, id, data(id), given));
  }

  /** From its next start on, this one replica uses the sockets of Java. */
  public void useJavaSockets(int id) {
    withoutEpoll = id;
  }

  /** From its next start on, the replica has these classes before those of this version. */
  public void usePatch(int id, Path classes) {
    versions.put(id, ReplicaProcess.CLASSES + classes);
  }

  /** From its next start on, the replica runs the jars of another checkout. */
  public void useCheckout(int id, Path checkout) {
    versions.put(id, ReplicaProcess.CHECKOUT + checkout);
  }

  /** From its next start on, the replica is of this version again. */
  public void useThisVersion(int id) {
    versions.remove(id);
  }

  /** Starts a replica that is no member yet, and only learns. */
  public void join(int id, Path configuration) {
    List<String> before = launcher;
    launcher = List.of("SYNOD_JOIN=true");
    start(id, configuration);
    launcher = before;
  }

  /** Whether a change of the members was made. */
  public boolean changes(int at, String... arguments) {
    try {
      List<String> all = new ArrayList<>(List.of("MEMBER"));
      all.addAll(List.of(arguments));
      synod(at, all.toArray(String[]::new));
      return true;
    } catch (JedisDataException refused) {
      System.out.println("member " + String.join(" ", arguments) + ": " + refused.getMessage());
      return false;
    }
  }

  /** Host and ports, as a command names a new member. */
  public List<String> address(int id) {
    return List.of(
        "127.0.0.1", "" + ports.get(3 * id - 3), "" + ports.get(3 * id - 2), "" + clientPort(id));
  }

  /** All at once, as far as one process after the other can be. */
  public void killAllAtOnce() {
    running.values().forEach(ReplicaProcess::close);
    running.values().forEach(ReplicaProcess::exitCode);
  }

  @Override
  public Jedis connect(int id) {
    var config =
        DefaultJedisClientConfig.builder().serverDefaultProtocol().timeoutMillis(TIMEOUT_MS);
    password.ifPresent(config::password);
    return new Jedis("127.0.0.1", clientPort(id), config.build());
  }

  public String set(int id, String key, String value) {
    try (Jedis jedis = connect(id)) {
      return jedis.set(key, value);
    }
  }

  public Optional<String> get(int id, String key) {
    try (Jedis jedis = connect(id)) {
      return Optional.ofNullable(jedis.get(key));
    }
  }

  /** {@code SYNOD words...} at that replica. */
  public Object synod(int id, String... arguments) {
    return call(id, "SYNOD", arguments);
  }

  /** A number in {@code INFO} of that replica. */
  public long info(int id, String field) {
    try (Jedis jedis = connect(id)) {
      Matcher value = Pattern.compile("(?m)^" + field + ":(\\d+)").matcher(jedis.info());
      assertTrue(value.find(), field);
      return Long.parseLong(value.group(1));
    }
  }

  int restarts(int id, RoleName role) {
    return status(id).roles().stream()
        .filter(each -> each.name() == role)
        .mapToInt(Status.Role::restarts)
        .sum();
  }

  /** Whether it takes clients and knows who leads. */
  public boolean serves(int id) {
    try {
      return status(id).leader().isPresent();
    } catch (JedisException notYet) {
      return false;
    }
  }

  public void awaitServing(int id) {
    Await.until(
        "replica " + id + " serves", () -> serves(id) || !process(id).isAlive(), this::lastLines);
    if (!process(id).isAlive()) {
      throw new AssertionError("replica " + id + " has ended\n" + lastLines());
    }
  }

  /** Lets the cluster settle, has the replica take over, and returns its answer. */
  public String lead(int id) {
    awaitSettled(ids);
    return new String((byte[]) synod(id, "LEAD"), UTF_8);
  }

  /** Has the replica take over, and repeats that until all follow it. */
  public void makeLeader(int id) {
    Await.until("all follow replica " + id, () -> takesOver(id), this::lastLines);
  }

  private boolean takesOver(int id) {
    try {
      lead(id);
      return awaitLeader(ids) == id;
    } catch (JedisException refused) {
      return false;
    }
  }

  /** Drops all messages between the replica and the others, until it gets {@code SYNOD HEAL}. */
  public void cutOff(int id) {
    try (Jedis jedis = connect(id);
        Pipeline atOnce = jedis.pipelined()) {
      List<Response<Object>> answers =
          others(id).stream().map(peer -> atOnce.sendCommand(SYNOD, "CUT", "" + peer)).toList();
      atOnce.sync();
      answers.forEach(Response::get);
    }
  }

  /** The one that all of these take for the leader, and that is among them. */
  public int awaitLeader(List<Integer> among) {
    int[] leader = new int[1];
    Await.until(
        among + " have one leader",
        () -> {
          List<Optional<ReplicaId>> said =
              among.stream().map(id -> status(id).leader()).distinct().toList();
          leader[0] = said.get(0).map(ReplicaId::number).orElse(0);
          return said.size() == 1 && among.contains(leader[0]);
        },
        this::lastLines);
    return leader[0];
  }

  @Override
  public String lastLines() {
    return running.values().stream()
        .map(ReplicaProcess::lastLines)
        .collect(Collectors.joining("\n"));
  }

  private void killAll() {
    running.values().forEach(ReplicaProcess::close);
  }

  @Override
  public void close() {
    killAllAtOnce();
    Runtime.getRuntime().removeShutdownHook(lastResort);
  }
}
