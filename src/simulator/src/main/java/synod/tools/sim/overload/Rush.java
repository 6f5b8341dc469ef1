package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.World;

/**
 * The kinds of runs with {@link Knob#OVERLOAD}. The seed draws the costs, the load and its form.
 */
public enum Rush {
  /** Scripts come at 0.5 to 4 times the capacity, from clients that time out. */
  SCRIPTS,
  /** The same with large reads. */
  READS,
  /** Scripts exceed the capacity for a few seconds. */
  BURST,
  /** One connection lists a crowd of clients a hundred times. */
  DASHBOARD,
  /** Many messages or changes come at once, for many subscribers or watchers. */
  MESSAGES,
  /** Publishers send as fast as they can, for many subscribers. */
  PUBLISHERS,
  /** A client renews many locks in one pipeline, beside many clients that repeat a script. */
  RENEWALS;

  @SuppressWarnings("EnumOrdinal") // a knob is a number
  public Script draw(long seed) {
    var settings = Testbed.settings(seed, seed % 4 == 0 ? 5 : 3).with(Knob.OVERLOAD, ordinal() + 1);
    return new Script(
        this == PUBLISHERS ? settings.with(Knob.HEAP, Audience.HEAP_MIB) : settings, List.of(), 0);
  }

  /** Runs the rush that the world's settings name. */
  public static void run(World world) {
    Testbed bed = new Testbed(world);
    SplittableRandom random = new SplittableRandom(world.settings().seed()).split();
    bed.start();
    int at = random.nextInt(1, 3);
    new StableLeaderCheck(bed, at);
    world.replicas().forEach(replica -> new QueuedBytes(bed, replica.process().orElseThrow()));
    switch (values()[world.settings().number(Knob.OVERLOAD) - 1]) {
      case SCRIPTS -> new CostlyRequests(bed, at, random).scripts();
      case READS -> new CostlyRequests(bed, at, random).reads();
      case BURST -> new CostlyRequests(bed, at, random).burst();
      case DASHBOARD -> new Crowd(bed, at, random).listedByADashboard();
      case MESSAGES -> new Crowd(bed, at, random).getsMessages();
      case PUBLISHERS -> new Audience(bed, at, random).outrunByPublishers();
      case RENEWALS -> new CostlyRequests(bed, at, random).renewals();
    }
    bed.pass(2 * SECOND);
  }
}
