package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** {@code SYNOD CHANGES} while the replica of the client fails or is behind. */
final class ChangesFailoverTest extends WatchFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  private TestClient atLeader() {
    return connect(machine(1), Line.FAST);
  }

  @Test
  void aReplicaThatIsBehindNeitherGoesBackNorMissesAnAcknowledgedWrite() {
    TestClient client = connect();
    TestClient other = atLeader();
    world.network().isolate(machine.self());
    other.ask("SET p1 a");
    long version = version(other.ask("SYNOD CHANGES PREFIX p FROM $"));
    other.ask("SET p2 b");

    client.send("SYNOD CHANGES PREFIX p FROM " + version + "\r\n");
    pass(20);
    assertFalse(client.hasReply());
    world.network().heal();

    assertEquals("set p2 b", changes(client.reply()));
  }

  @Test
  void aWriteAtTheLeaderWakesAClientOfAFollowerAtOnce() {
    TestClient client = blocked("SYNOD CHANGES p FROM $ BLOCK 0");
    pass(30_000);

    atLeader().ask("SET p a");

    pass(20);
    assertTrue(client.hasReply());
  }

  @Test
  void aReplicaThatIsCutOffSendsItsClientAway() {
    TestClient client = blocked("SYNOD CHANGES p FROM $ BLOCK 0");

    world.network().isolate(machine.self());

    assertTrue(client.isClosedByServer());
  }

  @Test
  void aQuietPrefixSurvivesAFailoverAfterMoreWritesThanTheHistoryHolds() {
    long start = nextVersion();
    long version = start;
    TestClient client = blocked("SYNOD CHANGES PREFIX p FROM " + version + " BLOCK 0");
    TestClient writer = atLeader();
    int replies = 0;
    for (int i = 0; i < 40; i++) {
      writer.call("SET", "q", String.valueOf(i % 10).repeat(MIB / 2)).reply();
      pass(200);
      if (client.hasReply()) {
        replies++;
        version = version(client.reply());
        client.send("SYNOD CHANGES PREFIX p FROM " + version + " BLOCK 0\r\n");
      }
    }

    world.network().isolate(machine.self());
    writer.ask("SET p1 a");

    assertTrue(writer.ask("SYNOD CHANGES PREFIX p FROM " + start).startsWith("-TOOOLD"));
    assertEquals("set p1 a", changes(writer.ask("SYNOD CHANGES PREFIX p FROM " + version)));
    assertTrue(replies <= 5, replies + " replies");
  }

  @Test
  void aClientIsToldIfItsReplicaSkipsToASnapshot() {
    startAnew(threeReplicas().with(Knob.RETAIN, 4));
    TestClient client = blocked("SYNOD CHANGES p FROM $ BLOCK 0");
    TestClient writer = atLeader();
    world.network().isolate(machine.self());
    writer.ask("SET p missed");
    while (machine(1).disk().truncated() <= machine.state().applied()) {
      writer.ask("INCR n");
    }

    world.network().heal();

    assertTrue(client.reply().startsWith("-TOOOLD"));
  }
}
