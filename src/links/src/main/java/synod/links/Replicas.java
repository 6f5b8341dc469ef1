package synod.links;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** Replicas of Synod with the default settings, started by {@code run-cluster.sh} as users do. */
public final class Replicas extends Store {
  private static final int CLIENT_PORT = 7001;
  private static final int REPLY_TIMEOUT_MS = 60_000;

  private final Path home;
  private final String javaOptions;
  private final Map<Integer, Path> checkouts = new HashMap<>();
  private final Map<Integer, Disk> disks = new HashMap<>();
  private final Set<Integer> joining = new HashSet<>();

  /** {@code home} is the built checkout that the replicas run. */
  public Replicas(Path directory, int size, Path home, String javaOptions) throws Exception {
    super(directory, size);
    this.home = home.toAbsolutePath();
    this.javaOptions = javaOptions;
    List<String> lines = new ArrayList<>(List.of("insecure = true", "replicas = ["));
    for (int id : network().hosts()) {
      lines.add(
          "{ id = %s, host = %s, artery-port = 2551, link-port = 2561, client-port = %s }"
              .formatted(id, network().address(id), CLIENT_PORT));
    }
    lines.add("]");
    Files.write(settings(), lines);
  }

  /** Before the start: the replicas use TLS among themselves. */
  public void useTls() throws Exception {
    ProcessBuilder issue = launcher(home, "certificates", directory() + "/certificates");
    network().at(1, () -> Programs.run(issue));
    configure("tls { certificates = certificates, clients = off }");
  }

  /** Before the start: adds a line to the settings. */
  public void configure(String line) throws IOException {
    Files.writeString(settings(), line + "\n", APPEND);
  }

  /** Before the start: each replica gets a {@link #disk} instead of the real one. */
  public void simulateDisks() throws IOException, InterruptedException {
    for (int id : network().hosts()) {
      disks.put(id, new Disk(directory(), id));
    }
  }

  public Disk disk(int id) {
    return Objects.requireNonNull(disks.get(id), "the disks are not simulated");
  }

  /** From its next start on, the replica runs this built checkout. */
  public void useCheckout(int id, Path checkout) {
    checkouts.put(id, checkout.toAbsolutePath());
  }

  /** Takes the data of a killed replica away. At its next start, it joins the others. */
  public void loseDisk(int id) throws IOException {
    Files.move(data(id), directory().resolve("lost-" + id));
    joining.add(id);
  }

  @Override
  protected ProcessBuilder server(int id) {
    ProcessBuilder replica = launcher(checkouts.getOrDefault(id, home), "replica", "" + id);
    replica.environment().put("SYNOD_DATA", data(id).toString());
    if (joining.contains(id)) {
      replica.environment().put("SYNOD_JOIN", "true");
    }
    if (disks.containsKey(id)) {
      replica.environment().putAll(disk(id).environment());
    }
    return replica;
  }

  /** Types a line into the console on this host. Fails unless the exit code is 0. */
  public String console(int host, String line) throws Exception {
    return network().at(host, () -> Programs.run(launcher(home, "exec", line)));
  }

  private ProcessBuilder launcher(Path checkout, String command, String argument) {
    var launcher =
        new ProcessBuilder(checkout.resolve("run-cluster.sh").toString(), command, argument);
    Map<String, String> environment = launcher.environment();
    environment.keySet().removeIf(name -> name.startsWith("SYNOD_"));
    environment.put("SYNOD_CONF", settings().toString());
    environment.put("SYNOD_RUN", directory().resolve("run").toString());
    environment.put("SYNOD_JAVA_OPTS", javaOptions);
    return launcher;
  }

  private Path settings() {
    return directory().resolve("synod.conf");
  }

  private Path data(int id) {
    return directory().resolve("data-" + id);
  }

  @Override
  protected void checkReady(int id) throws Exception {
    synod(id, "READY", "VOTER");
  }

  @Override
  protected void lead(int id) throws Exception {
    synod(id, "LEAD");
  }

  @Override
  public boolean leads(int id) throws Exception {
    return status(id, "leader").equals("" + id);
  }

  @Override
  public long applied(int id) throws Exception {
    return Long.parseLong(status(id, "applied"));
  }

  private String status(int id, String field) throws Exception {
    List<String> words = synod(id, "STATUS");
    for (int name = 0; name < words.size(); name += 2) {
      if (words.get(name).equals(field)) {
        return words.get(name + 1);
      }
    }
    throw new IOException("the status has no field " + field + ": " + words);
  }

  /** Sends {@code SYNOD arguments...} to a replica, and returns the elements of the reply. */
  public List<String> synod(int id, String... arguments) throws Exception {
    try (Jedis jedis = network().at(id, () -> open(id))) {
      Object reply = jedis.sendCommand(() -> "SYNOD".getBytes(UTF_8), arguments);
      return reply instanceof List<?> elements
          ? elements.stream().map(Replicas::text).toList()
          : List.of(text(reply));
    }
  }

  private static String text(@Nullable Object reply) {
    return reply instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(reply);
  }

  private Jedis open(int id) {
    var config =
        DefaultJedisClientConfig.builder().serverDefaultProtocol().timeoutMillis(REPLY_TIMEOUT_MS);
    Jedis jedis = new Jedis(network().address(id), CLIENT_PORT, config.build());
    jedis.connect();
    return jedis;
  }

  @Override
  protected Client connect(int id) {
    return new RedisClient(open(id));
  }

  private record RedisClient(Jedis jedis) implements Client {
    @Override
    public void put(String key, byte[] value) {
      jedis.set(key.getBytes(UTF_8), value);
    }

    @Override
    public byte[] get(String key) {
      return Objects.requireNonNullElse(jedis.get(key.getBytes(UTF_8)), new byte[0]);
    }

    @Override
    public void close() {
      jedis.close();
    }
  }
}
