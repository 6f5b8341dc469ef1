package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import synod.server.call.ServerSettings;
import synod.tools.console.remote.Address;
import synod.tools.transfer.TransferFixture;

/** {@code import} from another Synod, whose fencing tokens are higher than those of the store. */
final class MovingTokensTest extends ServerFixture {
  private final SoleReplica other = new SoleReplica(loop);
  private final Server from = Server.open(ExampleSettings.of(limits()), loop, other.service());
  private final Jedis source = new Jedis("127.0.0.1", from.port(), 60_000);
  private final TransferFixture console = new TransferFixture();
  private Jedis store;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  @BeforeEach
  void letTheSourceGetAhead() {
    store = new Jedis("127.0.0.1", server.port(), 60_000);
    for (int i = 0; i < 200; i++) {
      source.incr("counter");
    }
  }

  @AfterEach
  void close() {
    store.close();
    source.close();
    from.close();
    other.close();
  }

  private static Object synod(Jedis at, String request) {
    return at.sendCommand(() -> "SYNOD".getBytes(UTF_8), request.split(" ", -1));
  }

  private static long lock(Jedis at, String key) {
    return (Long) synod(at, "LOCK " + key + " ann PX 600000");
  }

  private boolean imports() {
    return console
        .commands(new Address(1, "127.0.0.1", server.port()))
        .run("import 127.0.0.1:" + from.port());
  }

  @Test
  void tokensRiseForLocksThatAreHeldAndForThoseThatAreFree() {
    long own = lock(store, "own");
    long held = lock(source, "held");
    long free = lock(source, "free");
    source.del("free");

    assertTrue(imports(), console::output);

    assertTrue(lock(store, "held") > held);
    assertTrue(lock(store, "free") > free);
    assertEquals(own, lock(store, "own"));
  }

  @Test
  void tokensRiseAgainAfterTheSourceHasSkippedAheadAndWasEmptied() {
    assertTrue(imports(), console::output);
    synod(source, "FENCE " + (7L << 60));
    long token = lock(source, "k");
    source.flushAll();

    assertTrue(imports(), console::output);

    assertTrue(lock(store, "k") > token);
    assertTrue(console.output().contains("ahead of the clock"), console::output);
  }

  @Test
  @Tag("full")
  void aKeyThatIsTheSameAlreadyGetsAGreaterVersion() {
    store.set("counter", source.get("counter"));

    assertTrue(imports(), console::output);

    assertTrue(version(store, "counter") > version(source, "counter"));
    assertFalse(console.output().contains("warning"), console::output);
  }

  private static long version(Jedis at, String key) {
    return (Long) ((List<?>) synod(at, "VERSION " + key)).get(0);
  }

  @Test
  void writesNothingIfItMayNotRaiseTheTokens() {
    store.aclSetUser("default", "-synod|fence");

    assertRefused("needs +synod|fence");
  }

  @Test
  void writesNothingIfItMayNotReadTheTokens() {
    source.aclSetUser("default", "-info");

    assertRefused("needs +info");
  }

  private void assertRefused(String cause) {
    assertFalse(imports());
    assertTrue(console.output().contains(cause), console::output);
    assertEquals(0, store.dbSize());
  }
}
