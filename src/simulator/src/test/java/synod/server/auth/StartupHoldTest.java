package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/** Transactions at a replica that has not caught up after its start. */
final class StartupHoldTest extends SimulatedFixture {
  @Test
  void theCommandsOfATransactionNeverRunAloneAfterAFailedCatchUp() {
    tap.endWith(NotDone.of(Cause.READ_SKIPPED));
    restartServer(serverSettings());
    TestClient client = connect();
    String begun = client.ask("MULTI");

    tap.resume();

    assertEquals("+QUEUED", client.ask("INCR a"));
    assertEquals("+OK", begun);
    assertEquals(":0", ask("EXISTS", "a"));
    assertEquals("[:1]", client.ask("EXEC"));
  }

  @Test
  void aRefusedCommandAbortsItsTransaction() {
    tap.endWith(NotDone.of(Cause.READ_SKIPPED));
    restartServer(serverSettings());
    TestClient client = connect().send("MULTI\r\nINCR a\r\n");
    assertEquals("+OK", client.reply());
    assertTrue(client.reply().startsWith("-BUSY "));

    tap.resume();

    assertEquals("+QUEUED", client.ask("INCR b"));
    assertTrue(client.ask("EXEC").startsWith("-EXECABORT "));
    assertEquals(":0", ask("DBSIZE"));
  }
}
