package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;

/** The events that subscribers get. {@code SameAsValkeyTest} compares those of all commands. */
final class NotificationsTest extends SimulatedFixture {
  private static final String EVENTS = "__keyevent@0__:";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ping              | set a 1 ex 9; persist a   | set a, expire a, persist a
          set a 1           | getex a persist; expire a 0 | del a
          set a 1           | rename a b                | rename_from a, rename_to b
          rpush a x         | lmove a b left right      | rpush b, lpop a, del a
          rpush a x         | lpop a                    | lpop a, del a
          rpush a x         | ltrim a 0 5; ltrim a 1 0  | ltrim a, ltrim a, del a
          sadd a x          | smove a b x               | srem a, del a, sadd b
          set a 1           | sinterstore a b; sinterstore a b | del a
          ping              | hmset a f 1; zincrby b 1 m | hset a, zincr b
          xadd a 1 f v      | xadd a maxlen 1 2 f v     | xadd a, xtrim a
          xgroup create a g 0 mkstream | xreadgroup group g c streams a > | xgroup-createconsumer a
          ping | multi; incr a; publish __keyevent@0__:own m; del a; exec | incrby a, own m, del a
          """)
  void aPatternGetsTheEventsOfRedis(String before, String requests, String events) {
    run(before);

    assertEquals(events, received(List.of("PSUBSCRIBE", EVENTS + "*"), requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          set a 1      | rename a b           | rename  | ''
          set a 1      | rename a b           | del     | ''
          set a 1 ex 9 | persist a            | expire  | ''
          rpush a x y  | lmove a b left right | lmove   | ''
          ping         | hmset a f 1          | hset    | hset a
          rpush a x    | lpop a               | del     | del a
          set a 1      | set a 2; set b 2     | new     | new b
          """)
  void aSubscriberOfOneEventGetsThoseOfRedisAndNew(
      String before, String requests, String channel, String events) {
    run(before);

    assertEquals(events, received(List.of("SUBSCRIBE", EVENTS + channel), requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *            |          | own m
          ?*:*         |          | own m
          *keyevent*   |          | set a, own m
          __*:[so]??   |          | set a, own m
          *event@?__:* |          | set a, own m
          *event*      | KEA      | set a, own m
          *event*      | KEA no 1 | own m
          *event*      | EA,A     | own m
          """)
  void aPatternThatDoesNotNameNotificationsGetsThemOnlyWhileTheyAreTurnedOn(
      String pattern, String settings, String events) {
    for (String flags : settings == null ? new String[0] : settings.split(",", -1)) {
      run("config set notify-keyspace-events " + flags);
    }
    TestClient other = connect();
    other.call("SUBSCRIBE", EVENTS + "expired").reply();

    String requests = "set a 1; publish " + EVENTS + "own m";
    assertEquals(events, received(List.of("PSUBSCRIBE", pattern), requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          E$   | set a, incrby a, setbit a
          Eg   | expire a, rename_from a, rename_to b, del l, del b
          El   | rpush l, lpop l
          Es   | sadd s
          Ehzt | hset h, zadd z, xadd x
          Enz  | new a, new b, new l, new s, new h, zadd z, new z, new x
          KA   | ''
          A    | ''
          """)
  void onlyTheClassesThatWereSetAreSent(String classes, String events) {
    run("config set notify-keyspace-events " + classes);

    String requests =
        "set a 1; incr a; setbit a 0 1; expire a 99; rename a b; rpush l x; lpop l; sadd s x;"
            + " hset h f v; zadd z 1 x; xadd x * f v; del b";
    assertEquals(events, received(List.of("PSUBSCRIBE", EVENTS + "*"), requests));
  }

  @Test
  void theClassesHoldAtEveryReplicaAndAfterItsRestart() {
    startAnew(threeReplicas());
    run("config set notify-keyspace-events xK");
    machine(3).kill("it restarts");
    machine(3).start();
    TestClient subscriber = connect(machine(3), Line.FAST);
    subscriber.ask("PSUBSCRIBE __key*");

    run("set a 1 px 100");

    assertEquals("[pmessage, __key*, __keyspace@0__:a, expired]", subscriber.reply());
    assertEquals(
        "[notify-keyspace-events, xK]", connect(machine(3), Line.FAST).ask("CONFIG GET notify-*"));
  }

  @Test
  void aUserThatIsNoOperatorOnlyAddsClasses() {
    run("config set notify-keyspace-events Kg; acl setuser app on nopass +@all -@operator");

    run("auth app any; config set notify-keyspace-events Ex");

    assertEquals("[notify-keyspace-events, gxKE]", ask("CONFIG", "GET", "notify-*"));
  }

  @Test
  void anUnknownClassIsRefused() {
    assertEquals(
        "-ERR CONFIG SET failed (possibly related to argument 'notify-keyspace-events') - Invalid"
            + " event class character. Use 'Ag$lshzxeKEtmdn'.",
        ask("CONFIG", "SET", "notify-keyspace-events", "KEA?"));
  }

  @Test
  void aScriptThatIsUndoneSendsNothing() {
    String tooLarge = "redis.call('ltrim','a',0,5)redis.call('incr','n')string.rep('x',2^29)";
    run("rpush a x");

    String events = received(List.of("PSUBSCRIBE", EVENTS + "*"), "eval " + tooLarge + " 0; del a");

    assertEquals("del a", events);
  }

  private void run(String requests) {
    TestClient client = connect();
    for (String request : requests.split("; ", -1)) {
      client.call(request.split(" ", -1)).reply();
    }
  }

  private String received(List<String> subscription, String requests) {
    TestClient subscriber = connect();
    subscriber.call(subscription.toArray(String[]::new)).reply();
    subscriber.call("SUBSCRIBE", "end").reply();
    run(requests + "; publish end now");
    List<String> events = new ArrayList<>();
    for (String got = subscriber.reply(); got.contains(EVENTS); got = subscriber.reply()) {
      String message = got.substring(got.lastIndexOf(EVENTS) + EVENTS.length(), got.length() - 1);
      events.add(String.join(" ", Arrays.asList(message.split(", ", -1))));
    }
    return String.join(", ", events);
  }
}
