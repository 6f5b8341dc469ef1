package synod.tools.sim.applications;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.tools.sim.applications.Application.Goal;
import synod.tools.sim.machine.ClientMachine;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.world.World;

/**
 * Starts the applications of a run, carries out the faults of their machines, and checks their end.
 */
public final class Applications implements AutoCloseable {
  /** In times to live. Each lock that no thread collects delays its queue by one. */
  private static final long REACHED_WITHIN = 25;

  private static final int SINGLETONS = 2;

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;
  private final RecipeHistory recipes;
  private final StoreHistory store = new StoreHistory(this::checkSoon);

  /** The last process of each machine. */
  private final List<Instance> current = new ArrayList<>();

  /** These, and the processes that have closed their clients. */
  private final List<Application> alive = new ArrayList<>();

  private int starts;

  public Applications(ClientNetwork network) {
    this.network = network;
    this.world = network.world();
    this.recipes = new RecipeHistory(world);
    this.random = new SplittableRandom(world.settings().seed() + 53).split();
  }

  /** A process and its code. */
  private final class Instance {
    private final ClientMachine machine =
        new ClientMachine(network, "app" + ++starts, random.split());
    private final Application app = new Application(machine, store, world.settings());
    private final List<SingletonManager> singletons = new ArrayList<>();

    /** The owners that have asked for a position in a queue, and have not released it. */
    private final Set<String> queued = new TreeSet<>();

    private Optional<ElectionUser> election = Optional.empty();
    private Optional<DoubleBarrierUser> member = Optional.empty();
    private long renewalsToRefuse;

    Instance() {
      alive.add(app);
      machine.intercept(this::intercept);
      Stream.of(Feature.values()).filter(Applications.this::uses).forEach(this::use);
    }

    private void use(Feature feature) {
      switch (feature) {
        case LOCK -> LockUser.startWithLock(app);
        case SEMAPHORE -> LockUser.startWithSemaphore(app);
        case SHARED_LOCKS -> LockUser.startWithSharedLocks(app);
        case FENCED_LOCK -> LockUser.startWithFencedLock(app);
        case ELECTION -> election = Optional.of(new ElectionUser(app));
        case LEASE -> {
          for (int i = 0; i < SINGLETONS; i++) {
            addSingleton(i);
          }
        }
        case DATA -> {
          new DataUser(app).startWriting();
          new ChangeFollower(app).start();
        }
        case TRAFFIC -> new DataUser(app).startTraffic();
        case TRANSFERS -> {
          if (!world.settings().is(Knob.LEVEL)) { // the level before lacks SYNOD IF
            new TransferUser(app).start();
          }
        }
        case ENTRY -> {
          new EntryUser(app, recipes).start();
          new EntryFollower(app, recipes).start();
        }
        case BARRIER -> {
          BarrierUser user = new BarrierUser(app, recipes);
          user.startWaiting();
          if (starts > 1) { // the first process only waits
            user.startChanging();
          }
        }
        case DOUBLE_BARRIER -> {
          member = Optional.of(new DoubleBarrierUser(app, recipes));
          member.get().start();
        }
      }
    }

    private void addSingleton(int number) {
      singletons.add(new SingletonManager(app, number));
      singletons.get(number).start();
      app.afterFaults.add(
          new Goal(
              "L6: a singleton runs nowhere",
              () -> current.stream().anyMatch(one -> one.singletons.get(number).isRunning())));
    }

    private Optional<String> intercept(List<String> request) {
      member.ifPresent(user -> user.sends(request));
      if (request.contains("ACQUIRE")) {
        if (request.contains("WAIT") && !world.settings().is(Knob.LEVEL)) {
          queued.add(request.get(request.indexOf("ACQUIRE") + 2));
        }
      } else if (request.contains("RELEASE")) {
        queued.remove(request.get(request.indexOf("RELEASE") + 2));
      } else if (request.contains("WAIT")) {
        queued.add(request.get(request.indexOf("LOCK") + 2));
      } else if (request.contains("UNLOCK")) {
        queued.remove(request.getLast());
      } else if (request.contains("RENEW") && renewalsToRefuse-- > 0) {
        return Optional.of("BUSY try again");
      }
      return Optional.empty();
    }
  }

  private boolean uses(Feature feature) {
    return (world.settings().get(Knob.FEATURES) & feature.bit()) != 0;
  }

  private void checkSoon() {
    alive.forEach(app -> app.after(0, app::runChecks));
  }

