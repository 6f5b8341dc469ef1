package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.WorldSettings;

/** What libraries send unasked does not end the batching of a pipeline without need. */
final class SlotsOfPipelinesTest extends SimulatedFixture {
  private static final int WRITES = 16;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PING                     | PING                      | 1
          PING                     | SELECT 0                  | 1
          PING                     | CLIENT SETNAME worker     | 1
          PING                     | CLIENT LIST               | 1
          PING                     | INFO server               | 1
          PING                     | CONFIG GET maxmemory      | 1
          PING                     | DBSIZE                    | 1
          PING                     | SCRIPT LOAD return        | 1
          PING                     | PUBSUB NUMSUB channel     | 1
          PING                     | MULTI; GET k; EXEC        | 1
          PING                     | UNWATCH                   | 1
          PING                     | WAIT 1 0                  | 1
          PING                     | WAITAOF 1 1 0             | 1
          PING                     | GET k                     | 1
          CLIENT TRACKING ON       | GET k                     | 1
          CLIENT TRACKING ON       | GET counter               | 1
          CLIENT TRACKING ON BCAST | GET k                     | 1
          CLIENT TRACKING ON OPTIN | GET k                     | 1
          CLIENT TRACKING ON OPTIN | CLIENT CACHING YES; GET k | 1
          SUBSCRIBE first          | SUBSCRIBE user:#          | 2
          SUBSCRIBE first          | SSUBSCRIBE user:#; GET k  | 2
          """)
  void writesShareTheirSlotAcross(String first, String between, long slots) {
    assertEquals(slots, slotsOfWrites(first, between));
  }

  /** Beside long scripts, each slot takes a good part of a second. */
  @ParameterizedTest
  @ValueSource(strings = {"SYNOD RENEW lock ann PX 9000", "PEXPIRE lock 9000"})
  void twoThousandRenewalsNeedFewSlots(String renewal) {
    TestClient client = connect();
    client.ask("SYNOD LOCK lock ann PX 9000");
    long before = loggedSlots();

    client.send((renewal + "\r\n").repeat(2000));

    for (int i = 0; i < 2000; i++) {
      assertTrue(client.reply().startsWith(":"));
    }
    long slots = loggedSlots() - before;
    assertTrue(slots <= 4, slots + " slots");
  }

  /** The writes of other clients come between them. */
  @Test
  void removalsOfManyMembersTakeSeveralSlots() {
    TestClient client = connect();
    long before = loggedSlots();

    client.send(("ZREM set" + " m".repeat(62) + "\r\n").repeat(160));

    for (int i = 0; i < 160; i++) {
      assertEquals(":0", client.reply());
    }
    long slots = loggedSlots() - before;
    assertTrue(slots >= 10, slots + " slots");
  }

  /**
   * {@code WATCH} needs the versions after the write, and the log must follow a missing key. The
   * end of a subscription must not lose a message from before the write, and a pattern may match
   * the write's notification. The others change the rights, protocol or tracking of a connection,
   * which libraries do only once.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WATCH counter; UNWATCH               | 16
          WATCH missing; UNWATCH               | 32
          SUBSCRIBE user:#; UNSUBSCRIBE user:# | 29
          PSUBSCRIBE user:#*                   | 17
          HELLO 3                              | 16
          CLIENT TRACKING OFF                  | 16
          """)
  void aGuaranteeNeedsASlotForEachWriteBefore(String between, long slots) {
    assertEquals(slots, slotsOfWrites("SUBSCRIBE first", between));
  }

  /** {@code between} follows each write, with the number of the write in place of #. */
  private long slotsOfWrites(String first, String between) {
    TestClient client = connect();
    client.ask("HELLO 3");
    client.ask(first);
    StringBuilder pipeline = new StringBuilder();
    for (int i = 0; i < WRITES; i++) {
      pipeline.append(("INCR counter; " + between + "; ").replace("#", "" + i));
    }
    long before = loggedSlots();

    client.send((pipeline + "ECHO end; ").replace("; ", "\r\n"));
    for (String reply = client.reply(); !reply.equals("end"); reply = client.reply()) {
      assertFalse(reply.startsWith("-"), reply);
    }
    return loggedSlots() - before;
  }
}
