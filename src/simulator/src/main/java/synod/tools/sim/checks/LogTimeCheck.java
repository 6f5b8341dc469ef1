package synod.tools.sim.checks;

import static synod.tools.sim.world.FastestClock.ROUNDING;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Checks the time of the log. It reads the time of the state, and finds runs by what the leaders
 * have sent, not by what their batches say.
 *
 * <ol>
 *   <li>I18, not early: between the stamp of a slot with commands and the moment at which a later
 *       slot is applied, the time of the log advances no more than the fastest clock. An opening
 *       may take a step of most wall clocks for downtime. That ends no lock: I41 checks locks by
 *       the fastest clock alone.
 *   <li>I29, not late: within a run the time advances as the leader's clock does. An opening adds
 *       the time since its replica has applied the slot before it.
 * </ol>
 */
public final class LogTimeCheck implements Observer {
  /**
   * A batch as it was proposed first.
   *
   * @param fastest {@link #fastest} at that moment
   * @param clock that of the leader
   * @param sinceApplied by the same clock, since the state of its replica has last changed
   */
  private record Stamp(Batch batch, Ballot by, long fastest, long clock, long sinceApplied) {}

  private final TreeMap<Long, List<Stamp>> stamps = new TreeMap<>();
  private final TreeMap<Ballot, Long> ownNoOps = new TreeMap<>();
  private final TreeMap<ReplicaId, Long> appliedAt = new TreeMap<>();

  private Optional<World> world = Optional.empty();
  private long lastApplied;
  private long time;

  /** The stamp of the last slot, if that is in an unbroken run. */
  private Optional<Stamp> lastOfRun = Optional.empty();

  /**
   * How far the time of the log was ahead of the fastest clock, at the slot where that was least.
   */
  private long minAhead = Long.MAX_VALUE / 2;

  /** The ms by which most wall clocks were stepped ahead, and that no opening has added yet. */
  private long stepped;

  private long strays;

  /** How many stray batches were chosen. */
  public long strays() {
    return strays;
  }

  @Override
  public void worldStarts(World started) {
    world = Optional.of(started);
  }

  private long fastest() {
    return world.orElseThrow().fastestClock().ms();
  }

  @Override
  public void wallClocksStepped(long ms) {
    stepped += Math.max(0, ms);
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    if (event instanceof Event.Recovered e) {
      ownNoOps.put(e.ballot(), e.from() + e.adopted() + e.gaps());
    } else if (event instanceof Event.Applied) {
      appliedAt.put(at.self(), at.clock());
    }
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Accept accept
        && accept.slot() > lastApplied
        && stamp(accept.slot(), accept.batch()).isEmpty()) {
      long since = from.clock() - appliedAt.getOrDefault(from.self(), from.clock());
      stamps
          .computeIfAbsent(accept.slot(), slot -> new ArrayList<>())
          .add(new Stamp(accept.batch(), accept.ballot(), fastest(), from.clock(), since));
    }
  }

  private Optional<Stamp> stamp(long slot, Batch batch) {
    return stamps.getOrDefault(slot, List.of()).stream()
        .filter(stamp -> stamp.batch().equals(batch))
        .findFirst();
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    Optional<Stamp> stamp = stamp(slot, batch);
    if (stamp.isPresent()) {
      stamps.headMap(slot, true).clear();
      lastApplied = slot;
      long step = at.state().logTime().time() - time;
      time += step;
      check(slot, stamp.get(), step);
    }
  }

  private void check(long slot, Stamp stamp, long step) {
    long own = ownNoOps.getOrDefault(stamp.by(), 0L);
    Optional<Stamp> before = lastOfRun.filter(last -> last.by().equals(stamp.by()));
    boolean counts = slot == own || before.isPresent();
    boolean isStray = !counts && slot > own;
    lastOfRun = counts ? Optional.of(stamp) : Optional.empty();
    strays += isStray ? 1 : 0;
    if (slot == own) {
      long ofStep = Math.max(0, Math.min(stepped, time - stamp.fastest() - minAhead));
      stepped -= ofStep;
      minAhead += ofStep;
    }
    if (counts || !stamp.batch().noOp()) {
      minAhead = Math.min(minAhead, time - stamp.fastest());
    }
    long early = time - fastest() - minAhead;
    Invariant.check(early <= ROUNDING, "I18: slot %s ends keys %s ms too soon", slot, early);
    if (counts) {
      long due = before.map(last -> stamp.clock() - last.clock()).orElse(stamp.sinceApplied());
      Invariant.check(step >= due - ROUNDING, "I29: slot %s adds %s of %s ms", slot, step, due);
    }
  }
}
