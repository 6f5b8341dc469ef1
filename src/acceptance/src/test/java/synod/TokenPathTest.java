package synod;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;
import synod.config.Settings;
import synod.fixtures.FreePorts;
import synod.paxos.ReplicaId;
import synod.process.Await;
import synod.tools.certificates.Authority;

/** The ring's token has a port of its own, which can fail while the links work. */
@Tag("full")
@Tag("protocol")
class TokenPathTest {
  private static final String HOST = "127.0.0.1";
  private static final String NEW_HOST = "localhost";

  private final List<Integer> ports = FreePorts.find(7);
  private final List<Synod> replicas = new ArrayList<>();
  @TempDir Path directory = Path.of("");

  @AfterEach
  void stop() {
    replicas.forEach(Synod::close);
  }

  /** Replica 1 has started before the host of replica 2 was known. Only both together elect. */
  @Test
  void withTlsTheTokenReachesAMemberOnANewHost() throws Exception {
    Authority authority = Authority.in(directory.resolve("certificates"));
    authority.issue("replica-1", List.of(HOST));
    authority.issue("replica-2", List.of(NEW_HOST));
    String tls = "tls { certificates = certificates, clients = off }";
    String both = member(1, HOST, 0) + member(2, NEW_HOST, 3);
    start(1, "replicas = [" + member(1, HOST, 0) + "]\n" + tls, Map.of());
    start(2, "replicas = [" + both + "]\n" + tls, Map.of(Settings.JOIN, "true"));
    String add =
        "MEMBER ADD 2 " + NEW_HOST + " " + ports.get(3) + " " + ports.get(4) + " " + ports.get(5);
    await("replica 2 is added", () -> succeeds(1, add));
    await("replica 2 votes", () -> succeeds(2, "READY VOTER"));

    String before = field(1, "ballot");

    await("an election ends", () -> succeeds(1, "ELECT") && !field(1, "ballot").equals(before));

    await("a probe is answered", () -> !field(1, "peer.2").contains("token=blocked"));
  }

  /** Replica 1 has a wrong artery-port for replica 2, so Akka connects in neither direction. */
  @Test
  void theStatusTellsOfAPeerThatAnswersOnlyOnItsLink() throws Exception {
    String both = "replicas = [" + member(1, HOST, 0) + member(2, HOST, 3) + "]";
    start(1, both.replace("= " + ports.get(3) + ",", "= " + ports.get(6) + ","), Map.of());
    start(2, both, Map.of());

    await(
        "only the token's path is blocked",
        () -> field(1, "peer.2").matches(".*reachable=yes.* token=blocked.*"));
  }

  private String member(int id, String host, int firstPort) {
    return String.format(
        Locale.ROOT,
        "{ id = %d, host = %s, artery-port = %d, link-port = %d, client-port = %d }\n",
        id,
        host,
        ports.get(firstPort),
        ports.get(firstPort + 1),
        ports.get(firstPort + 2));
  }

  private void start(int id, String text, Map<String, String> environment) throws Exception {
    Path file = Files.writeString(directory.resolve(id + ".conf"), text + "\nstore.data = data\n");
    Settings settings = Settings.load(file, environment);
    replicas.add(Synod.start(settings, settings.member(new ReplicaId(id)).orElseThrow()));
  }

  private Object synod(int id, String command) {
    try (Jedis jedis = new Jedis(HOST, ports.get(3 * id - 1), 60_000)) {
      return SafeEncoder.encodeObject(
          jedis.sendCommand(() -> SafeEncoder.encode("SYNOD"), command.split(" ", -1)));
    }
  }

  private boolean succeeds(int id, String command) {
    try {
      synod(id, command);
      return true;
    } catch (JedisDataException refused) {
      return false;
    }
  }

  private String field(int id, String name) {
    List<?> fields = (List<?>) synod(id, "STATUS");
    return String.valueOf(fields.get(fields.indexOf(name) + 1));
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(what, condition, () -> String.valueOf(synod(1, "STATUS")));
  }
}
