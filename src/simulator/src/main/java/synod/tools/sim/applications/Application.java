package synod.tools.sim.applications;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.base.Invariant;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.tools.sim.machine.ClientMachine;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** One process with one client, and the checks that its code has registered. */
final class Application {
  private static final long CHECK_INTERVAL_MS = 50;

  /** After a sleep, the client gives the store a second to confirm a lock. */
  private static final long TOLD_WITHIN_MS = 1_200;

  final ClientMachine machine;
  final SynodClient client;
  final StoreHistory store;
  final Duration timeToLive;
  final Duration timeout;

  /** See {@link Knob#HARMLESS}. */
  final boolean hasHarmlessFaults;

  /** The violations that must go away when the faults have ended, and when the work has ended. */
  final List<Goal> afterFaults = new ArrayList<>();

  final List<Goal> afterWork = new ArrayList<>();

  private final List<BooleanSupplier> checks = new ArrayList<>();
  private int threads;
  private boolean isWorking = true;
  private boolean isClosed;

  record Goal(String violation, BooleanSupplier isReached) {}

  interface Blocking {
    void run() throws InterruptedException;
  }

  /** The exception that callbacks throw on purpose. */
  static final class Mistake extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  Application(ClientMachine machine, StoreHistory store, WorldSettings world) {
    this.machine = machine;
    this.store = store;
    this.hasHarmlessFaults = world.is(Knob.HARMLESS);
    this.timeToLive = Duration.ofMillis(world.get(Knob.TERM));
    this.timeout = timeToLive;
    ClientSettings settings =
        ClientMachine.settingsFor(world.all())
            .withTimeout(timeout)
            .withClockDrift((10 + world.get(Knob.SKEW)) / 1_000.0)
            .withReleaseOnClose(oneIn(2));
    this.client = machine.newClient(oneIn(3) ? settings.withExecutor(machine::start) : settings);
    checkPeriodically();
  }

  // ---------------------------------------------------------------- threads and chance

  boolean oneIn(int cases) {
    return upTo(cases) == 0;
  }

  /** From 0 to one less than the bound. */
  int upTo(long bound) {
    return machine.random().nextInt(Math.toIntExact(bound));
  }

  long nowMs() {
    return machine.monotonicTime() / 1_000_000;
  }

  void after(long ms, Runnable task) {
    machine.after(1_000_000 * ms, task);
  }

  /** The thread must end after the work. */
  void start(Runnable task) {
    threads++;
    machine.start(() -> {
      task.run();
      threads--;
    });
  }

  /** Runs rounds on a thread of their own until the work ends. An interrupt ends one round. */
  void repeat(long maxPauseMs, Blocking round) {
    start(() -> {
      for (block(upTo(maxPauseMs)); isWorking; block(upTo(maxPauseMs))) {
        untilInterrupted(round);
      }
    });
  }

  void block(long ms) {
    untilInterrupted(() -> machine.block(ms));
  }

  private static void untilInterrupted(Blocking task) {
    try {
      task.run();
    } catch (InterruptedException expected) {
      // The application interrupts its own threads.
    }
  }

  /** Sometimes a callback blocks, waits for the client, or throws. */
  void misbehave() {
    switch (upTo(isWorking ? 16 : 1)) {
      case 1 -> block(upTo(oneIn(4) ? 2 * timeToLive.toMillis() : 100));
      case 2, 3 -> {
        var _ = timed(client.get(StoreHistory.DATA)).handle((value, failure) -> true).join();
      }
      case 4 -> throw new Mistake();
      default -> {}
    }
  }

  // ---------------------------------------------------------------- checks

  /** Works also inside a callback, whose exceptions the client would catch. */
  @SuppressWarnings({"FormatStringAnnotation", "FormatStringShouldUsePlaceholders"}) // label first
  void check(boolean holds, String invariant, Supplier<String> text) {
    if (!holds) {
      try {
        Invariant.check(false, invariant + ": %s: %s", machine, text.get());
      } catch (Invariant.Violation violation) {
        machine.fail(violation);
      }
    }
  }

  /** Runs a check periodically, and whenever a lock becomes free, until it returns true. */
  void checkUntil(BooleanSupplier check) {
    checks.add(check);
  }

  void runChecks() {
    checks.removeIf(BooleanSupplier::getAsBoolean);
  }

  private void checkPeriodically() {
    runChecks();
    after(CHECK_INTERVAL_MS, this::checkPeriodically);
  }

  /** Whether the client has had the time to notice the last pause or sleep. */
  boolean isAlert() {
    return machine.awakeMs() > TOLD_WITHIN_MS;
  }

  /** L7. Each blocked continuation delays the later results by 0.2 s. */
  <T> CompletableFuture<T> timed(CompletableFuture<T> request) {
    long deadline = nowMs() + timeout.toMillis() + 1_000;
    checkUntil(() -> {
      check(
          request.isDone() || nowMs() < deadline || !isAlert(),
          "L7",
          () -> "a request outlasts its timeout");
      check(
          !hasHarmlessFaults || request.isCancelled() || !request.isCompletedExceptionally(),
          "L4",
          () -> "a request fails: " + request.handle((value, failure) -> failure).join());
      return request.isDone();
    });
    return request;
  }

  // ---------------------------------------------------------------- the end

  boolean isWorking() {
    return isWorking;
  }

  void endWork() {
    isWorking = false;
  }

  boolean hasThreads() {
    return threads > 0;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** The other threads go on with the closed client until their rounds end. */
  void close() {
    isClosed = true;
    isWorking = false;
    afterFaults.clear();
    afterWork.clear();
    start(client::close);
  }
}
