package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The lines of a transaction run together and guarded, or not at all. */
final class TransactionsTest extends StoreFixture {
  @Test
  void queuesTheNamesThatTheConsoleHasToo() {
    assertEquals("OK\nQUEUED\nQUEUED", ok("multi", "incr a", "get a"));
    ok("help hset");
    assertEquals("synod(TX)> ", Prompt.prompt(console));

    assertEquals("1) (integer) 1\n2) \"1\"", ok("exec"));
    assertEquals("synod> ", Prompt.prompt(console));
  }

  @Test
  void queuesANameThatTheLauncherHasToo() {
    assertEquals("OK\nQUEUED\nOK", ok("multi", "config get timeout", "discard"));
  }

  @Test
  void aChangeOfAWatchedKeyPreventsIt() {
    ok("watch a", "put a 1", "multi", "set a 2");

    assertEquals("(nil)\n1", ok("exec", "get a"));
  }

  @Test
  void anErrorAmongItsRepliesFailsExec() {
    ok("multi", "set a x", "incr a");

    fails("exec", "1) OK\n2) (error) ERR");
  }

  @Test
  void aRefusedLineAbortsIt() {
    for (String line :
        List.of("put b 1", "delete b", "set 'b", "select 16", "watch b", "hset b", "xyz")) {
      ok("multi", "set a 1");
      fails(line, "error");
      fails("exec", "error");
      assertEquals("0", ok("count"), line);
    }
  }

  @Test
  void theRestDoesNotRunAfterALostConnection() throws IOException {
    ok("multi", "set a 1");
    breakConnections();

    fails("set b 1", "its connection was lost");
    assertTheRestIsRefused();
  }

  @Test
  void theRestDoesNotRunAfterALostWatch() throws IOException {
    ok("watch a");
    breakConnections();
    ok("type a", "watch b");

    fails("multi", "the connection of its 'watch' was lost");
    assertTheRestIsRefused();
  }

  @Test
  void theRestDoesNotRunAfterAFailedWatchOrMulti() {
    fails("watch", "wrong number");
    fails("multi", "'watch' has failed");
    assertTheRestIsRefused();

    fails("multi now", "wrong number");
    assertTheRestIsRefused();
  }

  @Test
  void execIsNotDoneIfTheConnectionHasEndedBefore() throws IOException {
    ok("multi", "set a 1");
    breakConnections();

    fails("exec", "None of its commands was done");
  }

  private void assertTheRestIsRefused() {
    fails("set c 1", "the transaction is aborted");
    fails("incr d", "the transaction is aborted");
    fails("exec", "None of its commands was done");
    assertEquals("OK\nQUEUED\n1) (integer) 0", ok("multi", "dbsize", "exec"));
  }
}
