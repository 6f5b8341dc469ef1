package synod.replica;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.replica.hosting.CrashedOnPurpose;
import synod.replica.platform.Hooks;

/** Injects faults into running replicas: roles that crash at a message, and lost envelopes. */
public final class Faults implements TestCluster.HooksOf {
  private volatile Trap trap = new Trap(none -> false);
  private volatile Predicate<Envelope<?>> lost = envelope -> false;

  /**
   * Crashes the role that receives such a message, twice on each replica: before it handles the
   * first message, and after it has handled the second, but before the outbox is released.
   */
  Trap crashAt(Class<? extends Message> kind) {
    trap = new Trap(kind::isInstance);
    return trap;
  }

  /** Drops all envelopes that match. The predicate runs on the thread of the sender. */
  public void lose(Predicate<Envelope<?>> which) {
    lost = which;
  }

  void disarm() {
    trap = new Trap(none -> false);
    lost = envelope -> false;
  }

  @Override
  public Hooks of(int replica) {
    return new Hooks() {
      @Override
      public Network network(Network links) {
        return envelope -> {
          if (!lost.test(envelope)) {
            links.send(envelope);
          }
        };
      }

      @Override
      public <M extends Message> Role<M> role(RoleName name, Role<M> role) {
        return new Fragile<>(replica, role);
      }
    };
  }

  /** The messages at which roles crash, and the number of crashes. */
  static final class Trap {
    private final Predicate<Message> at;
    private final Map<Integer, AtomicInteger> met = new ConcurrentHashMap<>();
    private final AtomicInteger before = new AtomicInteger();
    private final AtomicInteger after = new AtomicInteger();

    private Trap(Predicate<Message> at) {
      this.at = at;
    }

    boolean hasCrashedBothWays() {
      return before.get() > 0 && after.get() > 0;
    }

    int crashes() {
      return before.get() + after.get();
    }

    private int meets(int replica, Message message) {
      return at.test(message)
          ? met.computeIfAbsent(replica, id -> new AtomicInteger()).incrementAndGet()
          : 0;
    }
  }

  private final class Fragile<M extends Message> implements Role<M> {
    private final int replica;
    private final Role<M> inner;

    Fragile(int replica, Role<M> inner) {
      this.replica = replica;
      this.inner = inner;
    }

    @Override
    public void start(long now, Outbox outbox) {
      inner.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      Trap here = trap;
      int time = here.meets(replica, envelope.message());
      crashIf(time == 1, here.before);
      inner.receive(envelope, outbox);
      crashIf(time == 2, here.after);
    }

    private static void crashIf(boolean now, AtomicInteger count) {
      if (now) {
        count.incrementAndGet();
        throw new CrashedOnPurpose("crashed on purpose by a test");
      }
    }

    @Override
    public void tick(long now, Outbox outbox) {
      inner.tick(now, outbox);
    }
  }
}
