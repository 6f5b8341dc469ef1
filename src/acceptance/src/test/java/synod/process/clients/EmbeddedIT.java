package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import synod.Synod;
import synod.client.SynodClient;
import synod.config.BadSettings;
import synod.fixtures.FreePorts;
import synod.process.ClientPorts;
import synod.process.Processes;

/** Replicas inside an application, which here is this test. */
@Tag("full")
@Tag("libraries")
final class EmbeddedIT {
  private static final int TIMEOUT_MS = 60_000;

  private static Path configure(Path directory, int replicas) {
    return configure(directory, replicas, "");
  }

  private static Path configure(Path directory, int replicas, String more) {
    List<Integer> ports = FreePorts.find(3 * replicas);
    String members =
        IntStream.rangeClosed(1, replicas)
            .mapToObj(id ->
                String.format(
                    Locale.ROOT,
                    "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port ="
                        + " %d }",
                    id,
                    ports.get(3 * id - 3),
                    ports.get(3 * id - 2),
                    ports.get(3 * id - 1)))
            .collect(Collectors.joining("\n", "replicas = [\n", "\n]\n"));
    Path file = directory.resolve("synod.conf");
    Processes.write(file, members + more + "store.data = \"" + directory.resolve("data") + "\"\n");
    return file;
  }

  @Test
  void threeInstancesAreACluster(@TempDir Path directory) throws BadSettings {
    Path file = configure(directory, 3);
    List<Synod> replicas = start(file);
    try {
      awaitSettled(id -> new Jedis("127.0.0.1", replicas.get(id - 1).port(), TIMEOUT_MS));
      try (SynodClient client = SynodClient.connect("127.0.0.1:" + replicas.get(2).port())) {
        client.put("a", "1").join();
        replicas.remove(0).close();
        assertEquals(2, client.increment("a", 1).join());
      }
    } finally {
      replicas.forEach(Synod::close);
    }
  }

  @Test
  void usersAreTheSameAtAllReplicasAndStay(@TempDir Path directory) throws BadSettings {
    Path file = configure(directory, 3, "clients.requirepass = \"first\"\n");
    List<Synod> replicas = start(file);
    try {
      awaitSettledAsAdmin(replicas);
      try (Jedis admin = logIn(replicas.get(0), "default", "first")) {
        admin.aclSetUser("app", "on", ">secret", "~app:*", "+@all", "-@dangerous");
      }
      checkApplication(replicas.get(2));
      replicas.remove(0).close();
      checkApplication(replicas.get(0));
      replicas.forEach(Synod::close);
      replicas = start(file);
      awaitSettledAsAdmin(replicas);
      replicas.forEach(EmbeddedIT::checkApplication);
    } finally {
      replicas.forEach(Synod::close);
    }
  }

  private static List<Synod> start(Path file) throws BadSettings {
    List<Synod> replicas = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      replicas.add(Synod.start(file, id));
    }
    return replicas;
  }

  private static void awaitSettled(ClientPorts cluster) {
    cluster.awaitSettled(Processes.THREE);
  }

  private static void awaitSettledAsAdmin(List<Synod> replicas) {
    awaitSettled(id -> logIn(replicas.get(id - 1), "default", "first"));
  }

  private static Jedis logIn(Synod replica, String user, String password) {
    return new Jedis(
        new HostAndPort("127.0.0.1", replica.port()),
        DefaultJedisClientConfig.builder()
            .user(user)
            .password(password)
            .socketTimeoutMillis(TIMEOUT_MS)
            .build());
  }

  private static void checkApplication(Synod replica) {
    try (Jedis app = logIn(replica, "app", "secret")) {
      assertEquals("OK", app.set("app:a", "1"));
      assertThrows(JedisAccessControlException.class, () -> app.get("other"));
    }
  }

  @Test
  void endsWithTheActorSystem(@TempDir Path directory) {
    Path file = configure(directory, 1);
    ActorTestKit application =
        ActorTestKit.create(
            "application",
            ConfigFactory.parseString("synod.replica.configuration = \"" + file + "\"")
                .withFallback(ConfigFactory.load()));
    Synod synod = Synod.get(application.system());
    int port = synod.port();
    try (SynodClient client = SynodClient.connect("127.0.0.1:" + port)) {
      client.put("a", "1").join();
    }
    application.shutdownTestKit();

    assertThrows(
        IOException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
  }

  @Test
  void anUnknownReplicaIsRefused(@TempDir Path directory) {
    Path file = configure(directory, 1);

    String problem =
        String.valueOf(assertThrows(BadSettings.class, () -> Synod.start(file, 4)).getMessage());
    assertEquals("no replica 4 in " + file, problem);
  }
}
