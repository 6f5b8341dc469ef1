package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.TransactionResult;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.server.RawClient;
import synod.server.ServerFixture;

/** Transactions and scripts of one client, and in the libraries that send them. */
final class TransactionCommandsTest extends ServerFixture {

  @Test
  void runsATransactionThatComesInOneWrite() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.send(
          RawClient.frame("WATCH", "a")
              + RawClient.frame("GET", "a")
              + RawClient.frame("MULTI")
              + RawClient.frame("SET", "a", "1")
              + RawClient.frame("GET", "a")
              + RawClient.frame("EXEC")
              + RawClient.frame("GET", "a"));

      for (String reply : List.of("+OK", "nil", "+OK", "+QUEUED", "+QUEUED", "[+OK, 1]", "1")) {
        assertEquals(reply, client.reply());
      }
      assertEquals(2, replica.status().applied(), "one slot for the missing key, one for EXEC");
    }
  }

  @Test
  void anotherClientsChangeOfAWatchedKeyEndsATransaction() throws IOException {
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.call("WATCH", "a").reply();
      client.call("MULTI").reply();
      client.call("SET", "a", "1").reply();
      other.call("SET", "a", "2").reply();

      assertEquals("nil array", client.call("EXEC").reply());
      assertEquals("2", client.call("GET", "a").reply());
    }
  }

  /** A client that pipelines has not seen the error, and must not write without its guard. */
  @Test
  void aWatchBeyondTheMemoryForClientsRefusesItsTransaction() throws IOException {
    replica.planForClients(4 * MIB);
    try (RawClient client = new RawClient(server)) {
      String reply = "+OK";
      for (int i = 0; i < 6 && reply.equals("+OK"); i++) {
        reply = client.call("WATCH", "k".repeat(MIB - 1) + i).reply();
      }
      assertTrue(reply.startsWith("-ERR the watched keys take too much memory"), reply);

      for (String expected : List.of("-EXECABORT", "[+OK]")) {
        client.call("MULTI").reply();
        client.call("SET", "a", "1").reply();
        assertTrue(client.call("EXEC").reply().startsWith(expected));
      }
    }
  }

  /** The script runs while its reply is written, between the replies to other requests. */
  @Test
  void aReadPastALimitLosesNoOtherReply() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.send(
          RawClient.frame("SET", "a", "1")
              + RawClient.frame(
                  "EVAL_RO", "for i = 1, 40000 do redis.log(1, 'x') end return 1", "0")
              + RawClient.frame("GET", "a"));

      assertEquals("+OK", client.reply());
      assertTrue(client.reply().startsWith("-"));
      assertEquals("1", client.reply());
    }
  }

  @Test
  void boundsTheMemoryOfQueuedCommands() throws IOException {
    String large = "x".repeat(MIB - 1);
    try (RawClient client = new RawClient(server)) {
      client.call("MULTI").reply();
      for (int i = 0; i < 3; i++) {
        assertEquals("+QUEUED", client.call("SET", "a", large).reply());
      }
      assertEquals("+QUEUED", client.call("SET", "a", "x").reply());
      assertTrue(
          client
              .call("SET", "a", large)
              .reply()
              .startsWith("-ERR a transaction counts as one request of more"));
      assertTrue(client.call("EXEC").reply().startsWith("-EXECABORT"));
      assertEquals("nil", client.call("GET", "a").reply());
    }
  }

  @Test
  void jedisRunsTransactionsAndScripts() {
    try (Jedis jedis = new Jedis("127.0.0.1", server.port())) {
      Transaction transaction = jedis.multi();
      transaction.set("a", "1");
      transaction.incr("a");
      assertEquals(List.of("OK", 2L), transaction.exec());

      jedis.watch("a");
      jedis.set("a", "5");
      Transaction late = jedis.multi();
      late.set("a", "6");
      assertNull(late.exec());

      assertThrows(JedisDataException.class, () -> jedis.evalsha("0".repeat(40)));
      String hash = jedis.scriptLoad("return redis.call('incrby', KEYS[1], ARGV[1])");
      assertEquals(12L, jedis.evalsha(hash, List.of("a"), List.of("7")));
    }
  }

  @Test
  void lettuceRunsTransactionsAndScripts() {
    try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.port())) {
      RedisCommands<String, String> commands = client.connect().sync();
      commands.multi();
      commands.set("a", "1");
      commands.hset("h", "f", "v");
      TransactionResult result = commands.exec();
      assertEquals("OK", result.get(0));

      commands.watch("a");
      commands.set("a", "5");
      commands.multi();
      commands.set("a", "6");
      assertTrue(commands.exec().wasDiscarded());

      assertThrows(
          RedisNoScriptException.class, () -> commands.evalsha("a", ScriptOutputType.STATUS));
      assertEquals(
          List.of("5", "x"),
          commands.eval(
              "return {redis.call('get', KEYS[1]), ARGV[1]}",
              ScriptOutputType.MULTI,
              new String[] {"a"},
              "x"));
    }
  }
}
