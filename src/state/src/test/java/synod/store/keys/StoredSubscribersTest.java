package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.commands.Topic.Kind.CHANNEL;
import static synod.commands.Topic.Kind.PATTERN;
import static synod.commands.Topic.Kind.SHARD;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.Subscribers.Count;
import synod.store.tables.RestoreOffset;

final class StoredSubscribersTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private static Count count(Topic.Kind kind, String name, int subscribers) {
    return new Count(new Topic(kind, Bytes.utf8(name)), subscribers);
  }

  private long report(int replica, long registration, Count... counts) {
    var report = new Command.Subscribers(new ReplicaId(replica), registration, List.of(counts));
    return ((Reply.Int) ((Answer.Replied) state.applyOne(report)).reply()).value();
  }

  private String say(String request) {
    return shown(state.call(request));
  }

  @Test
  void addsUpTheReplicas() {
    report(1, 0, count(CHANNEL, "b", 2), count(PATTERN, "*", 1), count(SHARD, "b", 7));
    report(2, 0, count(CHANNEL, "b", 1), count(CHANNEL, "a", 1), count(PATTERN, "*", 1));
    say("flushall");

    assertEquals("5", say("publish b x"));
    assertEquals("7", say("spublish b x"));
    assertEquals("0", say("publish +switch-master x"));
    assertEquals("3", say("eval return~redis.call('publish','a','x') 0"));
    assertEquals("1", say("eval return~redis.call('pubsub','numpat') 0"));
    assertEquals("[a b]", say("pubsub channels"));
    assertEquals("[b]", say("pubsub channels b*"));
    assertEquals("[b]", say("pubsub shardchannels"));
    assertEquals("[b 3 c 0]", say("pubsub numsub b c"));
    assertEquals("[b 7]", say("pubsub shardnumsub b"));
    assertEquals("1", say("pubsub numpat"));
  }

  @Test
  void aLateEndLeavesTheCountsOfALaterRegistration() {
    long first = report(1, 0, count(CHANNEL, "a", 1), count(CHANNEL, "b", 1));
    long second = report(1, 0, count(CHANNEL, "a", 2));

    report(1, first);
    assertEquals("[a 2 b 0]", say("pubsub numsub a b"));
    report(1, second);
    assertEquals("[]", say("pubsub channels"));
    assertEquals(0, report(1, second, count(CHANNEL, "a", 3)));
    assertEquals("0", say("publish a x"));
  }

  @Test
  void aRestoredStoreHasNoSubscribers() {
    report(1, 0, count(CHANNEL, "a", 1), count(PATTERN, "*", 1));

    StateRepair.startEpoch(new RestoreOffset(1), state.store.tables());
    state.reopen();

    assertEquals("[a 0]", say("pubsub numsub a"));
    assertTrue(state.machine().registrations().isEmpty());
    assertTrue(state.machine().audit().isUsable());
  }

  @Test
  void theLevelBeforeHasNoShardedMessages() {
    assertEquals(
        List.of(
            new Answer.Replied(new Reply.Int(0)),
            new Answer.Refused("ERR unknown command 'spublish'")),
        state.applyAt(Level.SUBSCRIBERS - 1, command("publish a x"), command("spublish a x")));
  }

  /** The quota of a message would end before the last pattern if it visited them all. */
  @Test
  void aMessageSkipsThePatternsOfOtherRoomsAtEachReplica() {
    for (int replica = 1; replica <= 2; replica++) {
      report(
          replica,
          0,
          IntStream.range(0, 1000)
              .mapToObj(room -> count(PATTERN, "*:room:" + room, 1))
              .toArray(Count[]::new));
    }
    String publish = "publish " + "a".repeat(30_000) + ":room:999 x";

    assertEquals("2", say(publish));
  }

  @Test
  void aMessageSpendsBoundedWorkOnPatterns() {
    String slow = "*" + "a".repeat(60) + "[ab]*";
    report(
        1,
        0,
        IntStream.range(0, 100)
            .mapToObj(i -> count(PATTERN, slow + "*".repeat(i), 1))
            .toArray(Count[]::new));

    assertEquals("100", say("publish " + "a".repeat(61) + " x"));
    String late = ("a".repeat(59) + "c").repeat(500) + "a".repeat(61);
    assertTrue(Integer.parseInt(say("publish " + late + " x")) < 20);
  }
}
