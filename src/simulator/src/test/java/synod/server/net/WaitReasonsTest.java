package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.diagnostics.Contact;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.server.net.DepartureTest.End;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedLoop;

/**
 * Each reason for which a write waits, with each way in which its client leaves. {@code
 * LateWritesTest} has the reasons that need a paused process.
 */
final class WaitReasonsTest extends SimulatedFixture {
  private static final String WRITE = frame("SET", "k", "old");
  private static final String MEGABYTE = "x".repeat(1_000_000);

  /** Its value of {@code waits-for}, and the guard that drops the write if its client leaves. */
  enum Reason {
    ORDER("order", ""),
    SLICE("", ""),
    IN_FLIGHT("in-flight", ""),
    LONG_COMMANDS("long-commands", ""),
    COMMAND_MEMORY("command-memory", ""),
    ANSWER_MEMORY("answer-memory", ""),
    THROUGHPUT("throughput", ""),
    RIGHTS("hold", ""),
    MESSAGES("hold", ""),
    CATCH_UP("hold", ""),
    KEY("order", "guard_blocked:1"),
    CLIENT_PAUSE("hold", "guard_blocked:1"),
    STARTUP("hold", "guard_outage:1"),
    CUT_OFF("hold", "guard_cut_off:1");

    final String label;
    final String guard;

    Reason(String label, String guard) {
      this.label = label;
      this.guard = guard;
    }
  }

  static Stream<Arguments> pairs() {
    return Stream.of(Reason.values())
        .flatMap(reason -> Stream.of(End.values()).map(end -> Arguments.of(reason, end)));
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  /** Returns a client whose write of the key {@code k} waits. */
  private TestClient waitingFor(Reason reason) {
    switch (reason) {
      case ORDER, IN_FLIGHT, LONG_COMMANDS -> tap.hold();
      case RIGHTS -> {
        startAnew(threeReplicas());
        machine(1).pause(300_000);
      }
      case COMMAND_MEMORY -> {
        startWithClientMemory(4 * MIB);
        tap.hold();
        others(1, "SET", "a", MEGABYTE);
      }
      case ANSWER_MEMORY -> {
        startWithClientMemory(4 * MIB);
        ask("SET", "a", MEGABYTE);
        tap.hold();
        others(4, "GETEX", "a", "PERSIST");
      }
      case THROUGHPUT -> {
        startAnew(worldSettings().with(Knob.DISK_RATE, 1_000));
        others(4, "SET", "a", MEGABYTE);
      }
      case SLICE, MESSAGES -> setCostOfACall(100_000);
      case CATCH_UP -> {
        tap.endWith(NotDone.of(Cause.NO_QUORUM));
        restartServer(serverSettings());
        tap.resume();
        tap.hold();
      }
      case CUT_OFF -> {
        startAnew(threeReplicas());
        pass(2_000);
        world.network().isolate(replica.self());
        await("it is in doubt", () -> replica.contact() == Contact.IN_DOUBT);
        pass(50);
      }
      case KEY -> {}
      case CLIENT_PAUSE -> ask("CLIENT", "PAUSE", "60000", "WRITE");
      case STARTUP -> {
        tap.hold();
        restartServer(serverSettings());
      }
    }
    String before =
        switch (reason) {
          case ORDER -> frame("INCR", "n") + frame("HELLO", "2");
          case IN_FLIGHT -> frame("INCR", "n").repeat(600);
          case LONG_COMMANDS -> frame("EVAL", "return 1", "0") + frame("EVAL", "return 2", "0");
          case ANSWER_MEMORY -> frame("GETEX", "a", "PERSIST");
          case COMMAND_MEMORY, THROUGHPUT -> frame("SET", "b", "x".repeat(10_000));
          case RIGHTS -> frame("CONFIG", "SET", "notify-keyspace-events", "");
          case KEY -> frame("BLPOP", "jobs", "0");
          case SLICE -> "ECHO a\r\n".repeat(3_000);
          case MESSAGES -> frame("UNSUBSCRIBE");
          case CUT_OFF -> frame("PING"); // as Redisson greets
          case CLIENT_PAUSE, STARTUP, CATCH_UP -> "";
        };
    TestClient client = reason == Reason.MESSAGES ? subscriberBehindABurst() : connect();
    client.send(before + WRITE);
    pass(50);
    return client;
  }

  private void setCostOfACall(long nanos) {
    machine.process().orElseThrow().loop().setSpeed(new SimulatedLoop.Speed(nanos, 0));
  }

  private TestClient subscriberBehindABurst() {
    TestClient subscriber = connect();
    subscriber.ask("SUBSCRIBE a");
    ask("EVAL", "for i = 1, 3000 do redis.call('publish', 'a', i) end", "0");
    return subscriber;
  }

  private void others(int clients, String... request) {
    for (int i = 0; i < clients; i++) {
      connect().call(request).readInBackground();
    }
  }

  private void endAllWaits() {
    tap.releaseAll();
    world.network().heal();
    ask("CLIENT", "UNPAUSE");
    ask("LPUSH", "jobs", "job");
    pass(20_000);
  }

  private List<String> guards() {
    return ask("INFO", "stats").lines().filter(line -> line.matches("guard_\\w+:[^0].*")).toList();
  }

  @ParameterizedTest
  @EnumSource
  void theWriteOfAClientThatStaysRunsAfterItsWait(Reason reason) {
    TestClient client = waitingFor(reason);
    List<String> clients = ask("CLIENT", "LIST").lines().toList();
    String line = clients.get(clients.size() - 2);
    assertEquals(reason.label, line.replaceAll(".* lib-ver=( waits-for=)?", ""), line);

    client.readInBackground();
    endAllWaits();

    assertEquals("old", ask("GET", "k"));
    assertFalse(client.isClosedByServer());
    assertEquals(List.of(), guards());
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void theReasonDecidesWhetherTheWriteOfAClientThatLeavesRuns(Reason reason, End end) {
    TestClient client = waitingFor(reason);

    end.accept(client);
    client.readInBackground();
    endAllWaits();

    assertEquals(reason.guard.isEmpty() ? "old" : "nil", ask("GET", "k"));
    assertEquals(reason.guard, String.join(" ", guards()));
    assertFalse(client.holdsASocket());
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void theWriteOfAClientThatHasLeftNeverReplacesItsNextOne(Reason reason, End end) {
    TestClient client = waitingFor(reason);
    end.accept(client);
    client.readInBackground();

    TestClient again = connect().call("SET", "k", "new");
    endAllWaits();

    assertEquals("+OK", again.reply());
    assertEquals("new", ask("GET", "k"));
  }
}
