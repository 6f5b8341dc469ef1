package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** The commands that read and change keys. */
final class StoreCommandsTest extends SimulatedFixture {
  private static final String NO_NUMBER = "-ERR value is not an integer or out of range";

  /** Each line has the requests of one client and their replies, separated by semicolons. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      value = {
        "INCR n; INCRBY n 10; DECR n; DECRBY n 11; GET n => :1; :11; :10; :-1; -1",
        "SET n 9223372036854775807; INCR n; GET n => +OK;"
            + " -ERR increment or decrement would overflow; 9223372036854775807",
        "DECRBY n -9223372036854775808 => -ERR decrement would overflow",
        "SET n x; INCR n; GET n => +OK; " + NO_NUMBER + "; x",
        "INCRBY n 1.5; INCRBY n +1; EXISTS n => " + NO_NUMBER + "; " + NO_NUMBER + "; :0",
        "INCR => -ERR wrong number of arguments for 'incr' command",
        "APPEND s ab; APPEND s c; STRLEN s; GET s; STRLEN no => :2; :3; :3; abc; :0",
        "SETNX s a; SETNX s b; GET s => :1; :0; a",
        "MSETNX a 1 b 2; MSETNX b 3 c 4; MGET a b c => :1; :0; [1, 2, nil]",
        "MSETNX a 1 b => -ERR wrong number of arguments for 'msetnx' command",
        "GETSET s a; GETSET s b; GETDEL s; GETDEL s => nil; a; b; nil",
        "SET s a NX; SET s b NX; SET s c XX; SET t d XX => +OK; nil; +OK; nil",
        "SET s a GET; SET s b NX GET; SET s c XX GET; GET s => nil; a; a; c",
        "SET s a PX 5000; TTL s; SET s b KEEPTTL; TTL s; SET s c; PTTL s"
            + " => +OK; :5; +OK; :5; +OK; :-1",
        "SET s a px 1600 nx; TTL s; TTL no; PERSIST s; PERSIST s; TTL s"
            + " => +OK; :2; :-2; :1; :0; :-1",
        "SET s a EXAT 1; GET s; SET s a PXAT 4000000000001; PEXPIRETIME s => +OK; nil; +OK;"
            + " :4000000000001",
        "SET s a NX XX; SET s a EX; SET s a EX 1 PX 1; SET s a EX 1 KEEPTTL; SET s a b; EXISTS s"
            + " => -ERR syntax error; -ERR syntax error; -ERR syntax error; -ERR syntax error;"
            + " -ERR syntax error; :0",
        "SET s a EX 0; SETEX s -1 a; PSETEX s 0 a; SET s a EX x; SETEX s 9223372036854775807 a"
            + " => -ERR invalid expire time in 'set' command;"
            + " -ERR invalid expire time in 'setex' command;"
            + " -ERR invalid expire time in 'psetex' command; "
            + NO_NUMBER
            + "; -ERR invalid expire time in 'setex' command",
        "SETEX s 10 a; TTL s; PSETEX s 3000 b; TTL s => +OK; :10; +OK; :3",
        "SET s a; EXPIRE s 10; TTL s; EXPIRE s 20 NX; EXPIRE s 20 LT; EXPIRE s 20 GT; TTL s"
            + " => +OK; :1; :10; :0; :0; :1; :20",
        "SET s a; EXPIRE s 20 XX; EXPIRE s 20 GT; EXPIRE s 20 XX LT; EXPIRE s 20 LT; TTL s"
            + " => +OK; :0; :0; :0; :1; :20",
        "SET s a; EXPIRE s -1; EXISTS s; EXPIRE s 5; PEXPIRE no 5 => +OK; :1; :0; :0; :0",
        "SET s a; PEXPIREAT s 4000000000001; PEXPIRETIME s; EXPIREAT s 4000000009; PEXPIRETIME s"
            + " => +OK; :1; :4000000000001; :1; :4000000009000",
        "EXPIRE s 1 NX GT; EXPIRE s 1 GT LT; EXPIRE s 1 no; EXPIRE s x; EXPIRE s"
            + " 9223372036854775807 => -ERR NX and XX, GT or LT options at the same time are not"
            + " compatible; -ERR GT and LT options at the same time are not compatible;"
            + " -ERR Unsupported option no; "
            + NO_NUMBER
            + "; -ERR invalid expire time in 'expire' command",
        "SYNOD CAS s x a; SYNOD CAS s -1 a; SYNOD CAS s 0 a NX; SYNOD CAS s 0 a GET; SYNOD CAS s 0"
            + " => "
            + NO_NUMBER
            + "; -ERR a version is never negative; -ERR syntax error; -ERR syntax error; -ERR wrong"
            + " number of arguments for 'synod|cas' command",
        "SYNOD CAS s 0 a EX 0 => -ERR invalid expire time in 'synod|cas' command",
      })
  void answersAsRedisDoes(String requests, String replies) {
    TestClient client = connect();
    List<String> said = new ArrayList<>();
    for (String request : requests.split("; *", -1)) {
      said.add(client.call(request.split(" ", -1)).reply());
    }

    assertEquals(replies, String.join("; ", said));
  }

  @Test
  void refusesToAppendBeyondTheMaximumSize() {
    String half = "x".repeat(MIB / 2 + 1);
    TestClient client = connect();
    client.call("SET", "s", half).reply();

    assertEquals(
        "-ERR string exceeds maximum allowed size (proto-max-bulk-len)",
        client.call("APPEND", "s", half).reply());
    assertEquals(":" + half.length(), client.call("STRLEN", "s").reply());
  }

  @Test
  void limitsTheKeysOfSubcommands() {
    TestClient client = connect();
    assertEquals(
        "-ERR key of 65 bytes, at most 64 are taken (clients.max-key)",
        client.call("SYNOD", "CAS", "k".repeat(65), "0", "v").reply());
  }

  /** If CAS were a local command, the first GET would not ride on it, and see its value. */
  @Test
  void aSubcommandThatWritesKeepsItsPlaceBetweenReads() {
    tap.hold();
    TestClient client = connect();
    String get = frame("GET", "s");
    client.send(get + frame("SYNOD", "CAS", "s", "0", "a") + get);
    assertHeld(3);
    tap.releaseNewest();
    tap.releaseNewest();

    assertEquals("nil", client.reply());
    assertTrue(client.reply().matches(":[1-9]\\d*"));
    assertEquals("a", client.reply());
  }

