package synod.tools.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.tools.offline.RunningReplicas.Presence;

final class PortsTest {
  private static final ReplicaId ONE = new ReplicaId(1);

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  private static Presence ask(ServerSocket link, ServerSocket client, List<ReplicaId> here)
      throws BadSettings {
    String file =
        "replicas = [{ id = 1, host = 127.0.0.1, artery-port = 2551, link-port = "
            + link.getLocalPort()
            + ", client-port = "
            + client.getLocalPort()
            + " }]";
    return new Ports().ask(Settings.parse(file, Map.of()), here).get(ONE);
  }

  /** The link port is taken, which counts only on the replica's own machine. */
  @ParameterizedTest
  @CsvSource({
    "+OK, false, SERVES",
    "-NOAUTH Authentication required., false, RUNS",
    "'', false, ABSENT",
    "'', true, RUNS"
  })
  void theAnswerAtTheClientPortTellsWhetherAReplicaRuns(
      String answer, boolean isHere, Presence expected) throws Exception {
    try (ServerSocket link = listen();
        ServerSocket client = listen()) {
      CompletableFuture<Void> replica = CompletableFuture.runAsync(() -> answer(client, answer));

      assertEquals(expected, ask(link, client, isHere ? List.of(ONE) : List.of()));
      replica.join();
    }
  }

  private static void answer(ServerSocket port, String answer) {
    try (Socket socket = port.accept()) {
      socket.getInputStream().readNBytes("SYNOD READY\r\n".length());
      socket.getOutputStream().write(answer.getBytes(UTF_8));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aReplicaWhoseClientPortIsClosedToThisMachineRuns() throws Exception {
    ServerSocket client = listen();
    ServerSocket link = listen();
    try (link) {
      client.close();
      assertEquals(Presence.RUNS, ask(link, client, List.of()));
    }
    assertEquals(Presence.ABSENT, ask(link, client, List.of()));
  }

  /** The kernel takes the connection for it. */
  @Test
  void aPausedReplicaRuns() throws Exception {
    try (ServerSocket link = listen();
        ServerSocket client = listen()) {
      assertEquals(Presence.RUNS, ask(link, client, List.of()));
    }
  }

  /** macOS has no second loopback address. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aPortIsTakenOnlyIfItIsInUseOnTheHostOfTheReplica() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2"))) {
      int port = other.getLocalPort();

      assertTrue(Ports.isTaken("127.0.0.2", port));
      assertFalse(Ports.isTaken("127.0.0.1", port));
    }
  }

  /** The replica itself says what is wrong with its host. */
  @Test
  void aPortOfAnotherMachineIsNotTaken() {
    assertFalse(Ports.isTaken("192.0.2.1", 7001));
  }
}
