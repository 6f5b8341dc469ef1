package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.heap.Account;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** Clients write faster than a disk of 1 MB/s takes it. */
final class BackpressureTest extends SimulatedFixture {
  private static final String VALUE = "x".repeat(10_000);

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  @Override
  public WorldSettings worldSettings() {
    return super.worldSettings().with(Knob.DISK_RATE, 1_000);
  }

  private TestClient load(String key, int writes) {
    TestClient client = connect();
    for (int i = 0; i < writes; i++) {
      client.call("SET", key + i, VALUE);
    }
    return client;
  }

  private boolean hasDropped() {
    return !ask("INFO", "stats").contains("guard_overload:0");
  }

  /** Each request is read together with its end, as after a wait in the queue of the port. */
  private void leaveUnseen(int seconds, long afterMs) {
    for (int round = 0; round < 2 * seconds; round++) {
      machine.pause(400_000);
      List<TestClient> clients = Stream.generate(this::connect).limit(10).toList();
      clients.forEach(client -> client.call("SET", "k", VALUE.repeat(10)));
      pass(afterMs);
      clients.forEach(TestClient::close);
      pass(500 - afterMs);
    }
  }

  @Test
  void clientsThatTimeOutBeforeTheyAreReadShowAnOverload() {
    leaveUnseen(8, 300);

    assertTrue(hasDropped());
  }

  @Test
  void clientsThatCloseAtOnceLoseNothingInThatTime() {
    leaveUnseen(8, 10);

    assertFalse(hasDropped());
    pass(10_000); // the backlog
  }

  @Test
  void aStreamOfWritesStaysAtItsClient() {
    load("k", 500);

    pass(1_000);

    long buffered = replica.accounts().used(Account.INPUT);
    assertTrue(buffered < MIB / 2, buffered + " bytes");
  }

  /** Each slot takes longer than the locks last. */
  @Test
  void aScriptSeesTheLockThatItsPipelineHasJustTaken() {
    startAnew(worldSettings().with(Knob.SYNC, 100_000));
    String script =
        "for i = 1, 30000 do end redis.call('incr', 'n') return redis.call('get', KEYS[1])";
    List<TestClient> clients = Stream.generate(this::connect).limit(20).toList();
    ask("EVAL", script, "1", "none");

    machine.pause(200_000);
    for (int i = 0; i < clients.size(); i++) {
      String lock = "lock" + i;
      clients
          .get(i)
          .send(frame("SET", lock, "mine", "PX", "50") + frame("EVAL", script, "1", lock));
    }
    machine.pause(0);

    clients.forEach(client -> assertEquals("+OK mine", client.reply() + " " + client.reply()));
  }

  /** The backlog stands for ten seconds, and one client after the other closes its side. */
  @Test
  void bulkLoadsThatCloseTheirSideAreNoOverload() {
    List<TestClient> loaders = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      loaders.add(load(i + ":", 120));
      loaders.get(i).readInBackground();
      loaders.get(i).closeItsSide();
      pass(800);
    }
    pass(10_000);

    assertEquals(":1200", ask("DBSIZE"));
  }

  @Test
  void aLastingOverloadIsCountedAndLoggedAndEnds() {
    for (int second = 0; second < 8; second++) {
      List<TestClient> clients = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        clients.add(connect().call("SET", "k", VALUE.repeat(10)));
      }
      pass(1_000);
      assertTrue(second > 4 || !hasDropped(), "a short burst is served in full");
      clients.forEach(TestClient::close);
    }
    assertTrue(hasDropped());
    assertTrue(takeLog().stream().anyMatch(line -> line.contains("is overloaded")));

    pass(1_000);
    assertEquals("+OK", ask("SET", "k", VALUE));
    pass(6_000);
    assertTrue(takeLog().stream().anyMatch(line -> line.contains("is no longer overloaded")));
  }
}
