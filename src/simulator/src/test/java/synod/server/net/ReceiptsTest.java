package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;

/** A job counts as delivered once the worker's machine has acknowledged it. */
final class ReceiptsTest extends SimulatedFixture {
  @ParameterizedTest
  @ValueSource(longs = {500, 5_000, 3_600_000})
  void aJobForADeadMachineGoesBack(long downtimeMs) {
    TestClient worker = waiting("BRPOP", "jobs", "0");
    worker.die(downtimeMs);
    ask("LPUSH", "jobs", "job");
    pass(11_000);

    assertEquals("[job]", ask("LRANGE", "jobs", "0", "-1"));
  }

  /** The replica cannot tell this from a worker that has the job, and is cut off. */
  @ParameterizedTest
  @ValueSource(longs = {500, 5_000, 3_600_000})
  void aJobForASilentMachineIsDroppedIfOrphansAre(long downtimeMs) {
    restartServer(ExampleSettings.droppingOrphans(serverSettings()));
    waiting("BRPOP", "jobs", "0").die(downtimeMs);
    ask("LPUSH", "jobs", "job");
    pass(20_000);

    assertEquals(":0", ask("LLEN", "jobs"));
    assertEquals(0, replica.state().heldPops());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobThatAClosedWorkerRefusesGoesBack(boolean dropsOrphans) {
    restartServer(
        dropsOrphans ? ExampleSettings.droppingOrphans(serverSettings()) : serverSettings());
    ask("LPUSH", "jobs", "job");
    tap.hold();
    connect().call("BRPOP", "jobs", "0").close();
    tap.releaseAll();
    pass(1_000);

    assertEquals("[job]", ask("LRANGE", "jobs", "0", "-1"));
  }

  /** The job crosses the FIN. The worker may have read it, since a reset acknowledges nothing. */
  @ParameterizedTest
  @CsvSource({"false, :1", "true, :0"})
  void aJobInFlightWhenItsWorkerClosesGoesBackUnlessOrphansAreDropped(boolean drops, String left) {
    restartServer(drops ? ExampleSettings.droppingOrphans(serverSettings()) : serverSettings());
    TestClient worker = connect(machine, new Line(1 << 16, 1 << 16, 100_000, 0));
    worker.call("BRPOP", "jobs", "0");
    pass(300);
    worker.closeItsSide();
    pass(50);
    ask("LPUSH", "jobs", "job");
    pass(70);
    worker.reset();
    pass(1_000);

    assertEquals(left, ask("LLEN", "jobs"));
  }

  @Test
  void aPipelinedRequestProvesNothing() {
    TestClient worker = connect().send("BRPOP jobs 0\r\n".repeat(3) + "PING\r\n");
    ask("LPUSH", "jobs", "a");
    assertEquals("[jobs, a]", worker.reply());
    worker.die(1_000);
    ask("LPUSH", "jobs", "b", "c");
    pass(2_000);

    assertEquals("[c, b]", ask("LRANGE", "jobs", "0", "-1"));
  }

  @Test
  void aJobThatWasAcknowledgedStaysWithTheDeadMachine() {
    TestClient worker = waiting("BRPOP", "jobs", "0");
    ask("LPUSH", "jobs", "job");
    assertEquals("[jobs, job]", worker.reply());
    worker.die(1_000);
    pass(20_000);

    assertEquals(":0", ask("LLEN", "jobs"));
    assertEquals(0, replica.state().heldPops());
  }

  @Test
  void aDeadWorkerThatIsKilledLosesItsJobSoon() {
    waiting("BRPOP", "jobs", "0").die(3_600_000);
    ask("LPUSH", "jobs", "job");

    ask("CLIENT", "KILL", "TYPE", "normal");
    pass(400);

    assertEquals("[job]", ask("LRANGE", "jobs", "0", "-1"));
  }

  @Test
  void aStopWaitsForTheAcknowledgement() {
    TestClient worker = connect(machine, new Line(1 << 16, 1 << 16, 20_000, 0));
    worker.call("BRPOP", "jobs", "0");
    pass(100);
    ask("LPUSH", "jobs", "job");
    restartServer(serverSettings());

    assertEquals("[jobs, job]", worker.reply());
    assertEquals(":0", ask("LLEN", "jobs"));
  }
}
