package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/**
 * Turns leases on in a script, and adds the faults that try them.
 *
 * <p>The ring waits much longer for a silent leader than a lease lasts, which would hide any fault
 * of the leases. So here a rival prepares at once, as if its suspect timeout were zero.
 */
public final class LeaseFaults {
  /** In a thousand: the bound that {@code LeaseTimes} assumes of each clock. */
  public static final long MAX_DRIFT = 90;

  /** In microseconds: late answers must still fit into a lease. */
  private static final long MAX_JITTER = 30_000;

  private final SplittableRandom random;
  private final int replicas;
  private final List<Action> actions = new ArrayList<>();

  private LeaseFaults(WorldSettings settings) {
    this.random = new SplittableRandom(settings.seed() + 45).split();
    this.replicas = settings.number(Knob.REPLICAS);
  }

  /** The clocks keep the bound, so they do not jump. */
  static Script addTo(Script script) {
    WorldSettings settings = script.settings();
    List<Action> actions = new ArrayList<>(script.actions());
    actions.removeIf(action -> action.words().get(0).equals("jump"));
    actions.addAll(new LeaseFaults(settings).draw(script.ms()));
    WorldSettings bounded =
        settings
            .with(Knob.LEASES, 1)
            .with(Knob.SKEW, Math.min(settings.get(Knob.SKEW), MAX_DRIFT))
            .with(Knob.JITTER, Math.min(settings.get(Knob.JITTER), MAX_JITTER))
            .with(Knob.MIXED, 0)
            .with(Knob.UPGRADE, 0);
    return new Script(bounded, actions, script.ms()).until(script.ms());
  }

  private List<Action> draw(long ms) {
    boolean drifts = random.nextBoolean();
    boolean switches = random.nextInt(3) == 0;
    for (long at = 300 + random.nextLong(500); at < ms; at += 200 + random.nextLong(800)) {
      if (drifts) {
        drift(at - 100);
      }
      if (switches && random.nextInt(3) == 0) {
        add(at - random.nextLong(50), "leases", "off");
        add(at + random.nextLong(600), "leases", "on");
      }
      if (random.nextInt(5) == 0) {
        handOver(at);
      } else {
        rival(at);
      }
    }
    return actions;
  }

  /** The worst case: the clock of the leader is slow, and all others are fast. */
  private void drift(long at) {
    for (int i = 1; i <= replicas; i++) {
      add(at, "drift", i, MAX_DRIFT);
    }
    add(at, "drift", "leader", -MAX_DRIFT);
  }

  /** The leader may never learn how the handover has ended. */
  private void handOver(long at) {
    add(at, "take-over", any());
    if (random.nextBoolean()) {
      add(at + random.nextLong(20), "isolate", "leader");
      add(at + 200, "heal");
    }
  }

  /**
   * The leader is cut off, and may pause with answers on their way. Acceptors may restart before
   * the rival's prepare reaches them.
   */
  private void rival(long at) {
    if (random.nextBoolean()) {
      add(at, "pause", "leader", 20 + random.nextLong(120));
    }
    if (random.nextInt(8) > 0) {
      add(at, "isolate", "leader");
      add(at + 150 + random.nextLong(150), "heal");
    }
    switch (random.nextInt(4)) {
      case 0 -> add(at + 1, "restart-followers", "acceptor");
      case 1 -> add(at + 1, "restart-followers", "process");
      default -> {}
    }
    add(at + 2 + random.nextLong(10), "lead", any(), 0);
  }

  private int any() {
    return 1 + random.nextInt(replicas);
  }

  private void add(long at, Object... words) {
    actions.add(Action.at(at, words));
  }
}
