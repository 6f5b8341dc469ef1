package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.paxos.Event;
import synod.tools.sim.applications.Applications;
import synod.tools.sim.checks.EvictionCheck;
import synod.tools.sim.checks.FormerLeaderCheck;
import synod.tools.sim.checks.Invariants;
import synod.tools.sim.checks.LimitCheck;
import synod.tools.sim.checks.LivenessCheck;
import synod.tools.sim.checks.LogTimeCheck;
import synod.tools.sim.checks.RestoreCheck;
import synod.tools.sim.checks.TokenCheck;
import synod.tools.sim.checks.VoterCheck;
import synod.tools.sim.clients.CacheClient;
import synod.tools.sim.clients.DatabaseClient;
import synod.tools.sim.clients.ExpiryClient;
import synod.tools.sim.clients.GreedyClient;
import synod.tools.sim.clients.Listeners;
import synod.tools.sim.clients.LockClients;
import synod.tools.sim.clients.SimulatedClients;
import synod.tools.sim.clients.SlotOrderCheck;
import synod.tools.sim.clients.Workers;
import synod.tools.sim.habits.Habits;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.overload.Rush;
import synod.tools.sim.saturation.Situation;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.FaultInjector;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/** Runs a {@link Script}: first its faults, and then the {@link LivenessCheck}. */
public final class Simulation {
  /** Among the {@link Result#events}: a batch was chosen outside the run of its stamper. */
  static final String STRAY = "stray batch";

  private final Script script;
  private final List<Observer> observers;

  public Simulation(Script script, List<Observer> observers) {
    this.script = script;
    this.observers = observers;
  }

  /** Runs the script with no observers but the checks. */
  public static Result of(Script script) {
    return new Simulation(script, List.of()).go();
  }

  /**
   * The result of a run.
   *
   * @param failure the invariant that did not hold, or the exception; empty if all is well
   * @param chosen slots in which a batch was chosen
   * @param answered requests of clients that are done
   * @param outcomes unknown outcomes that turned out to be done when a client asked
   * @param notDone unknown outcomes that turned out to be not done
   * @param excused the run ended early, since an old copy of a disk voted that no replica could
   *     recognise: see {@link VoterCheck}
   * @param events how often each kind of event happened
   */
  public record Result(
      Optional<Failure> failure,
      int chosen,
      int ballots,
      int answered,
      int outcomes,
      int notDone,
      boolean excused,
      Map<String, Long> events) {

    /** A run in which nothing was chosen proves nothing. */
    boolean isEmpty() {
      return chosen == 0;
    }

    @Override
    public String toString() {
      String verdict = excused ? "excused" : "sound";
      return failure
          .map(Failure::toString)
          .orElseGet(() ->
              String.format(
                  Locale.ROOT,
                  "%s: %d slots chosen at %d ballots, %d requests done",
                  verdict,
                  chosen,
                  ballots,
                  answered));
    }
  }

  /**
   * Why a run failed.
   *
   * @param name the invariant, such as I4, or the class of the exception
   */
  public record Failure(String name, String message, Throwable cause) {
    static Failure of(Throwable thrown) {
      String label = thrown instanceof Invariant.Violation violation ? violation.label() : "";
      String name = label.isEmpty() ? thrown.getClass().getSimpleName() : label;
      return new Failure(name, String.valueOf(thrown.getMessage()), thrown);
    }

    @Override
    public String toString() {
      return message;
    }
  }

