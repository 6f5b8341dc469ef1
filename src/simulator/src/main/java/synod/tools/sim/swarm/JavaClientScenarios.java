package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import synod.base.Level;
import synod.tools.sim.applications.Feature;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/** Scenarios for applications of the Java client. Three replicas serve no other clients. */
final class JavaClientScenarios {
  private static final List<Feature> USUAL =
      List.of(
          Feature.LOCK,
          Feature.SEMAPHORE,
          Feature.FENCED_LOCK,
          Feature.ELECTION,
          Feature.LEASE,
          Feature.DATA);
  private static final int APPLICATIONS = 3;

  private JavaClientScenarios() {}

  private static Draft world(long seed, Feature... always) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 0).set(Knob.KEYS, 1).set(Knob.TICK, 50);
    draft.set(Knob.BATCH_BYTES, 4_000).set(Knob.PENDING_BYTES, 64_000);
    draft.set(Knob.LEVEL, 0, 0, 0, 0, Level.OLDEST_SPOKEN).set(Knob.APPLICATIONS, 2, APPLICATIONS);
    return draft.set(
        Knob.FEATURES, anyFeatures(draft) | Stream.of(always).mapToLong(Feature::bit).sum());
  }

  private static long anyFeatures(Draft draft) {
    long[] bits = USUAL.stream().mapToLong(Feature::bit).toArray();
    long first = draft.pick(bits);
    return first | draft.pick(bits);
  }

  /**
   * Adds applications to an ordinary run. No clock of a replica jumps, since that would end a lock
   * early.
   */
  static Script addTo(Script script) {
    WorldSettings settings = script.settings();
    Draft draft = new Draft(settings.seed(), 3);
    disturbMachines(draft, script.ms());
    List<Action> actions = new ArrayList<>(script.actions());
    actions.removeIf(action -> action.words().get(0).equals("jump"));
    actions.addAll(draft.until(script.ms()).actions());
    return script
        .with(actions)
        .with(
            settings
                .with(Knob.APPLICATIONS, 2)
                .with(Knob.FEATURES, anyFeatures(draft))
                .with(Knob.TERM, 3_000)
                .with(Knob.BATCH_BYTES, 1_000)
                .with(Knob.SESSION_COUNT, 100)
                .with(Knob.CROWD, 0)
                .with(Knob.PADDING, 0)
                .with(Knob.UPGRADE, 0)
                .with(Knob.SLOT, 0)
                .with(Knob.ORDEAL, 0));
  }

  static Script faults(long seed) {
    Draft draft = world(seed).set(Knob.SLOW_SOCKETS, 0, 0, 50).set(Knob.BREAKS, 0, 10);
    draft.set(Knob.SESSION_TIME, 300, 60_000).set(Knob.RETAIN, 0, 3).set(Knob.TIMEOUT, 200, 1_500);

    draft
        .set(Knob.REFUSED, 0, 0, 0, 50)
        .set(Knob.PASSWORD, 0, 0, 1)
        .set(Knob.PENDING_BYTES, 600, 64_000);
    if (draft.oneIn(4)) {
      draft.set(Knob.SESSION_COUNT, 2);
    }
    disturbMachines(draft, 4_000);
    for (long at = draft.between(500, 3_000); at < 4_000; at += draft.between(500, 3_000)) {
      long ms = draft.between(1, 1_500);
      switch (draft.pick("restart", "pause", "isolate", "forget")) {
        case "restart" -> draft.restart(at, draft.anyReplica(), ms);
        case "pause" -> draft.at(at, "pause", draft.anyReplica(), ms);
        case "isolate" -> {
          draft.at(at, "isolate", draft.anyReplica());
          draft.at(at + ms, "heal");
        }
        default -> forgetChanges(draft, at);
      }
    }
    return draft.until(4_000);
  }

  /** Every third seed has the faults of an ordinary run: lost messages, disks and members. */
  static Script transfers(long seed) {
    Script script = seed % 3 == 0 ? addTo(Swarm.drawPlain(seed)) : faults(seed);
    WorldSettings settings = script.settings();
    return script.with(
        settings
            .with(Knob.FEATURES, Feature.TRANSFERS.bit())
            .with(Knob.LEVEL, 0)
            .with(Knob.MIXED, 0));
  }

  /** One fault at a time for each machine: a wall clock that is set back would hide a sleep. */
  private static void disturbMachines(Draft draft, long end) {
    for (int app = 1; app <= 2; app++) {
      for (long at = draft.between(300, 2_000); at < end; at += draft.between(100, 1_500)) {
        long ms = draft.between(10, 2_000);
        String fault =
            draft.pick(
                "pause",
                "sleep",
                "sleep",
                "wall-clock",
                "isolate",
                "cut",
                "hold-replies",
                "reset",
                "busy",
                "close",
                "kill");
        switch (fault) {
          case "pause", "sleep" -> {
            draft.at(at, "app", app, fault, ms);
            at += ms;
          }
          case "isolate", "cut", "hold-replies" -> {
            draft.at(at, "app", app, fault);
            at += ms;
            draft.at(at, "app", app, "heal");
          }
          case "wall-clock" -> draft.at(at, "app", app, fault, draft.between(-5_000, 5_000));
          case "busy" -> draft.at(at, "app", app, fault, draft.between(1, 20));
          default -> draft.at(at, "app", app, fault);
        }
      }
    }
  }

  private static void forgetChanges(Draft draft, long at) {
    draft.shuffled().forEach(replica -> draft.at(at, "forget-changes", replica));
  }

  static Script singletons(long seed) {
    Draft draft = world(seed).set(Knob.FEATURES, Feature.LEASE.bit()).set(Knob.APPLICATIONS, 2);
    disturbMachines(draft, 3_500);
    return draft.until(3_500);
  }

  static Script harmlessFaults(long seed) {
    Draft draft =
        (seed % 2 == 0 ? world(seed, Feature.LOCK, Feature.TRAFFIC) : world(seed, Feature.LOCK))
            .set(Knob.APPLICATIONS, 2);
    draft.set(Knob.HARMLESS, 1).set(Knob.TERM, 3_000);
    for (int app = 1; app <= 2; app++) {
      draft.at(1, "app", app, "busy", draft.between(1, 3));
      if (draft.oneIn(3)) {
        draft.at(draft.between(1_000, 2_000), "app", app, "cut");
      }
    }
    return draft.until(4_500);
  }

  /** The seeds take turns among all kinds of fault. */
  static Script sharedLocks(long seed) {
    Script script =
        switch (Math.floorMod(seed, 5)) {
          case 0 -> addTo(Swarm.drawPlain(seed));
          case 1 -> outage(seed);
          case 2 -> harmlessFaults(seed);
          default -> faults(seed);
        };
    return script.with(
        script
            .settings()
            .with(Knob.FEATURES, Feature.SHARED_LOCKS.bit())
            .with(Knob.LEVEL, 0)
            .with(Knob.MIXED, 0));
  }

  static Script outage(long seed) {
    Draft draft = world(seed, Feature.LOCK).set(Knob.TIMEOUT, 200, 1_500);
    long at = draft.between(600, 1_200);
    long ms = draft.between(1_500, 2_500);
    if (draft.oneIn(3)) {
      draft.at(at, "max-memory", 1);
      draft.at(at + ms, "max-memory", 64 << 20);
      // Each replica must announce its limit before it may be lost for good.
      return draft.until(at + ms + 1_500);
    }
    draft.shuffled().stream()
        .limit(draft.pick(2, 3))
        .forEach(replica -> draft.restart(at, replica, ms));
    return draft.until(at + ms);
  }

  static Script gaps(long seed) {
    Draft draft = world(seed).set(Knob.FEATURES, Feature.ELECTION.bit() | Feature.DATA.bit());
    long at = draft.between(800, 1_500);
    long end = at + draft.between(200, 1_500);
    draft.at(1, "app", 1, "resign");
    draft.at(at, "app", 1, "isolate");
    draft.at(at, "app", 1, "reset");
    for (int app = 2; app <= APPLICATIONS; app++) {
      if (!draft.oneIn(4)) {
        draft.at(at, "app", app, "resign");
      }
    }
    forgetChanges(draft, end);
    draft.at(end, "app", 1, "heal");
    if (draft.oneIn(2)) {
      draft.at(draft.between(500, end), "isolate", draft.anyReplica());
      draft.set(Knob.RETAIN, 0, 3).set(Knob.SLOW_SOCKETS, 100).set(Knob.BREAKS, 0, 30);
    }
    return draft.until(end + 300);
  }
}
