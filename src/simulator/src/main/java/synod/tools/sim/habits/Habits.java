package synod.tools.sim.habits;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;

/**
 * Runs habits during the faults of a run, and afterwards.
 *
 * <p>I37: a habit never gets a wrong reply. During the faults it may get an error or lose a
 * connection, which ends it. Afterwards it gets each reply in time, and no error.
 */
public final class Habits {
  /** The keys of an interrupted habit may stay, and must leave room for those of the others. */
  private static final int MAX_DURING_FAULTS = 3;

  private static final List<Habit> ALL = List.of(Habit.values());

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;
  private final List<String> keys = new ArrayList<>();
  private int runs;

  public Habits(ClientNetwork network) {
    this.network = network;
    this.world = network.world();
    this.random = new SplittableRandom(world.settings().seed() + 54);
  }

  /** Lets time pass until the faults end, at this time in microseconds. */
  public void tryUntil(long end) {
    if (world.settings().is(Knob.ORDINARY_DAY)) {
      new OrdinaryDay(world, random.split()).run(steps -> run(steps, Long.MAX_VALUE));
      return;
    }
    Timeline timeline = world.timeline();
    int count = world.settings().is(Knob.HABITS) ? MAX_DURING_FAULTS : 0;
    for (int left = count; left > 0 && timeline.now() < end; left--) {
      timeline.run(timeline.now() + random.nextLong((end - timeline.now()) / left + 1));
      Habit habit =
          Stream.generate(this::draw).filter(any -> !any.needsCalm()).findFirst().orElseThrow();
      try {
        run(habit, end);
      } catch (Program.Interrupted e) {
        world.log(() -> "-- " + habit + " is interrupted: " + e.getMessage());
      }
    }
    timeline.run(end);
  }

  /** The faults have ended, and the cluster serves. */
  public void check() {
    for (int left = world.settings().number(Knob.HABITS); left > 0; left--) {
      check(draw());
    }
    long chosen = world.settings().get(Knob.CHOSEN_HABITS);
    ALL.stream().filter(habit -> (chosen & habit.bit()) != 0).forEach(this::check);
  }

  private void check(Habit habit) {
    try {
      run(habit, Long.MAX_VALUE);
    } catch (Program.Interrupted e) {
      Invariant.check(false, "I37: %s: %s", habit, String.valueOf(e.getMessage()));
    }
  }

  private Habit draw() {
    return ALL.get(random.nextInt(ALL.size()));
  }

  private void run(Habit habit, long end) {
    world.log(() -> "-- " + habit);
    run(habit::run, end);
  }

  private void run(Consumer<Program> steps, long end) {
    try (Program program =
        new Program(network, random.split(), "habit" + ++runs + ":", keys, end)) {
      program.deleteEarlierKeys();
      steps.accept(program);
    }
  }
}
