package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Reply;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedLoop;

/** Replica 2 has the subscribers, and needs seconds for a burst of their messages. */
final class PublishersTest extends SimulatedFixture {
  private static final int SUBSCRIBERS = 64;
  private static final int BURST = 500;

  /** Far less than the burst takes, and than a silent replica is awaited. */
  private static final long SOON_MS = 400;

  private final List<RedisConnection> subscribers = new ArrayList<>();
  private long received;

  @Override
  public WorldSettings worldSettings() {
    return withClientMemory(threeReplicas(), 4 * MIB);
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, 1024, MIB / 4, 48 * MIB, 64, 256);
  }

  private RedisConnection at(int replica) {
    return network().connect(machine(replica), Line.FAST);
  }

  private void subscribe(String... request) {
    for (int i = 0; i < SUBSCRIBERS; i++) {
      RedisConnection subscriber = at(2);
      subscribers.add(subscriber);
      subscriber.onMessage(
          reply -> (received += Replies.text(reply, 0).equals("message") ? 1 : 0) >= 0);
      subscriber.send(request);
    }
    pass(100);
  }

  private static List<String> burstOf(int messages) {
    return List.of("EVAL", "for i = 1, " + messages + " do redis.call('publish', 'a', i) end", "0");
  }

  private void beginBurst() {
    subscribe("SUBSCRIBE", "a", "__keyspace@0__:watched");
    machine.process().orElseThrow().loop().setSpeed(new SimulatedLoop.Speed(100_000, 0));
    at(1).send(burstOf(BURST), reply -> {});
    elapse(SOON_MS);
  }

  /** Unlike {@link #pass}, it does not wait until the replicas are idle. */
  private void elapse(long ms) {
    world.timeline().run(world.timeline().now() + 1_000 * ms);
  }

  private List<String> send(RedisConnection client, String... requests) {
    List<String> replies = new ArrayList<>();
    Stream.of(requests)
        .forEach(each ->
            client.send(List.of(each.split(" ")), reply -> replies.add(Replies.show(reply))));
    return replies;
  }

  private void assertBurstGoesOn() {
    assertTrue(received < SUBSCRIBERS * BURST / 2, received + " messages have arrived");
  }

  @ParameterizedTest
  @CsvSource({
    "1, PUBLISH a text",
    "2, PUBLISH a text",
    "3, PUBLISH a text",
    "3, 'EVAL return(redis.call(\"publish\",\"a\",1)) 0'",
    "3, MULTI; PUBLISH a text; EXEC"
  })
  void aWriteWithSubscribersWaitsForTheBacklogForASecondAtMost(int replica, String requests) {
    beginBurst();
    String[] all = requests.split("; ");

    List<String> replies = send(at(replica), all);

    elapse(900);
    assertTrue(replies.size() < all.length);
    elapse(SOON_MS);
    assertEquals(all.length, replies.size());
    assertTrue(received < SUBSCRIBERS * BURST, "the backlog has lasted longer");
    await("all have their messages", () -> received == SUBSCRIBERS * (BURST + 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void writesWithoutSubscribersAreAnsweredAtOnce(int replica) {
    subscribe("PSUBSCRIBE", "*:unnamed");
    beginBurst();

    List<String> replies =
        send(at(replica), "PUBLISH b text", "SET other value", "SET key:unnamed value");
    elapse(SOON_MS);

    assertEquals(3, replies.size());
    assertBurstGoesOn();
  }

  @Test
  void aBusyChannelHoldsUpNeitherNotificationsNorFewSubscribers() {
    subscribe("PSUBSCRIBE", "__keyspace@0__:lock*");
    RedisConnection quiet = at(2);
    quiet.onMessage(reply -> true);
    send(quiet, "SUBSCRIBE quiet");
    beginBurst();

    List<String> replies = send(at(3), "SET lock mine", "PEXPIRE lock 9000", "PUBLISH quiet text");
    elapse(SOON_MS);

    assertEquals(3, replies.size());
    assertBurstGoesOn();
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis.call('publish', 'quiet', i)", "redis.call('set', 'lock', i)"})
  void messagesWithOneSubscriberSlowTheirWritesOnceTheyPileUp(String write) {
    RedisConnection quiet = at(2);
    quiet.onMessage(reply -> true);
    send(quiet, "SUBSCRIBE quiet __keyspace@0__:lock");
    beginBurst();
    RedisConnection client = at(3);
    List<String> script = List.of("EVAL", "for i = 1, 1200 do " + write + " end", "0");
    List<Reply> replies = new ArrayList<>();

    client.send(script, replies::add);
    elapse(1_500);
    client.send(script, replies::add);
    elapse(SOON_MS);

    assertEquals(1, replies.size());
    await("the second write is answered", () -> replies.size() == 2);
  }

  @Test
  void whileNotificationsPileUpOnlyAFastWriterWaits() {
    RedisConnection monitor = at(2);
    monitor.onMessage(reply -> true);
    send(monitor, "PSUBSCRIBE __keyspace@0__:lock*");
    ask("SET", "lock", "mine");
    beginBurst();
    at(3).send("EVAL", "for i = 1, 1200 do redis.call('set', 'lock2', i) end", "0");
    elapse(1_500);

    List<String> flood =
        send(at(3), Collections.nCopies(1_500, "SET lock3 x").toArray(String[]::new));
    List<String> renewals = send(at(3), "PEXPIRE lock 9000", "PEXPIRE lock 9000");
    elapse(SOON_MS);

    assertEquals(2, renewals.size());
    assertTrue(flood.size() < 1_500, flood.size() + " writes are answered");
    await("the flood is answered", () -> flood.size() == 1_500);
  }

  @Test
  void notificationsWithoutSubscribersTakeNoMemoryBehindABacklog() {
    beginBurst();

    RedisConnection writer = at(3);
    for (int i = 0; i < 10; i++) {
      writer.send("EVAL", "for i = 1, 2000 do redis.call('set', 'other', i) end", "0");
      elapse(200);
    }

    await("all have their messages", () -> received == SUBSCRIBERS * BURST);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"GET lock", "PING", "SUBSCRIBE other", "PSUBSCRIBE *", "SYNOD VERSION lock"})
  void aSubscriberOfAQuietChannelRenewsItsLockAtOnce(String before) {
    RedisConnection holder = at(2);
    send(holder, "HELLO 3", "SUBSCRIBE quiet", "SET lock mine");
    pass(1_000); // the scheduler takes a new connection for a busy one
    beginBurst();

    List<String> replies = send(holder, before, "PEXPIRE lock 10000");
    elapse(2 * SOON_MS);

    assertEquals(2, replies.size());
    assertBurstGoesOn();
  }

  /** A new connection is not among the light ones, however cheap its requests are. */
  @Test
  void aNewSubscriberOfAQuietChannelWaitsNoLongerThanAnotherNewClient() {
    RedisConnection holder = at(2);
    RedisConnection plain = at(2);
    send(holder, "HELLO 3", "SUBSCRIBE quiet", "SET lock mine");
    beginBurst();

    long ofSubscriber = msUntilReply(holder, "PEXPIRE lock 10000");
    long ofOther = msUntilReply(plain, "PEXPIRE lock 10000");

    assertTrue(ofSubscriber <= 2 * ofOther, ofSubscriber + " ms, and " + ofOther + " ms");
    assertBurstGoesOn();
  }

  private long msUntilReply(RedisConnection client, String request) {
    List<String> replies = send(client, request);
    long ms = 0;
    for (; replies.isEmpty() && ms < 10_000; ms++) {
      elapse(1);
    }
    return ms;
  }

  @Test
  void aNewSubscriberOfABusyChannelSkipsItsBacklog() {
    RedisConnection late = at(2);
    List<String> messages = new ArrayList<>();
    late.onMessage(
        reply -> Replies.text(reply, 0).equals("message") && messages.add(Replies.text(reply, 2)));
    pass(1_000); // the scheduler takes a new connection for a busy one
    beginBurst();

    List<String> replies = send(late, "SUBSCRIBE a");
    elapse(2 * SOON_MS);

    assertEquals(1, replies.size());
    assertBurstGoesOn();
    send(at(1), "PUBLISH a later");
    await("all have their messages", () -> received == SUBSCRIBERS * (BURST + 1));
    pass(100);
    assertEquals(List.of("later"), messages);
  }

  @Test
  void aReplicaThatDiesWithABacklogHoldsAReplyForASecond() {
    beginBurst();
    List<String> replies = send(at(3), "PUBLISH a text");
    elapse(SOON_MS);
    assertEquals(List.of(), replies);

    machine.kill("by the test");
    elapse(1_300);

    assertEquals(1, replies.size());
    machine.start();
  }

  @Test
  void aPublisherDoesNotWaitForAReplicaThatHasKeptUpForASecond() {
    beginBurst();
    await("all have their messages", () -> received == SUBSCRIBERS * BURST);
    pass(1_500);
    machine.pause(1_000_000);

    List<String> replies = send(at(1), "PUBLISH a text");
    elapse(SOON_MS);

    assertEquals(1, replies.size());
  }

  @Test
  void aSubscriberThatDoesNotReadHoldsUpNoOther() {
    TestClient stalled = connect();
    stalled.call("SUBSCRIBE", "a").reply();
    subscribe("SUBSCRIBE", "a");
    TestClient publisher = connect();
    int messages = 2_000;

    publisher.readInBackground();
    publisher.send(("PUBLISH a " + "x".repeat(200) + "\r\n").repeat(messages));

    pass(1_000);
    assertEquals(SUBSCRIBERS * messages, received);
    assertTrue(stalled.holdsASocket());
  }

  @Test
  void messagesThatFillTheMemoryCloseOnlyTheirOwnSubscribers() {
    RedisConnection quiet = at(2);
    send(quiet, "SUBSCRIBE quiet");
    beginBurst();

    for (int i = 0; i < 10; i++) {
      at(3).send(burstOf(1_500), reply -> {});
      elapse(50);
    }
    pass(2_000);

    assertFalse(subscribers.stream().anyMatch(RedisConnection::isOpen));
    assertTrue(quiet.isOpen());
    assertTrue(takeLog().toString().contains("more messages wait than the replica's memory holds"));
  }
}
