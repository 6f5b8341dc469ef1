package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Each wait of a connection ends at its time, and not before. */
final class TimeoutsTest extends SimulatedFixture {
  /** The server looks at its connections so often, in ms. */
  private static final long SWEEP = 500;

  private TestClient admin;

  @BeforeEach
  void connectAdmin() {
    admin = connect();
  }

  @Test
  void aStrangerHasThirtySecondsToLogIn() {
    admin.ask("ACL SETUSER default >secret");
    TestClient stranger = connect();
    TestClient late = connect();

    pass(29_900);
    assertEquals("+OK", late.ask("AUTH secret"));
    assertTrue(stranger.holdsASocket());
    pass(SWEEP + 100);

    assertFalse(stranger.holdsASocket());
    assertEquals("+PONG", late.ask("PING"));
    assertEquals("+PONG", admin.ask("PING"));
  }

  @Test
  void theIdleLimitClosesNoClientThatWaits() {
    TestClient subscriber = connect();
    subscriber.ask("SUBSCRIBE news");
    TestClient worker = connect().send("BLPOP jobs 0\r\n");
    assertEquals("+OK", admin.ask("CONFIG SET timeout 60"));

    pass(59_900);
    assertTrue(admin.holdsASocket());
    pass(SWEEP + 100);

    assertFalse(admin.holdsASocket());
    TestClient producer = connect();
    producer.ask("PUBLISH news today");
    producer.ask("RPUSH jobs one");
    assertEquals("[message, news, today]", subscriber.reply());
    assertEquals("[jobs, one]", worker.reply());
  }

  @Test
  void aBlockingPopEndsAtItsTimeout() {
    admin.send("BLPOP jobs 20\r\n");

    pass(19_990);
    assertFalse(admin.hasReply());
    pass(20);

    assertTrue(admin.hasReply());
    assertEquals("nil array", admin.reply());
  }

  @Test
  void aPauseEndsAtItsTime() {
    assertEquals("+OK", admin.ask("CLIENT PAUSE 20000"));
    TestClient paused = connect().send("SET k v\r\n");

    pass(19_990);
    assertFalse(paused.hasReply());
    pass(20);

    assertTrue(paused.hasReply());
    assertEquals("+OK", paused.reply());
  }

  @Test
  void aClientThatHasQuitHoldsItsSocketForFiveSecondsAtMost() {
    TestClient leaving = connect();
    assertEquals("+OK", leaving.ask("QUIT"));

    pass(4_900);
    assertTrue(leaving.holdsASocket());
    pass(SWEEP + 100);

    assertFalse(leaving.holdsASocket());
  }

  @Test
  void aClientIsAsOldAndAsIdleAsTheClockOfTheLoopSays() {
    TestClient other = connect();
    pass(100_000);
    other.ask("CLIENT SETNAME other");
    pass(7_000);

    assertTrue(admin.ask("CLIENT LIST").contains("name=other age=107 idle=7"));
    long seconds = machine.process().orElseThrow().loop().timeOfDay().getEpochSecond();
    assertTrue(admin.ask("TIME").startsWith("[" + seconds + ", "));
  }
}
