package synod.tools.sim.world;

import java.util.List;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.base.Level;
import synod.base.Levels;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * The versions that the processes of a run are of. In a mixed world each process is of this version
 * or of the one before, and may go back.
 *
 * <p>I19: no level that a running process does not know gets into the log.
 */
public final class Versions implements Observer {
  private static final Levels BEFORE = new Levels(Level.NEWEST - 1, Level.NEWEST - 1);

  /** The version before, if its own upgrade was never finished. */
  private static final Levels UNFINISHED =
      new Levels(Level.OLDEST_SPOKEN - 1, Level.OLDEST_SPOKEN - 1);

  private final WorldSettings settings;
  private final SplittableRandom random;

  /** Whether a slot was applied. The first leader decides about the level of a new log. */
  private boolean hasBegun;

  /** Whether an operator has raised the level, or tries to: nobody goes back any more. */
  private boolean isRaised;

  Versions(WorldSettings settings) {
    this.settings = settings;
    this.random = new SplittableRandom(settings.seed() + 17);
  }

  /** For the next process of a replica. {@code starts}: how many it had before. */
  Levels next(int starts) {
    if (settings.is(Knob.LEVEL)) {
      int level = settings.number(Knob.LEVEL);
      return new Levels(level, isRaised ? Level.NEWEST : level);
    }
    if (settings.is(Knob.MIXED)) {
      boolean isOld = !isRaised && (!hasBegun || random.nextInt(3) == 0);
      return isOld ? BEFORE : Levels.SPOKEN;
    }
    return starts == 0 && settings.is(Knob.UPGRADE) ? UNFINISHED : Levels.SPOKEN;
  }

  /** All faults are over, and the operator upgrades the rest. */
  public void endMixture() {
    isRaised = true;
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    hasBegun = true;
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Accept accept
        && accept.batch().level() == Level.NEWEST) {
      isRaised = true;
    }
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    if (settings.is(Knob.MIXED) && envelope.message() instanceof Message.Accept accept) {
      Batch batch = accept.batch();
      Invariant.check(
          batch.level() <= at.levels().newest(),
          "I19: %s knows level %s, and gets %s",
          at.self(),
          at.levels().newest(),
          accept);
    }
  }
}
