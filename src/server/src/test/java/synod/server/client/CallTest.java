package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import synod.client.CommandException;
import synod.client.ErrorCode;
import synod.client.NotDoneException;
import synod.client.Reply;
import synod.client.Transaction;

final class CallTest extends ClientFixture {
  private static Throwable failure(CompletableFuture<?> call) {
    return assertThrows(CompletionException.class, call::join).getCause();
  }

  @Test
  void readsEachShapeOfReply() {
    byte[] binary = {0, -1};
    assertEquals(2, client.call("HSET", "h", "n", 7, "b", binary).join().number());

    Map<String, Reply> fields = client.call("HGETALL", "h").join().map();
    assertEquals(7, fields.get("n").number());
    assertArrayEquals(binary, fields.get("b").bytes());
    assertEquals("[7, (nil)]", client.call("HMGET", "h", "n", "x").join().toString());
    assertTrue(client.call("INFO", "server").join().text().startsWith("# Server"));
    Reply missing = client.call("GET", "x").join();
    assertTrue(missing.isNil());
    assertEquals(
        "the reply is nil, not a string",
        assertThrows(IllegalStateException.class, missing::text).getMessage());
  }

  @Test
  void aTransactionHasAReplyForEachCommand() {
    Transaction three = new Transaction().add("INCR", "n").add("LPOP", "n").add("GET", "n");

    List<Reply> replies = client.call(three).join();

    assertEquals(List.of(false, true, false), replies.stream().map(Reply::isError).toList());
    assertEquals(
        ErrorCode.WRONGTYPE, assertThrows(CommandException.class, replies.get(1)::text).code());
    assertEquals("1", replies.get(2).text());
    assertEquals(List.of(), client.call(new Transaction()).join());
  }

  @Test
  void aScriptRunsOnceThoughItsErrorLooksLikeOneOfTheStore() {
    String script = "redis.call('INCR', KEYS[1]) return redis.error_reply(ARGV[1])";
    for (String error : List.of("EXPIRED coupon", "BUSY line", "UNKNOWN user")) {
      Throwable failure = failure(client.call("EVAL", script, 1, "runs", error));
      assertEquals(error, assertInstanceOf(CommandException.class, failure).getMessage());
    }

    assertEquals(3, client.call("GET", "runs").join().number());
  }

  @Test
  void refusesWhatWouldBlockOrChangeTheConnection() {
    assertInstanceOf(NotDoneException.class, failure(client.call("BLPOP", "jobs", 0)));
    assertInstanceOf(NotDoneException.class, failure(client.call("SELECT", 1)));
    assertInstanceOf(
        NotDoneException.class,
        failure(client.call(new Transaction().add("SET", "a", 1).add("NOSUCH"))));

    assertFalse(exists("a"));
  }

  @Test
  void refusesAnArgumentThatHasNoPlainText() {
    assertThrows(IllegalArgumentException.class, () -> client.call("SADD", "s", List.of("a")));
    assertThrows(IllegalArgumentException.class, () -> client.call("SET", "s", null));
  }
}
