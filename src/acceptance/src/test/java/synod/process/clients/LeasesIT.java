package synod.process.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** A leader is stopped by a signal while it has a lease, and wakes when another one has written. */
@Tag("full")
@Tag("protocol")
final class LeasesIT {
  private static final List<Integer> THREE = List.of(1, 2, 3);

  @Test
  void aPausedLeaderAnswersWithNoOldValue(@TempDir Path directory) throws IOException {
    try (Processes replicas = new Processes()) {
      // The leader must not step down by its timeout when it wakes: only its lease may stop it.
      replicas.startOnly(directory, THREE, "liveness.leader-timeout = 30 s");
      ConsoleRun on = ConsoleRun.of(replicas, "leases on");
      assertEquals(0, on.exitCode(), on.output());
      int leader = replicas.awaitLeader(THREE);
      List<Integer> others = THREE.stream().filter(id -> id != leader).toList();
      replicas.set(leader, "k", "old");

      try (Socket client = new Socket("127.0.0.1", replicas.clientPort(leader))) {
        client.setSoTimeout(60_000);
        var replies = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        ask(client);
        assertEquals("old", value(replies));
        Await.closely("a lease", () -> hasLease(replicas, leader), replicas::lastLines);
        // With its links it would hear of the next leader when it wakes, and need no clock.
        others.forEach(id -> replicas.synod(leader, "CUT", id.toString()));
        replicas.process(leader).pause();
        int next = replicas.awaitLeader(others);
        replicas.set(next, "k", "new");

        // The read waits in the socket, so the leader finds it as soon as it runs again.
        ask(client);
        replicas.process(leader).resume();
        replicas.synod(leader, "HEAL");

        assertEquals("new", value(replies));
        assertFalse(replicas.told(next, "leases are on").isEmpty());
      }
      assertTrue(Long.parseLong(replicas.fields(leader, "LEASES").get("lease_reads")) > 0);
    }
  }

  /** The first read gets a lease, and the second one uses it. */
  private static boolean hasLease(Processes replicas, int leader) {
    replicas.get(leader, "k");
    replicas.get(leader, "k");
    var fields = replicas.fields(leader, "LEASES");
    return !"0".equals(fields.get("lease_ms")) && !"0".equals(fields.get("lease_reads"));
  }

  private static void ask(Socket client) throws IOException {
    client.getOutputStream().write("GET k\r\n".getBytes(UTF_8));
  }

  private static String value(BufferedReader replies) throws IOException {
    String head = replies.readLine();
    return head.startsWith("$") ? replies.readLine() : head;
  }
}
