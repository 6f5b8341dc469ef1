package synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.fixtures.FreePorts;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.RemoteElectors;
import synod.replica.remote.AkkaCluster;
import synod.server.RawClient;
import synod.storage.Identity;
import synod.system.LinkKey;

/** The ports for replicas without certificates. Each replica has its data at a place of its own. */
@Tag("full")
class StoreWithPasswordTest {
  private static final String SET_PASSWORD = "ACL SETUSER default >secret";
  private static final String LOG_IN = "AUTH default secret";

  private final List<Integer> ports = FreePorts.find(12);
  private final Map<Integer, Synod> running = new TreeMap<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    running.values().forEach(Synod::close);
  }

  private Path data(int id) {
    return directory.resolve("of-" + id);
  }

  private Settings settings(int id, int size, boolean joins) throws BadSettings {
    String replicas =
        List.of(1, 2, 3, 4).subList(0, size).stream()
            .map(one ->
                "{ id = "
                    + one
                    + ", host = 127.0.0.1, artery-port = "
                    + ports.get(one - 1)
                    + ", link-port = "
                    + ports.get(one + 3)
                    + ", client-port = "
                    + ports.get(one + 7)
                    + " }")
            .collect(Collectors.joining(", ", "replicas = [", "]"));
    return Settings.parse(
        replicas, Map.of(Settings.DATA, data(id).toString(), Settings.JOIN, String.valueOf(joins)));
  }

  private void start(int id, int size, boolean joins) throws BadSettings {
    Settings settings = settings(id, size, joins);
    running.put(id, Synod.start(settings, settings.member(new ReplicaId(id)).orElseThrow()));
  }

  private String ask(int id, String request) {
    try (RawClient client = new RawClient(ports.get(id + 7))) {
      var unused = client.send(LOG_IN + "\r\n").reply();
      return client.send(request + "\r\n").reply();
    } catch (IOException closed) {
      // A replica ends a log-in from before it has learned the password.
      return closed.toString();
    }
  }

  private void awaitOk(int id, String request) {
    awaitUntil(request, () -> ask(id, request).equals("+OK"));
  }

  @Test
  void onlyANewcomerThatCanReadTheKeyCopiesTheStore() throws Exception {
    start(1, 1, false);
    awaitOk(1, "SET card 4111");
    awaitOk(1, SET_PASSWORD);
    Path key = data(1).resolve(LinkKey.FILE);
    Path hidden = Files.move(key, directory.resolve("hidden"));

    start(2, 2, true);

    awaitUntil("it is refused", () -> ask(2, "SYNOD STATUS").contains("cannot read each other's"));
    assertEquals(false, ask(2, "SYNOD STALE GET card").contains("4111"));

    Files.move(hidden, key);

    awaitUntil("it has the data", () -> ask(2, "SYNOD STALE GET card").contains("4111"));
  }

  /** Replica 1 hides its key before replica 2 can read it. */
  private void startUnprovenPair() throws Exception {
    start(1, 2, false);
    Files.delete(data(1).resolve(LinkKey.FILE));
    start(2, 2, false);
    awaitOk(2, "SET card 4111");
  }

  @Test
  void theFirstUserIsRefusedUntilAllMembersCanReadTheKeys() throws Exception {
    startUnprovenPair();

    for (int id = 1; id <= 2; id++) {
      for (String request :
          List.of(SET_PASSWORD, "ACL SETUSER shop", "ACL SETUSER default -keys")) {
        String refusal = ask(id, request);
        assertTrue(refusal.matches("-ERR .*replica " + (3 - id) + ".*tls.certificates.*"), refusal);
      }
      assertEquals("+OK", ask(id, "SET card 4112"));
    }

    running.remove(1).close();
    start(1, 2, false);

    awaitOk(2, SET_PASSWORD);
    awaitOk(1, "SET card 4113");
  }

  @Test
  void neitherAStoppedMemberNorAnUnprovenNewcomerPreventsTheFirstUser() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id, 3, false);
    }
    for (int id = 1; id <= 3; id++) {
      awaitOk(id, "SYNOD READY VOTER");
    }
    running.remove(3).close();
    awaitOk(1, "SET card 4111");
    Files.delete(data(1).resolve(LinkKey.FILE));
    start(4, 4, true);
    awaitUntil("it is a newcomer", () -> ask(1, "SYNOD MEMBERS").contains("newcomer.4"));

    assertEquals("+OK", ask(1, SET_PASSWORD));
  }

  /** The test takes the Artery port of a stopped replica, and awaits the answers to its tokens. */
  @Test
  void aPasswordEndsTokensWithoutASeal() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id, 3, false);
    }
    for (int id = 1; id <= 3; id++) {
      awaitOk(id, "SYNOD READY VOTER");
    }
    running.remove(2).close();
    ReplicaId two = new ReplicaId(2);
    Settings settings = settings(2, 3, false);
    var config = AkkaCluster.config(settings, two).withFallback(ConfigFactory.load());
    ActorTestKit other = ActorTestKit.create(settings.cluster(), config);
    try {
      TestProbe<Object> acks = other.createTestProbe();
      other.spawn(
          Behaviors.receiveMessage(message -> {
            if (message.toString().contains("TokenAck")) {
              acks.ref().tell(message.toString().contains("round=1,") ? "first" : "second");
            }
            return Behaviors.same();
          }),
          "elector");
      RemoteElectors electors = RemoteElectors.resolve(other.system(), settings, two);
      electors.send(token(1, settings));
      acks.expectMessage(Duration.ofSeconds(60), "first");
      awaitOk(1, SET_PASSWORD);

      electors.send(token(2, settings));

      acks.expectNoMessage(Duration.ofSeconds(2));
    } finally {
      other.shutdownTestKit();
    }
  }

  private Envelope<Message.ToElector> token(long round, Settings settings) {
    ReplicaId two = new ReplicaId(2);
    var entry = new Message.TokenEntry(two, false, Ballot.NONE, 0, true, List.of(two));
    return new Envelope<>(
        two,
        new ReplicaId(1),
        Identity.read(data(1)).orElseThrow().clusterId(),
        settings.firstEpoch().mark(),
        new Message.Token(round, two, List.of(entry), false));
  }

  @Test
  void sealedTokensElectALeaderAfterEachRestart() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id, 3, false);
    }
    awaitOk(1, SET_PASSWORD);

    for (int id = 1; id <= 3; id++) {
      for (int each = 1; each <= 3; each++) {
        awaitOk(each, "SYNOD READY VOTER");
      }
      running.remove(id).close();
      awaitOk(id % 3 + 1, "SET without " + id);
      start(id, 3, false);
    }
  }
}
