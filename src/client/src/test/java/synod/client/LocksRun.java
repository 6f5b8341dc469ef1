package synod.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * Several machines want the same locks, while replicas are silent, answers are late or lost,
 * machines sleep and clocks are set. Of a lock:
 *
 * <ul>
 *   <li>L1: an owner that believes to hold it, holds it. So there is one holder at a time.
 *   <li>L2: an owner that has lost it is told.
 *   <li>L3: it becomes free when all have released it, or have given up.
 *   <li>L4: a silent replica makes no request fail, and no owner lose it. No lock and no waiter is
 *       left to expire.
 * </ul>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a callback handles every outcome
public final class LocksRun implements LongFunction<List<String>> {
  private static final int MACHINES = 4;
  private static final long TOLD = World.ms(1500);
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  @Override
  public List<String> apply(long seed) {
    return run(seed).failure();
  }

  static World run(long seed) {
    World world = new World(seed);
    try {
      new Run(world, seed % 3 == 0).go();
      return world;
    } finally {
      world.end();
    }
  }

  private static final class Run {
    private final World world;
    private final ScriptedStore store;
    private final boolean isCalm;
    private final Duration timeToLive;
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private boolean isEnding;

    /** {@code isCalm}: at most one replica is silent, and nothing else happens. */
    Run(World world, boolean isCalm) {
      this.world = world;
      this.store = new ScriptedStore(world);
      this.isCalm = isCalm;
      store.hasQueues = !world.oneIn(3);
      this.timeToLive = Duration.ofNanos(world.between(3_000, 9_000));
    }

    void go() {
      ClientSettings settings = ClientSettings.of(ScriptedStore.REPLICAS).withTimeout(TIMEOUT);
      for (int i = 0; i < MACHINES; i++) {
        SimulatedMachine machine = new SimulatedMachine(world, store);
        machines.add(machine);
        new Owner(machine, new SynodClient(settings, machine)).next();
      }
      silenceReplicas();
      world.after(world.between(0, 120_000), () -> store.hasQueues = true);
      if (!isCalm) {
        disturb();
      }
      world.run(World.ms(60_000));
      isEnding = true;
      store.loses = 0;
      store.slowest = 3;
      world.run(timeToLive.toNanos() + TIMEOUT.multipliedBy(3).toNanos());
      List<String> left = store.heldLocks();
      world.check(left.isEmpty(), "L3", () -> left + " are held, and nobody has them");
      world.check(!isCalm || store.expiries == 0, "L4", () -> "a lock or a waiter has expired");
    }

    private void silenceReplicas() {
      long silent = world.between(100, 15_000);
      if (!isEnding) {
        store.silence(ScriptedStore.REPLICAS.get(world.random.nextInt(3)), silent);
        world.after(silent + world.between(0, 5_000), this::silenceReplicas);
      }
    }

    private void disturb() {
      if (isEnding) {
        return;
      }
      SimulatedMachine machine = machines.get(world.random.nextInt(MACHINES));
      switch (world.random.nextInt(5)) {
        case 0 -> machine.sleep(world.between(10, 20_000));
        case 1 -> machine.setWallClock(world.between(-20_000, 20_000));
        case 2 -> store.slowest = world.oneIn(3) ? 8_000 : 3;
        case 3 -> store.loses = world.oneIn(2) ? 20 : 0;
        default -> {}
      }
      world.after(world.between(0, 5_000), this::disturb);
    }

    /** Takes locks, works for a while, and releases them. */
    private final class Owner {
      private final SimulatedMachine machine;
      private final SynodClient client;

      Owner(SimulatedMachine machine, SynodClient client) {
        this.machine = machine;
        this.client = client;
      }

      private void next() {
        if (isEnding) {
          return;
        }
        Lock lock = client.lock("lock" + world.random.nextInt(2), timeToLive);
        boolean waits = world.oneIn(2);
        CompletableFuture<?> asked;
        CompletableFuture<Optional<HeldLock>> result;
        if (waits) {
          CompletableFuture<HeldLock> awaited = lock.acquire();
          asked = awaited;
          result = awaited.thenApply(Optional::of);
        } else {
          result = lock.tryAcquire();
          asked = result;
        }
        if (world.oneIn(3)) {
          machine.after(
              world.between(0, waits && world.oneIn(2) ? 10_000 : 10), () -> asked.cancel(false));
        }
        result.whenComplete(
            (held, failure) -> {
              world.check(
                  !isCalm || asked.isCancelled() || failure == null, "L4", () -> "" + failure);
              if (held != null && held.isPresent()) {
                new Work(this, lock.name(), held.get()).begin();
              } else {
                machine.after(world.between(10, 1_000), this::next);
              }
            });
      }
    }

    private final class Work {
      private final Owner owner;
      private final String name;
      private final HeldLock lock;
      private final long end;
      private boolean isLost;

      Work(Owner owner, String name, HeldLock lock) {
        this.owner = owner;
        this.name = name;
        this.lock = lock;
        this.end = world.now() + world.between(0, 15_000);
      }

      void begin() {
        lock.onLost(() -> isLost = true);
        step();
      }

      private void step() {
        boolean isHolder =
            store.holder(name).filter(grant -> grant.token() == lock.token()).isPresent();
        world.check(isHolder || !lock.isHeld(), "L1", () -> name + " has " + store.holder(name));
        world.check(
            isHolder || isLost || owner.machine.awake() < TOLD,
            "L2",
            () -> "the owner of " + name + " is not told that it has lost it");
        world.check(!isCalm || !isLost, "L4", () -> name + " is lost");
        if (isLost || isEnding || world.now() > end) {
          lock.release();
          owner.next();
        } else {
          owner.machine.after(world.between(1, 100), this::step);
        }
      }
    }
  }
}
