package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.tools.console.remote.Launcher;

/** A script continues after an error, except where that would do harm. */
final class ScriptTest extends StoreFixture {
  private boolean script(String... lines) throws IOException {
    return new Script(console, screen, false).run(List.of(lines), console::run);
  }

  @Test
  void noCommandUsesADatabaseAfterAFailedSelect() throws IOException {
    ok("put user:1 a");

    for (String select : List.of("select 16", "SELECT", "selct 1", "select '1", "redis select x")) {
      assertFalse(
          script(
              select,
              "select --help",
              "delete user: --all --yes",
              "del user:1",
              "put user:1 b",
              "ping"));

      assertTrue(output().endsWith("select a database first\nPONG"), this::output);
      assertEquals("a", other("get", "user:1"));
    }
    assertEquals("ok: commands use database 0\na", ok("select 0", "get user:1"));
  }

  @Test
  void aSelectFailsWithItsTransaction() throws IOException {
    assertFalse(script("multi", "select 1", "hset h", "exec", "set a 1"));

    assertEquals("0", other("dbsize"));
  }

  @Test
  void nothingIsDeletedWholesaleAfterAFailure() throws IOException {
    assertFalse(
        script(
            "put a 1",
            "llen a",
            "delete a --all --yes",
            "flushall",
            "flushdb --yes",
            "put b --yes"));

    assertEquals("1  --yes", other("mget", "a", "b"));
  }

  @Test
  void norDoesASessionFlushAfterAFailure() throws IOException {
    assertFalse(script("get", "do 1 1 flushall", "do 1 1 FLUSHDB sync", "synod do 1 1 flushdb"));

    assertEquals(3, output().lines().filter(line -> line.contains("is refused")).count());
  }

  @Test
  void aFlushNeedsNoAnswer() throws IOException {
    assertTrue(script("put a 1", "flushall"));

    assertEquals("0", other("dbsize"));
  }

  @Test
  void anUnfinishedTransactionIsAFailure() throws IOException {
    assertFalse(script("multi", "set a 1"));

    assertTrue(output().endsWith("no command of its transaction was done"), this::output);
  }

  @Test
  void stopsAtTheFirstErrorOnRequest() throws IOException {
    var locations = new Commands.Locations(Launcher.NONE, Path.of("target"));
    var session = new ConsoleSession(console.client(), screen, locations, NO_TRANSFERS);

    assertEquals(1, session.stoppingOnError().run("exec", List.of("put a 1", "llen a", "put a 2")));

    assertEquals("1", other("get", "a"));
  }
}