  @Test
  void expiresKeysByTheTimeOfTheLog() {
    TestClient client = connect();
    client.call("SET", "s", "a", "PX", "100").reply();
    pass(90);
    assertEquals("a", client.call("GET", "s").reply());
    assertTrue(client.ask("PTTL s").matches(":(10|[1-9])"));

    pass(11);

    assertEquals("nil", client.call("GET", "s").reply());
    assertEquals(":0", client.call("DBSIZE").reply());
    assertEquals(":1", client.call("INCR", "s").reply());
  }

  @Test
  void aCompareAndSetNeedsThePresentVersion() {
    TestClient client = connect();
    assertEquals("[:0, nil]", client.ask("SYNOD VERSION s"));
    assertEquals("[:0, nil]", client.ask("SYNOD CAS s 7 a"));

    String first = client.ask("SYNOD CAS s 0 a EX 50");
    assertEquals(":50", client.ask("TTL s"));
    assertEquals("[" + first + ", a]", client.ask("SYNOD VERSION s"));
    assertEquals("[" + first + ", a]", client.ask("SYNOD CAS s 0 b"));

    String second = client.ask("SYNOD CAS s " + first.substring(1) + " c");
    assertTrue(Long.parseLong(second.substring(1)) > Long.parseLong(first.substring(1)));
    assertEquals("c", client.ask("GET s"));
  }
}
