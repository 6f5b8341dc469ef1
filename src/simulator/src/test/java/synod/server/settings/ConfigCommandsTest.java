package synod.server.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

class ConfigCommandsTest extends SimulatedFixture {
  private TestClient client;

  @BeforeEach
  void connectClient() {
    client = connect();
  }

  private String say(String request) {
    return client.send(request + "\r\n").reply();
  }

  @ParameterizedTest
  @CsvSource({
    "MaxClients, 7, maxclients, 7",
    "timeout, 300, clients.idle-timeout, 300 s",
    "clients.idle-timeout, 5m, timeout, 300",
    "slowlog-log-slower-than, 1500, slowlog-log-slower-than, 1500",
    "slowlog-log-slower-than, -1, clients.slowlog-slower-than, off",
    "clients.slowlog-slower-than, off, slowlog-log-slower-than, -1",
    "slowlog-max-len, 1000, slowlog-max-len, 1000",
    "clients.monitor, yes, clients.monitor, true"
  })
  void getShowsWhatWasSet(String name, String value, String asked, String shown) {
    assertEquals("+OK", say("CONFIG SET " + name + " " + value));
    assertEquals("[" + asked + ", " + shown + "]", say("CONFIG GET " + asked));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "maxclients 0",
        "maxclients many",
        "timeout -1",
        "timeout 99999999999999999",
        "clients.idle-timeout 5",
        "slowlog-log-slower-than -2",
        "clients.slowlog-max-length 6",
        "appendonly no",
        "nonsense 1",
        "timeout"
      })
  void oneBadPairChangesNothing(String pair) {
    String before = say("CONFIG GET *");

    assertTrue(say("CONFIG SET slowlog-max-len 5 " + pair).startsWith("-ERR "));
    assertEquals(before, say("CONFIG GET *"));
  }

  /** In the request, # stands for the name of an element. */
  @ParameterizedTest
  @CsvSource({
    "hash-max-listpack-entries, HSET k f# v, listpack, hashtable",
    "hash-max-ziplist-entries, HSET k f# v, listpack, hashtable",
    "zset-max-ziplist-entries, ZADD k 0 m#, listpack, skiplist",
    "list-max-listpack-size, RPUSH k 1, listpack, quicklist",
    "list-max-ziplist-size, RPUSH k 1, listpack, quicklist",
    "set-max-intset-entries, SADD k #, intset, hashtable",
    "set-max-listpack-entries, SADD k m#, listpack, hashtable",
    "zset-max-listpack-entries, ZADD k 0 m#, listpack, skiplist"
  })
  void aCollectionIsSmallUpToTheSizeThatGetShows(
      String name, String request, String small, String large) {
    int limit = limit(name);
    for (int i = 0; i < limit; i++) {
      say(request.replace("#", String.valueOf(i)));
    }
    assertEquals(small, say("OBJECT ENCODING k"));

    say(request.replace("#", String.valueOf(limit)));

    assertEquals(large, say("OBJECT ENCODING k"));
  }

  @ParameterizedTest
  @CsvSource({
    "hash-max-listpack-value, HSET k f, hashtable",
    "hash-max-ziplist-value, HSET k f, hashtable",
    "zset-max-ziplist-value, ZADD k 0, skiplist",
    "set-max-listpack-value, SADD k, hashtable",
    "zset-max-listpack-value, ZADD k 0, skiplist"
  })
  void aCollectionIsSmallUpToTheLengthThatGetShows(String name, String request, String large) {
    say(request + " " + "x".repeat(limit(name)));
    assertEquals("listpack", say("OBJECT ENCODING k"));

    say(request + " " + "x".repeat(limit(name) + 1));

    assertEquals(large, say("OBJECT ENCODING k"));
  }

  private int limit(String name) {
    return Integer.parseInt(say("CONFIG GET " + name).replaceAll("\\D", ""));
  }

  @Test
  void everyPresentValueIsAccepted() {
    String[] all = say("CONFIG GET *").replaceAll("^\\[|]$", "").split(", ", -1);

    for (int i = 0; i < all.length; i += 2) {
      assertEquals("+OK", client.call("CONFIG", "SET", all[i], all[i + 1]).reply(), all[i]);
    }
    assertEquals("+OK", say("CONFIG REWRITE"));
  }

  @Test
  void rewriteDoesNotPromiseThatAChangeLasts() {
    say("CONFIG SET timeout 90");

    assertTrue(say("CONFIG REWRITE").endsWith("edit it to keep clients.idle-timeout"));
  }

  @Test
  void theSlowLogFollowsAtOnce() {
    say("CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 3");
    for (int i = 0; i < 5; i++) {
      say("PING");
    }
    assertEquals(":3", say("SLOWLOG LEN"));

    say("CONFIG SET slowlog-log-slower-than -1 slowlog-max-len 1");
    assertEquals(":1", say("SLOWLOG LEN"));
    say("SLOWLOG RESET");
    assertEquals(":0", say("SLOWLOG LEN"));
  }

  @Test
  void fewerClientsRefuseNewOnesOnly() {
    say("CONFIG SET maxclients 1");

    try (TestClient second = connect()) {
      assertEquals("-ERR max number of clients reached", second.reply());
    }
    assertEquals("+PONG", say("PING"));
  }

  @Test
  void onlyAnOperatorChangesSomething() {
    say("ACL SETUSER app on nopass +@all -@operator");
    say("AUTH app any");

    assertEquals("+OK", say("CONFIG SET notify-keyspace-events Ex timeout 0"));
    assertTrue(say("CONFIG SET timeout 5").startsWith("-NOPERM"));
    assertTrue(say("SYNOD RELOAD").startsWith("-NOPERM"));
    assertEquals("[timeout, 0]", say("CONFIG GET timeout"));
  }
}