  /** Whether the action is for the machine of an application, and not for the replicas. */
  public static boolean takes(Action action) {
    return action.words().get(0).equals("app");
  }

  public void start(List<Action> actions) {
    if (world.settings().is(Knob.APPLICATIONS)) {
      world.addObserver(store);
      LockUser.checks().forEach(world::addObserver);
      world.alive().forEach(store::processStarted);
      world.addObserver(recipes);
      world.alive().forEach(recipes::processStarted);
      for (int i = 0; i < world.settings().get(Knob.APPLICATIONS); i++) {
        current.add(new Instance());
      }
      actions.stream()
          .filter(Applications::takes)
          .forEach(action -> world.timeline().at(1_000 * action.ms(), () -> run(action.words())));
    }
  }

  // ---------------------------------------------------------------- faults

  private void run(List<String> words) {
    int index = Math.floorMod(Integer.parseInt(words.get(1)) - 1, current.size());
    long amount = words.size() > 3 ? Long.parseLong(words.get(3)) : 0;
    Instance one = current.get(index);
    world.log(() -> "-- " + String.join(" ", words));
    switch (words.get(2)) {
      case "pause" -> one.machine.pause(amount);
      case "sleep" -> one.machine.sleep(amount);
      case "wall-clock" -> one.machine.moveWallClock(amount);
      case "isolate" -> one.machine.cutOff(world.replicas());
      case "cut" -> one.machine.cutOff(one.machine.connected().stream().toList());
      case "hold-replies" -> one.machine.holdReplies();
      case "heal" -> one.machine.heal();
      case "reset" -> one.machine.resetConnections();
      case "busy" -> one.renewalsToRefuse = amount;
      case "resign" -> one.election.ifPresent(ElectionUser::resign);
      case "close" -> {
        one.app.close();
        current.set(index, new Instance());
      }
      case "kill" -> {
        one.machine.kill();
        alive.remove(one.app);
        current.set(index, new Instance());
      }
      default -> throw new IllegalArgumentException("no such action: " + words);
    }
  }

  // ---------------------------------------------------------------- the end

  /** The cluster serves. The applications must recover, and leave nothing behind when they end. */
  public void check() {
    if (alive.isEmpty()) {
      return;
    }
    alive.forEach(app -> app.machine.heal());
    reach(alive.stream().flatMap(app -> app.afterFaults.stream()).toList());
    world.log(() -> "-- the applications end their work");
    alive.forEach(Application::endWork);
    reach(
        List.of(new Goal("L3: a lock or a waiter is left that no application has", this::isFree)));
    reach(List.of(new Goal("L6: a thread waits for ever", this::haveEnded)));
    reach(List.of(new Goal("L3: a lock or a waiter is left after the last thread", this::isFree)));
    reach(alive.stream().flatMap(app -> app.afterWork.stream()).toList());
    if (world.settings().is(Knob.HARMLESS)) {
      Invariant.check(store.expiries() == 0, "L4: a lock was left to expire");
      reach(
          List.of(
              new Goal(
                  "L4: a waiter was left to expire",
                  () -> current.stream().allMatch(one -> one.queued.isEmpty()))));
    }
    alive.forEach(Application::close);
    reach(List.of(new Goal("L7: close() never returns", this::haveEnded)));
    reach(List.of(new Goal("L13: an entry outlives its client", recipes::hasNoEntries)));
    close();
  }

  private boolean isFree() {
    return store.heldLocks().isEmpty() && store.waiters() == 0;
  }

  private boolean haveEnded() {
    return alive.stream().noneMatch(Application::hasThreads);
  }

  /** Each goal must hold at some moment. */
  @SuppressWarnings({"FormatStringAnnotation", "FormatStringShouldUsePlaceholders"}) // label first
  private void reach(List<Goal> goals) {
    List<Goal> open = new ArrayList<>(goals);
    boolean areReached =
        world
            .timeline()
            .poll(
                REACHED_WITHIN * 1_000 * world.settings().get(Knob.TERM),
                () -> {
                  open.removeIf(goal -> goal.isReached().getAsBoolean());
                  return open.isEmpty();
                });
    if (!areReached) {
      Invariant.check(false, open.get(0).violation() + "; held locks: %s", store.heldLocks());
    }
  }

  /** Ends all threads, also after a failure. */
  @Override
  public void close() {
    alive.forEach(app -> app.machine.kill());
    alive.clear();
  }
}
