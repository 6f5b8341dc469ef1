package synod.replica.remote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRefResolver;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.fixtures.FreePorts;
import synod.fixtures.Relay;
import synod.fixtures.Waits;

/** No decision of Akka's remoting or cluster may take a replica from the ring. */
@Tag("full")
class AkkaTroubleTest {
  private final List<ActorTestKit> systems = new ArrayList<>();

  @AfterEach
  void stop() {
    systems.forEach(ActorTestKit::shutdownTestKit);
  }

  private ActorTestKit start(String settings) {
    String common =
        """
        akka.actor.testkit.typed.single-expect-default = 60 s
        akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        """;
    ActorTestKit kit =
        ActorTestKit.create(
            "synod",
            ConfigFactory.parseString(common + settings)
                .withFallback(ConfigFactory.parseResources(AkkaCluster.class, "replica.conf"))
                .withFallback(ConfigFactory.load()));
    systems.add(kit);
    return kit;
  }

  /**
   * A stream that fails loses the message. If the answer arrives at that moment, Akka also
   * quarantines the peer.
   */
  @Test
  void aStallInTheFirstHandshakeFailsNoStream() throws IOException {
    int port = FreePorts.find(1).get(0);
    try (Relay relay = new Relay(port)) {
      ActorTestKit here = start("");
      ActorTestKit there =
          start(
              "akka.remote.artery { canonical.port = "
                  + relay.port()
                  + ", bind.port = "
                  + port
                  + " }");
      TestProbe<String> probe = there.createTestProbe();
      CompletableFuture<Void> wakes = new CompletableFuture<>();
      relay.beforeEachRequest(bytes -> wakes.join());

      String path = ActorRefResolver.get(there.system()).toSerializationFormat(probe.ref());
      ActorRefResolver.get(here.system()).<String>resolveActorRef(path).tell("token");
      probe.expectNoMessage(Duration.ofSeconds(7));
      wakes.complete(null);

      probe.expectMessage("token");
    }
  }

  @Test
  void aReplicaWithOtherSettingsOfAkkaJoins() {
    ActorTestKit first = start("");
    ActorTestKit other = start("akka.cluster.typed.receptionist.distributed-key-count = 6");

    systems.forEach(each ->
        Cluster.get(each.system())
            .manager()
            .tell(new JoinSeedNodes(List.of(first.system().address()))));

    Waits.awaitUntil(
        "it is a member",
        () -> Cluster.get(other.system()).selfMember().status().equals(MemberStatus.up()));
  }

  @Test
  void aShutdownThatAkkaBeginsLeavesTheActorsRunning() {
    ActorTestKit kit = start("");

    CoordinatedShutdown.get(kit.system())
        .runAll(CoordinatedShutdown.clusterLeavingReason())
        .toCompletableFuture()
        .join();

    assertFalse(kit.system().getWhenTerminated().toCompletableFuture().isDone());
  }

  @Test
  void connectionsWhoseOtherEndHasGoneAreClosedOnceTheyOutnumberThePeers() throws IOException {
    ActorTestKit kit = start("");
    kit.spawn(ArteryConnections.closingSurplus(() -> 1, Duration.ofMillis(100)));
    int port = kit.system().address().getPort().orElseThrow();
    List<Socket> silent = new ArrayList<>();
    try {
      while (silent.size() < 4) {
        silent.add(new Socket("127.0.0.1", port));
      }
      silent.get(0).setSoTimeout(1_000);
      assertThrows(SocketTimeoutException.class, silent.get(0).getInputStream()::read);

      silent.add(new Socket("127.0.0.1", port));

      silent.get(0).setSoTimeout(60_000);
      assertThrows(SocketException.class, silent.get(0).getInputStream()::read);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }
}
