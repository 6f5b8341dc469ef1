package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.tools.sim.script.Knob;

/** {@code XREAD} and {@code XREADGROUP} with {@code BLOCK}. */
final class WaitingForStreamsTest extends SimulatedFixture {
  private TestClient consumer(String group, String name) {
    return waiting(
        "XREADGROUP", "GROUP", group, name, "COUNT", "1", "BLOCK", "0", "STREAMS", "s", ">");
  }

  @Test
  void allReadersGetANewEntryWithoutASlot() {
    ask("XADD", "s", "1", "f", "old");
    long before = loggedCommands();
    try (TestClient first = waiting("XREAD", "BLOCK", "0", "STREAMS", "other", "s", "$", "$");
        TestClient second = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "1");
        TestClient ahead = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "2")) {
      ask("XADD", "s", "2", "f", "new");
      assertEquals("[[s, [[2-0, [f, new]]]]]", first.reply());
      assertEquals("[[s, [[2-0, [f, new]]]]]", second.reply());

      ask("XADD", "s", "3", "f", "last");
      assertEquals("[[s, [[3-0, [f, last]]]]]", ahead.reply());
    }
    assertEquals(before + 2, loggedCommands());
  }

  /** The reply is too large for one pass of the event loop, so it comes from a frozen state. */
  @Test
  void aReaderGetsVeryManyNewEntriesAtOnce() {
    TestClient reader = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "$");
    ask("EVAL", "for i = 1, 3000 do redis.call('xadd', 's', i, 'f', ('x'):rep(3000)) end", "0");

    assertEquals(ask("XREAD", "STREAMS", "s", "0"), reader.reply());
    assertEquals(":3000", ask("XLEN", "s"));
  }

  @Test
  void aPlusIsTheNewestEntryAndWaitsOnlyForAnEmptyStream() {
    try (TestClient reader = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "+")) {
      ask("EVAL", "redis.call('xadd','s',1,'f','a') redis.call('xadd','s',2,'f','b')", "0");
      assertEquals("[[s, [[2-0, [f, b]]]]]", reader.reply());
    }
    ask("XDEL", "s", "2");
    assertEquals("[[s, [[1-0, [f, a]]]]]", ask("XREAD", "BLOCK", "0", "STREAMS", "s", "+"));
  }

  @Test
  void eachGroupGivesAnEntryToTheConsumerThatHasWaitedLongest() {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    ask("XGROUP", "CREATE", "s", "h", "$");
    try (TestClient first = consumer("g", "z");
        TestClient second = consumer("g", "a");
        TestClient other = consumer("h", "a")) {
      long before = loggedCommands();
      ask("XADD", "s", "1", "f", "v");
      assertEquals("[[s, [[1-0, [f, v]]]]]", first.reply());
      assertEquals("[[s, [[1-0, [f, v]]]]]", other.reply());
      assertEquals(before + 3, loggedCommands());

      ask("XGROUP", "SETID", "s", "g", "0");
      assertEquals("[[s, [[1-0, [f, v]]]]]", second.reply());
    }
    assertEquals("[:1, 1-0, 1-0, [[a, 1]]]", ask("XPENDING", "s", "g"));
  }

  @Test
  void onlyTheFirstOfQuickWaitsOfAConsumerCostsASlot() {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    long before = loggedCommands();
    for (int i = 0; i < 3; i++) {
      assertEquals(
          "nil array", ask("XREADGROUP", "GROUP", "g", "c", "BLOCK", "1", "STREAMS", "s", ">"));
    }

    assertEquals(before + 1, loggedCommands());
    assertTrue(ask("XINFO", "CONSUMERS", "s", "g").startsWith("[[name, c, "));
  }

  @Test
  void aConsumerThatPollsInVainIsNotIdleForLong() {
    startAnew(worldSettings().with(Knob.LEARNERS, 1)); // such a world has rare heartbeats
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    long before = loggedCommands();
    for (int i = 0; i < 16; i++) {
      ask("XREADGROUP", "GROUP", "g", "c", "BLOCK", "500", "STREAMS", "s", ">");
      String idle = ask("XINFO", "CONSUMERS", "s", "g").replaceAll(".*, idle, :(\\d+).*", "$1");
      assertTrue(Long.parseLong(idle) < 1600, idle);
    }

    assertTrue(loggedCommands() <= before + 1 + 8, "the first poll, and then one write a second");
  }

  @Test
  void idleConsumersShareTheirSlotsAndNoneIsIdleForLong() {
    restartServer(ExampleSettings.of(ExampleSettings.DEFAULTS.limits()));
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    List<TestClient> consumers = Stream.generate(this::connect).limit(400).toList();
    pollInTurn(consumers);
    long before = loggedSlots();
    for (int round = 0; round < 3; round++) {
      pollInTurn(consumers);
      assertTrue(longestIdleMs(400) < 3100);
    }

    long slots = loggedSlots() - before;
    assertTrue(slots <= 18, slots + " slots for 1,200 polls in six seconds");
  }

  @Test
  void thePollsOfIdleConsumersDoNotDelayAJob() {
    restartServer(ExampleSettings.of(ExampleSettings.DEFAULTS.limits()));
    onLoop(() -> replica.delaySyncs(Duration.ofMillis(20)));
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    List<TestClient> consumers = Stream.generate(this::connect).limit(1000).toList();
    consumers.forEach(each -> each.send(poll(consumers.indexOf(each), 1000)));
    pass(2100);
    consumers.forEach(each -> each.send(poll(consumers.indexOf(each), 5000)));
    TestClient producer = connect();
    TestClient worker = connect();

    long longestMs = 0;
    for (long end = nowMs() + 2000; nowMs() < end; ) {
      worker.send("BRPOP jobs 0\r\n");
      long began = nowMs();
      producer.ask("LPUSH jobs a");
      assertEquals("[jobs, a]", worker.reply());
      longestMs = Math.max(longestMs, nowMs() - began);
    }

    assertTrue(longestMs < 5 * 20, longestMs + " ms for two writes of two syncs each");
    assertTrue(longestIdleMs(1000) < 2100);
  }

  private static String poll(int consumer, int ms) {
    return "XREADGROUP GROUP g c" + consumer + " BLOCK " + ms + " STREAMS s >\r\n";
  }

  private long longestIdleMs(int consumers) {
    Matcher idle = Pattern.compile("idle, :(\\d+)").matcher(ask("XINFO", "CONSUMERS", "s", "g"));
    List<Long> times = idle.results().map(each -> Long.parseLong(each.group(1))).toList();
    assertEquals(consumers, times.size());
    return Collections.max(times);
  }

  private long nowMs() {
    return world.timeline().now() / 1000;
  }

  /** Takes two seconds, in which each consumer begins one poll. */
  private void pollInTurn(List<TestClient> consumers) {
    for (int i = 0; i < consumers.size(); i++) {
      consumers.get(i).send(poll(i, 1990));
      pass(2000 / consumers.size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"XGROUP DESTROY s g", "DEL s", "RENAME s t", "FLUSHALL"})
  void theEndOfAGroupEndsTheWaitsOfItsConsumers(String end) {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    TestClient first = consumer("g", "a");
    TestClient second = consumer("g", "b");
    ask(end.split(" ", -1));

    assertTrue(first.reply().startsWith("-NOGROUP"));
    assertTrue(second.reply().startsWith("-NOGROUP"));
  }

  /** The consumer is known, and its second poll waits for the replica's next report. */
  private TestClient pollingAgain() {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    TestClient worker = connect();
    assertEquals("nil array", worker.send(poll(1, 1500)).reply());
    pass(300);
    worker.send(poll(1, 1500));
    pass(50);
    return worker;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "XGROUP DELCONSUMER s g c1",
        "MULTI; XGROUP DESTROY s g; XGROUP CREATE s g $; EXEC",
        "MULTI; DEL s; XGROUP CREATE s g $ MKSTREAM; EXEC",
        "MULTI; FLUSHALL; XGROUP CREATE s g $ MKSTREAM; EXEC"
      })
  void aPollDoesNotBringItsDeletedConsumerBack(String deletion) {
    startAnew(threeReplicas());
    for (int id = 1; id <= 3; id++) {
      ask("DEL", "s");
      TestClient worker = pollingAgain();
      TestClient admin = connect(machine(id), network().drawLine());
      Stream.of(deletion.split("; ", -1)).forEach(admin::ask);

      assertEquals("nil array", worker.reply());
      assertEquals("[]", ask("XINFO", "CONSUMERS", "s", "g"));
    }
  }

  @Test
  void aReportThatIsOnItsWayDoesNotBringTheConsumerBack() {
    TestClient worker = pollingAgain();
    Command deletion = Command.Call.of("XGROUP", "DELCONSUMER", "s", "g", "c1");
    List<Command> overtaken = new ArrayList<>();
    tap.surroundNextWrite(
        report -> {
          overtaken.add(report);
          return deletion;
        },
        Command.Call.of("PING"));
    await("the replica reports the poll", () -> tap.held() == 1);
    tap.releaseAll();

    assertEquals("nil array", worker.reply());
    assertEquals(1, overtaken.size());
    assertEquals("[]", ask("XINFO", "CONSUMERS", "s", "g"));
  }

  @Test
  void aGroupThatIsCreatedAgainAtOnceHasNoneOfTheOldConsumers() {
    onLoop(() -> replica.delaySyncs(Duration.ofMillis(20)));
    TestClient worker = pollingAgain();
    TestClient admin = connect().send("XGROUP DESTROY s g\r\n");
    pass(10);
    admin.send("XGROUP CREATE s g $\r\n");

    assertTrue(worker.reply().startsWith("-NOGROUP"));
    assertEquals(":1 +OK", admin.reply() + " " + admin.reply());
    assertEquals("[]", ask("XINFO", "CONSUMERS", "s", "g"));
  }

  /** As in Redis. */
  @Test
  void aDeletedConsumerThatStillWaitsGetsTheNextEntry() {
    TestClient worker = pollingAgain();
    ask("XGROUP", "DELCONSUMER", "s", "g", "c1");
    pass(1200);
    ask("XADD", "s", "1", "f", "job");

    assertEquals("[[s, [[1-0, [f, job]]]]]", worker.reply());
  }

  @Test
  void aWrongRequestDoesNotWait() {
    ask("SET", "text", "x");

    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "text", "$").startsWith("-WRONGTYPE"));
    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "s", "x").startsWith("-ERR Invalid stream"));
    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "s").startsWith("-ERR Unbalanced"));
    assertEquals("-ERR timeout is negative", ask("XREAD", "BLOCK", "-1", "STREAMS", "s", "$"));
  }

  @Test
  void aReaderThatHasLostItsRightsGetsNoEntry() {
    ask("ACL", "SETUSER", "shop", "on", "nopass", "~s", "+@all");
    TestClient client = connect();
    assertEquals("+OK", client.call("AUTH", "shop", "x").reply());
    beginWait(client, "XREAD", "BLOCK", "0", "STREAMS", "s", "$");
    ask("ACL", "SETUSER", "shop", "resetkeys");
    ask("XADD", "s", "1", "f", "secret");

    assertTrue(client.reply().startsWith("-NOPERM"));
  }
}
