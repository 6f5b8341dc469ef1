package synod.server.net;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Waits;
import synod.server.RawClient;
import synod.server.ServerFixture;

/** The kernel resets the connection at the first reply to a client that has closed (rule 42). */
class ClosingSendersTest extends ServerFixture {
  @ParameterizedTest
  @ValueSource(ints = {0, 400, 3000})
  void allRequestsThatHaveArrivedRun(int writes) throws IOException {
    String batch =
        "HELLO 3\r\nAUTH default any\r\n"
            + "INCR n\r\n".repeat(writes)
            + "MULTI\r\nINCR n\r\nEXEC\r\n";
    for (int i = 0; i < 5; i++) {
      new RawClient(server).send(batch).close();
    }

    try (RawClient reader = new RawClient(server)) {
      Waits.awaitUntil(
          "all writes", () -> reader.call("GET", "n").reply().equals("" + 5 * (writes + 1)));
      Waits.awaitUntil(
          "no connection is left",
          () -> reader.call("CLIENT", "LIST").reply().lines().count() == 1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BLPOP l 0", "BLMOVE l d LEFT LEFT 60"})
  void requestsBehindABlockingCommandRunToo(String blocking) throws IOException {
    for (int i = 0; i < 10; i++) {
      new RawClient(server).send("RPUSH l 1\r\n" + blocking + "\r\nINCR n\r\n").close();
    }

    try (RawClient reader = new RawClient(server)) {
      Waits.awaitUntil("all writes", () -> reader.call("GET", "n").reply().equals("10"));
    }
  }
}
