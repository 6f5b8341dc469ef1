package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome;
import synod.tools.sim.net.Line;

/** What the clients of one replica see of the subscribers of all. */
final class SubscriberCountsTest extends SimulatedFixture {
  @Test
  void countsTheSubscribersOfOtherReplicasAlsoInATransaction() {
    startAnew(threeReplicas());
    connect(machine(1), Line.FAST).ask("SUBSCRIBE a");
    connect(machine(3), Line.FAST).ask("SUBSCRIBE a");
    TestClient client = connect();
    TestClient other = connect();
    client.ask("SUBSCRIBE a");

    other.send("MULTI\r\nPUBLISH a x\r\nPUBSUB NUMSUB a\r\nEXEC\r\n");

    assertEquals("+OK+QUEUED+QUEUED", other.reply() + other.reply() + other.reply());
    assertEquals("[:3, [a, :3]]", other.reply());
    assertEquals("[message, a, x]", client.ask("UNSUBSCRIBE"));
    assertEquals("[unsubscribe, a, :0]", client.reply());
    assertEquals(":2", other.ask("PUBLISH a y"));
  }

  @Test
  void theCountsOfAllNodesAddUpForAClientOfACluster() {
    startAnew(threeReplicas());
    lead(1);
    connect(machine(1), Line.FAST).ask("SUBSCRIBE a");
    connect(machine(3), Line.FAST).ask("SUBSCRIBE a");
    TestClient toMaster = connect(machine(1), Line.FAST);
    TestClient toFollower = connect(machine(2), Line.FAST);
    toMaster.ask("READONLY");
    toFollower.ask("READONLY");

    for (int leader = 1; leader <= 2; leader++) {
      lead(leader);
      assertEquals("[a, :2]", toMaster.ask("PUBSUB NUMSUB a"));
      assertEquals("[a, :0]", toFollower.ask("PUBSUB NUMSUB a"));
    }
    assertEquals("[a]", toFollower.ask("PUBSUB CHANNELS"));
    toFollower.ask("READWRITE");
    assertEquals("[a, :2]", toFollower.ask("PUBSUB NUMSUB a"));
  }

  @Test
  void aMessageThatOvertakesTheReportFollowsTheConfirmation() {
    TestClient client = connect();
    TestClient other = connect();
    tap.hold();
    client.call("SUBSCRIBE", "a");
    assertHeld(1);
    other.call("PUBLISH", "a", "x");
    assertHeld(2);
    tap.releaseNewest();
    assertEquals(":0", other.reply());
    assertFalse(client.hasReply());
    tap.releaseAll();

    assertEquals("[subscribe, a, :1]", client.reply());
    assertEquals("[message, a, x]", client.reply());
  }

  @Test
  void aPipelineOfSubscriptionsSharesItsReports() {
    TestClient client = connect();
    TestClient other = connect();
    long before = loggedCommands();
    tap.hold();
    StringBuilder pipeline = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      pipeline.append("SUBSCRIBE ").append(i).append("\r\n");
    }
    client.send(pipeline.toString());
    assertHeld(1);
    other.call("PING").reply();
    tap.releaseAll();

    for (int i = 0; i < 20; i++) {
      assertEquals("[subscribe, " + i + ", :" + (i + 1) + "]", client.reply());
    }
    assertEquals(before + 2, loggedCommands());
  }

  @Test
  void aWriteBehindASubscriptionFindsItCounted() {
    TestClient client = connect();
    client.ask("HELLO 3");
    client.ask("SUBSCRIBE first");
    client.send("SUBSCRIBE a\r\nSUBSCRIBE b\r\nPUBLISH b x\r\nPUBSUB NUMSUB b\r\n");

    assertEquals("push[subscribe, a, :2]push[subscribe, b, :3]", client.reply() + client.reply());
    assertEquals(":1", client.reply());
  }

  @Test
  void aSubscriptionGetsNoNotificationOfAnEarlierWrite() {
    TestClient client = connect();
    client.ask("HELLO 3");
    client.send("SET k 1\r\nSUBSCRIBE __keyspace@0__:k\r\nDEL k\r\n");

    assertEquals("+OK", client.reply());
    assertEquals("push[subscribe, __keyspace@0__:k, :1]", client.reply());
    assertEquals(":1", client.reply());
    assertEquals("push[message, __keyspace@0__:k, del]", client.reply());
  }

  @Test
  void withoutAQuorumOnlyTheFirstSubscriptionWaits() {
    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_MEMBER));
    TestClient client = connect().call("SUBSCRIBE", "a");

    pass(2_900);
    assertFalse(client.hasReply());
    assertEquals("[subscribe, a, :1]", client.reply());

    assertTrue(client.call("SUBSCRIBE", "b").hasReply());
    assertEquals("[subscribe, b, :2]", client.reply());
  }

  @Test
  void shardedChannelsAreApartFromTheOthers() {
    TestClient client = connect();
    TestClient other = connect();
    client.call("PSUBSCRIBE", "*").reply();
    assertEquals("[ssubscribe, a, :1]", client.call("SSUBSCRIBE", "a").reply());

    assertEquals(":1", other.call("SPUBLISH", "a", "x").reply());
    assertEquals(":1", other.call("PUBLISH", "a", "y").reply());
    assertEquals("[]", other.call("PUBSUB", "CHANNELS").reply());
    assertEquals("[a]", other.call("PUBSUB", "SHARDCHANNELS").reply());
    assertTrue(other.call("CLIENT", "LIST").reply().contains(" sub=0 psub=1 ssub=1 "));

    assertEquals("[smessage, a, x]", client.reply());
    assertEquals("[pmessage, *, a, y]", client.reply());
    assertEquals("[sunsubscribe, a, :0]", client.call("SUNSUBSCRIBE").reply());
    assertEquals("[sunsubscribe, nil, :0]", client.call("SUNSUBSCRIBE").reply());
  }
}
