package synod.server.net;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import synod.server.call.ServerSettings;
import synod.server.simulated.SimulatedClient;
import synod.server.simulated.SimulatedServer;

/** Each wait of a connection ends at its time, and not before. */
class TimeoutsTest {
  /** The server looks at its connections so often. */
  private static final Duration SWEEP = ofMillis(500);

  private final SimulatedServer server = new SimulatedServer(ServerSettings.of("127.0.0.1", 7001));
  private final SimulatedClient admin = server.connect();

  @Test
  void aStrangerHasThirtySecondsToLogIn() {
    admin.ask("ACL SETUSER default >secret");
    SimulatedClient stranger = server.connect();
    SimulatedClient late = server.connect();

    server.pass(ofSeconds(30));
    assertEquals("+OK", late.ask("AUTH secret"));
    assertFalse(stranger.isClosedByServer());
    server.pass(SWEEP);

    assertTrue(stranger.isClosedByServer());
    assertEquals("+PONG", late.ask("PING"));
    assertEquals("+PONG", admin.ask("PING"));
  }

  @Test
  void theIdleLimitClosesNoClientThatWaits() {
    SimulatedClient subscriber = server.connect();
    subscriber.ask("SUBSCRIBE news");
    SimulatedClient worker = server.connect().call("BLPOP jobs 0");
    assertEquals("+OK", admin.ask("CONFIG SET timeout 60"));

    server.pass(ofSeconds(60));
    assertFalse(admin.isClosedByServer());
    server.pass(SWEEP);

    assertTrue(admin.isClosedByServer());
    SimulatedClient producer = server.connect();
    producer.ask("PUBLISH news today");
    producer.ask("RPUSH jobs one");
    assertEquals("[message, news, today]", subscriber.reply());
    assertEquals("[jobs, one]", worker.reply());
  }

  @Test
  void aBlockingPopEndsAtItsTimeout() {
    admin.call("BLPOP jobs 20");

    server.pass(ofMillis(19_999));
    assertFalse(admin.hasReply());
    server.pass(ofMillis(2));

    assertEquals("nil array", admin.reply());
  }

  @Test
  void aPauseEndsAtItsTime() {
    assertEquals("+OK", admin.ask("CLIENT PAUSE 20000"));
    SimulatedClient paused = server.connect().call("SET k v");

    server.pass(ofMillis(19_999));
    assertFalse(paused.hasReply());
    server.pass(ofMillis(2));

    assertEquals("+OK", paused.reply());
  }

  @Test
  void aClientThatHasQuitHoldsItsSocketForFiveSecondsAtMost() {
    SimulatedClient leaving = server.connect();
    assertEquals("+OK", leaving.ask("QUIT"));

    server.pass(ofSeconds(5));
    assertTrue(leaving.holdsASocket());
    server.pass(SWEEP);

    assertFalse(leaving.holdsASocket());
  }

  @Test
  void aClientIsAsOldAndAsIdleAsTheClockOfTheLoopSays() {
    SimulatedClient other = server.connect();
    server.pass(ofSeconds(100));
    other.ask("CLIENT SETNAME other");
    server.pass(ofSeconds(7));

    assertTrue(admin.ask("CLIENT LIST").contains("name=other age=107 idle=7"));
    assertEquals("[" + server.loop.timeOfDay().getEpochSecond() + ", 0]", admin.ask("TIME"));
  }
}
