package synod.process.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.base.Level;
import synod.process.Away;
import synod.process.Processes;
import synod.process.Writers;

/** Two versions whose levels of the log differ by one, under load. */
@Tag("full")
class VersionsIT {
  private static final int ENOUGH = 20;
  private static final int NEXT = Level.NEWEST + 1;

  /** The leader last. */
  private static List<Integer> inTurn(Processes processes) {
    int leader = processes.awaitLeader(processes.ids());
    List<Integer> order = new ArrayList<>(processes.others(leader));
    order.add(leader);
    return order;
  }

  private static void restart(Processes processes, int id) {
    processes.process(id).terminate();
    processes.start(id);
    processes.awaitSettled(processes.ids());
  }

  private static String levels(Processes processes, int id) {
    return processes.fields(id, "UPGRADE").toString();
  }

  @Test
  void anUpgradeGoesForwardAndBackUntilItIsFinished(@TempDir Path directory) {
    Path next = NextVersion.compile(directory);
    try (Processes processes = new Processes()) {
      processes.startThree(directory);
      Away away = new Away(processes);
      try (Writers writers = new Writers(processes, "versions")) {
        writers.awaitMoreThan(ENOUGH);

        for (int id : inTurn(processes)) {
          processes.upgrade(id, next);
          restart(processes, id);
          writers.awaitMoreThan(ENOUGH);
        }
        assertEquals("{log=" + Level.NEWEST + ", version=" + NEXT + "}", levels(processes, 1));

        List<Integer> order = inTurn(processes);
        List<Integer> back = order.subList(1, 3);
        for (int id : back) {
          processes.downgrade(id);
          restart(processes, id);
          writers.awaitMoreThan(ENOUGH);
        }
        String old =
            assertThrows(
                    JedisDataException.class,
                    () -> processes.synod(order.get(0), "UPGRADE", "FINISH"))
                .getMessage();
        assertTrue(String.valueOf(old).contains("runs an older version"), old);
        for (int id : back) {
          processes.upgrade(id, next);
          restart(processes, id);
        }
        processes.synod(1, "UPGRADE", "FINISH");
        assertEquals("{log=" + NEXT + ", version=" + NEXT + "}", levels(processes, 1));
        writers.awaitMoreThan(ENOUGH);
        away.endEqual(writers);
      }
      processes.downgrade(3);
      processes.process(3).terminate();
      processes.start(3);
      assertEquals(3, processes.process(3).exitCode());
      assertTrue(
          !processes.told(3, "needs level " + NEXT + " of the log").isEmpty(),
          processes.lastLines());
    }
  }
}
