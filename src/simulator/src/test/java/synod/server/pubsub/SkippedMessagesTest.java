package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** The subscribers of a replica that catches up from a snapshot. */
final class SkippedMessagesTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.RETAIN, 3);
  }

  private TestClient subscriber(String... channels) {
    TestClient client = connect();
    for (String channel : channels) {
      client.ask("SUBSCRIBE " + channel);
    }
    return client;
  }

  private void skipToASnapshot() {
    TestClient elsewhere = connect(machine(1), Line.FAST);
    world.network().isolate(machine.self());
    while (machine(1).disk().truncated() <= machine.state().applied()) {
      elsewhere.ask("INCR k");
    }
    long missed = machine(1).state().applied();
    world.network().heal();
    await("it has caught up", () -> machine.state().applied() >= missed);
  }

  @Test
  void onlyASubscriberThatNeedsNoLogStays() {
    TestClient ofLeaders = subscriber("+switch-master");
    TestClient ofNews = subscriber("news");
    TestClient ofBoth = subscriber("+switch-master", "news");

    skipToASnapshot();

    assertTrue(ofNews.isClosedByServer());
    assertTrue(ofBoth.isClosedByServer());
    assertEquals("[pong, ]", ofLeaders.ask("PING"));
  }
}
