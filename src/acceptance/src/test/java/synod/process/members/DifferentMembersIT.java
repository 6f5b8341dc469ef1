package synod.process.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;
import synod.paxos.ReplicaId;
import synod.process.Await;
import synod.process.Processes;

/**
 * Members and quorums are agreed state. A replica whose configuration says otherwise does not start
 * on its data, and does not talk to the others on an empty directory.
 */
@Tag("full")
@Tag("protocol")
class DifferentMembersIT {
  private static final int CANNOT_START = 3;
  private static final List<Integer> THREE = List.of(1, 2, 3);

  private final Processes processes = new Processes();

  @TempDir Path directory = Path.of("");

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  private void assertRefused(int id, Path configuration, String why) {
    processes.process(id).kill();
    processes.start(id, configuration);
    assertEquals(CANNOT_START, processes.process(id).exitCode(), processes::lastLines);
    assertFalse(processes.told(id, why).isEmpty(), processes::lastLines);
  }

  /**
   * Alone, with quorums that do not meet those of the others, or as one of five of which two are
   * new, it would acknowledge writes that the others have never seen.
   */
  @Test
  void aReplicaWithOtherMembersDoesNotStartOnItsDataAndIsRefused() {
    processes.startOnly(directory, THREE);
    processes.set(1, "x", "before");

    Path alone = processes.configure("alone", List.of(1), "");
    assertRefused(1, alone, "replicas 1 2 3, and the configuration has the replicas 1:");
    Path lopsided = processes.configure("lopsided", THREE, "quorums { phase1 = 3, phase2 = 1 }");
    assertRefused(1, lopsided, "quorums 2 and 2, and the configuration has the quorums 3 and 1:");
    Path five = processes.configure("five", Processes.ALL, "");
    assertRefused(1, five, "replicas 1 2 3, and the configuration has the replicas 1 2 3 4 5:");
    processes.start(1);
    processes.awaitSettled(THREE);

    processes.start(4, five);
    awaitRefusal(4, 1, "it has the replicas 1 2 3, this one the replicas 1 2 3 4 5:");
    awaitRefusal(1, 4, "it has the replicas 1 2 3 4 5, this one the replicas 1 2 3:");
    assertEquals(1, processes.told(1, "replica 4 is refused").size(), processes::lastLines);
    assertFalse(processes.serves(4), processes::lastLines);
    processes.set(2, "y", "after");
    assertEquals(Optional.of("before"), processes.get(1, "x"));
    assertEquals(Optional.of("after"), processes.get(1, "y"));
  }

  private void awaitRefusal(int at, int of, String why) {
    Await.until(
        at + " says why it refuses " + of,
        () -> refusal(at, of).startsWith(why),
        processes::lastLines);
  }

  /** Nothing while it serves no clients yet. */
  private String refusal(int at, int of) {
    try {
      return processes.status(at).refused().getOrDefault(new ReplicaId(of), "");
    } catch (JedisException notYet) {
      return "";
    }
  }
}
