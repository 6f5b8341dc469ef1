package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.replica.platform.Hooks;

/** A replica whose disk hangs must not lead. */
@Tag("full")
class HungDiskTest {
  private final AtomicInteger hung = new AtomicInteger();
  private final CountDownLatch repaired = new CountDownLatch(1);

  @Test
  void aLeaderWhoseDiskHangsStepsDown() {
    try (TestCluster cluster = TestCluster.of(5, this::hooks)) {
      int leader = cluster.awaitSettled();
      cluster.put(leader, "a", "1");
      List<Integer> others = cluster.alive().stream().filter(id -> id != leader).toList();

      hung.set(leader);

      int next = cluster.awaitLeader(others);
      cluster.put(next, "b", "2");
      repaired.countDown();
      hung.set(0);
      assertEquals(Optional.of("2"), cluster.get(leader, "b"));
      cluster.awaitEqualStores();
    }
  }

  private Hooks hooks(int replica) {
    return new Hooks() {
      @Override
      public <M extends Message> Role<M> role(RoleName name, Role<M> role) {
        return name == RoleName.ACCEPTOR ? new Hanging<>(replica, role) : role;
      }
    };
  }

  /** Blocks the acceptor at its next write, as a hung disk does. */
  private final class Hanging<M extends Message> implements Role<M> {
    private final int replica;
    private final Role<M> inner;

    Hanging(int replica, Role<M> inner) {
      this.replica = replica;
      this.inner = inner;
    }

    @Override
    public void start(long now, Outbox outbox) {
      inner.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      boolean writes =
          envelope.message() instanceof Message.Prepare
              || (envelope.message() instanceof Message.Accept accept && accept.requestsVote());
      if (writes && hung.get() == replica) {
        waitUntilRepaired();
      }
      inner.receive(envelope, outbox);
    }

    @Override
    public void tick(long now, Outbox outbox) {
      inner.tick(now, outbox);
    }

    private void waitUntilRepaired() {
      try {
        repaired.await();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }
}
