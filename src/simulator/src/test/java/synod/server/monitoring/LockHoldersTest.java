package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Which client has a lock. */
final class LockHoldersTest extends SimulatedFixture {
  @Test
  void explainsWhoHasALock() {
    TestClient owner = connect();
    TestClient rival = connect();
    owner.call("CLIENT", "SETNAME", "worker-3").reply();
    rival.call("CLIENT", "SETNAME", "rival").reply();

    owner.call("SET", "job", "ann", "NX", "PX", "30000").reply();
    rival.call("SET", "job", "bob", "NX", "PX", "30000").reply();
    rival.call("EVAL", "return redis.call('get', KEYS[1]) == ARGV[1]", "1", "job", "bob").reply();
    String held = rival.call("SYNOD", "EXPLAIN", "KEY", "job").reply();
    assertTrue(held.contains("holder.client, id="), held);
    assertTrue(held.contains("name=worker-3, holder.at, "), held);
    assertTrue(held.contains("holder.connected, yes"), held);

    owner.call("DEL", "job").reply();
    rival.call("SYNOD", "LOCK", "job", "bob", "PX", "30000").reply();
    assertTrue(owner.call("SYNOD", "EXPLAIN", "KEY", "job").reply().contains("name=rival, "));

    rival.call("SET", "job", "stolen").reply();
    String taken = owner.call("SYNOD", "EXPLAIN", "KEY", "job").reply();
    assertTrue(!taken.contains("holder."), taken);
  }

  @Test
  void explainsWhoHasALockThatWasHandedOver() {
    TestClient waiter = connect();
    waiter.ask("CLIENT SETNAME waiter");
    ask("SYNOD", "LOCK", "job", "ann", "PX", "30000");
    waiter.ask("SYNOD LOCK job bob PX 30000 WAIT");
    assertTrue(!ask("SYNOD", "EXPLAIN", "KEY", "job").contains("name=waiter, "));

    ask("SYNOD", "UNLOCK", "job", "ann");

    assertTrue(ask("SYNOD", "EXPLAIN", "KEY", "job").contains("name=waiter, "));
  }

  /** Redisson's locks are hashes, which its scripts take and renew. */
  @Test
  void explainsWhoHasALockThatAScriptTook() {
    TestClient owner = connect();
    owner.call("CLIENT", "SETNAME", "redisson").reply();
    owner
        .call("EVAL", "redis.call('hincrby', KEYS[1], ARGV[2], 1)", "1", "lock", "30000", "me:1")
        .reply();

    String held = owner.call("SYNOD", "EXPLAIN", "KEY", "lock").reply();

    assertTrue(held.contains("name=redisson, "), held);
  }
}