  public Result go() {
    WorldSettings settings = script.settings();
    if (settings.is(Knob.WITHOUT_ADOPTION)) {
      return new RunWithoutAdoption(script, observers).go();
    }
    if (settings.is(Knob.MISTAKES)) {
      return new MistakesRun(script, observers).go();
    }
    Invariants invariants = new Invariants(settings);
    SlotOrderCheck order = new SlotOrderCheck();
    LogTimeCheck time = new LogTimeCheck();
    EventCounter events = new EventCounter();
    List<Observer> all = new ArrayList<>(observers);
    all.addAll(List.of(invariants, time, order, events));
    if (settings.is(Knob.MEMORY)) {
      all.add(new LimitCheck());
    }
    if (settings.is(Knob.CACHES)) {
      all.add(new EvictionCheck());
    }
    if (settings.is(Knob.DATABASES)) {
      all.add(new TokenCheck(settings));
    }
    World world = new World(settings, all);
    SplittableRandom random = new SplittableRandom(settings.seed() + 1);
    ClientNetwork network = new ClientNetwork(world);
    SimulatedClients clients = new SimulatedClients(network, order, random.split());
    Optional<Failure> failure = Optional.empty();
    boolean excused = false;
    try (Applications applications = new Applications(network)) {
      if (settings.is(Knob.SATURATION)) {
        Testbed bed = Situation.run(world);
        world.log(() -> "-- ratios to the limits: " + bed.figures());
      } else if (settings.is(Knob.OVERLOAD)) {
        Rush.run(world);
      } else {
        run(applications, clients, random, invariants);
      }
    } catch (VoterCheck.Excused e) {
      world.log(() -> "-- the run ends: " + e.getMessage());
      excused = true;
    } catch (RuntimeException | Error e) {
      Failure found = Failure.of(e);
      excused =
          invariants.isExcused() && !found.name().equals("I16") && !found.name().equals("I14");
      failure = excused ? Optional.empty() : Optional.of(found);
    }
    events.counts.put(STRAY, time.strays());
    return new Result(
        failure,
        invariants.chosen(),
        invariants.ballots(),
        clients.answered(),
        clients.outcomes(),
        clients.notDone(),
        excused,
        events.counts);
  }

  private void run(
      Applications applications,
      SimulatedClients clients,
      SplittableRandom random,
      Invariants invariants) {
    ClientNetwork network = clients.network();
    World world = network.world();
    WorldSettings settings = script.settings();
    RestoreCheck restore = new RestoreCheck(world);
    world.start();
    clients.start();
    if (settings.is(Knob.EXPIRIES)) {
      ExpiryClient expiries = new ExpiryClient(network, script.ms() * 1_000);
      world.addObserver(expiries);
      expiries.pause();
    }
    if (settings.is(Knob.LOCKS)) {
      new LockClients(network, script.ms() * 1_000).start(settings.number(Knob.LOCKS));
    }
    if (settings.is(Knob.CACHES)) {
      new CacheClient(network, script.ms() * 1_000).start();
    } else if (settings.is(Knob.MEMORY)) {
      new GreedyClient(network, script.ms() * 1_000).start();
    }
    if (settings.is(Knob.DATABASES)) {
      new DatabaseClient(network, script.ms() * 1_000).start();
    }
    if (settings.is(Knob.LEASES)) {
      world.addObserver(new FormerLeaderCheck(world));
      world.leases().turn(true);
    }
    Workers workers = new Workers(network);
    workers.start();
    Listeners listeners = new Listeners(network);
    listeners.start();
    Habits habits = new Habits(network);
    applications.start(script.actions());
    new FaultInjector(world)
        .schedule(script.actions().stream().filter(action -> !Applications.takes(action)).toList());
    if (settings.is(Knob.RESTORE)) {
      world.timeline().at(script.ms() * 500, restore::backUp);
    }
    habits.tryUntil(script.ms() * 1_000);
    workers.rest();
    if (settings.is(Knob.HARMLESS)) {
      applications.check(); // before replicas are lost
    }
    LivenessCheck liveness =
        new LivenessCheck(world, clients, random.split(), () -> !invariants.isExcused());
    if (settings.is(Knob.ORDEAL)) {
      liveness.checkLeaderFault(settings.number(Knob.ORDEAL));
    }
    liveness.check();
    applications.check();
    workers.check();
    listeners.check();
    habits.check();
    network.checkRelease();
    world.alive().forEach(invariants::recounts);
    clients.check();
    if (settings.is(Knob.MEMORY)) {
      LimitCheck.checkAgreement(world);
    }
    restore.check();
  }

  /** Counts events by their kind. An event that never happens in any run was not tested. */
  private static final class EventCounter implements Observer {
    private final TreeMap<String, Long> counts = new TreeMap<>();

    @Override
    public void happened(SimulatedReplica at, Event event) {
      String name = event.getClass().getSimpleName();
      String kind =
          event instanceof Event.Stands stands ? name + " " + stands.status().kind() : name;
      counts.merge(kind, 1L, Long::sum);
    }
  }
}
