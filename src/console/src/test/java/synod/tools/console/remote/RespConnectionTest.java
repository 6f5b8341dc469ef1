package synod.tools.console.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.RespReply.Items;
import synod.tools.console.remote.RespReply.Text;

final class RespConnectionTest {
  private static final int TIMEOUT_MS = 10_000;

  private static RespReply answered(String wire) throws IOException {
    try (FakeReplica replica = new FakeReplica(arguments -> wire);
        RespConnection connection = new RespConnection(replica.address(1), TIMEOUT_MS)) {
      return connection.call(List.of("ASK"));
    }
  }

  @Test
  void readsEveryTypeOfReply() throws IOException {
    assertEquals(RespReply.status("OK"), answered("+OK\r\n"));
    assertEquals(new RespReply.Failure("ERR no"), answered("-ERR no\r\n"));
    assertEquals(new RespReply.Whole(-7), answered(":-7\r\n"));
    assertEquals(new RespReply.Nil(), answered("$-1\r\n"));
    assertEquals(new RespReply.Nil(), answered("*-1\r\n"));
    assertEquals(new RespReply.Text(""), answered("$0\r\n\r\n"));
    assertEquals(new RespReply.Text("a\r\n\u00ff"), answered("$4\r\na\r\n\u00ff\r\n"));
    assertEquals(
        new RespReply.Items(List.of(new RespReply.Whole(1), new RespReply.Items(List.of()))),
        answered("*2\r\n:1\r\n*0\r\n"));
  }

  @Test
  void keepsTheTypesOfResp3() throws IOException {
    RespReply set = new Items(Items.Kind.SET, List.of(new Text(Text.Kind.BOOLEAN, "true")));

    assertEquals(
        new Items(Items.Kind.MAP, List.of(new Text(Text.Kind.DOUBLE, "1.5"), set)),
        answered("%1\r\n,1.5\r\n~1\r\n#t\r\n"));
    assertEquals(new Text(Text.Kind.VERBATIM, "a"), answered("=5\r\ntxt:a\r\n"));
  }

  @Test
  void sendsWordsByteForByte() throws IOException {
    try (FakeReplica replica = new FakeReplica(arguments -> "+OK\r\n");
        RespConnection connection = new RespConnection(replica.address(1), TIMEOUT_MS)) {
      connection.call(List.of("SET", "a b", "\u0000\r\n\u00ff"));

      assertEquals(List.of(List.of("SET", "a b", "\u0000\r\n\u00ff")), replica.requests());
    }
  }

  @Test
  void readsFieldsInTheirOrder() throws IOException {
    RespReply reply = answered("*4\r\n$2\r\nid\r\n$1\r\n2\r\n$6\r\nleader\r\n$0\r\n\r\n");

    assertEquals(Map.of("id", "2", "leader", ""), reply.fields());
    assertEquals(List.of("id", "leader"), List.copyOf(reply.fields().keySet()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "?\r\n",
        "HTTP/1.1 400\r\n",
        ":x\r\n",
        "$999999999999\r\n",
        "$2\r\nabcd",
        "+OK\rx"
      })
  void rejectsInvalidReplies(String wire) {
    assertThrows(IOException.class, () -> answered(wire));
  }

  @Test
  void aClosedConnectionIsAnError() {
    assertThrows(IOException.class, () -> answered(""));
  }
}
