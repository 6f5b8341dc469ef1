package synod.tools.sim.output;

import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.diagnostics.Entry;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.diagnostics.MessageText;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.store.log.Outcome;
import synod.tools.diagram.Diagram;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.CommandArguments;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Records the events and messages of all replicas for a diagram: between the {@code watch} and the
 * {@code look-away} of the script, or else until the faults end.
 */
public final class Recording implements Observer {
  /** More than a diagram shows. */
  private static final int MAX_ENTRIES = 200_000;

  private final TraceLog log = new TraceLog(this::now);
  private final TreeSet<ReplicaId> leaders = new TreeSet<>();
  private final long end;
  private final long stubborn;
  private boolean on;
  private LongSupplier clock = () -> 0;

  public Recording(Script script) {
    this.on = !script.hasWatch();
    this.end = script.ms() * 1_000;
    this.stubborn = script.settings().get(Knob.WITHOUT_ADOPTION);
  }

  public List<Entry> entries() {
    return log.entries();
  }

  private long now() {
    return clock.getAsLong();
  }

  @Override
  public void worldStarts(World world) {
    clock = world.timeline()::now;
  }

  @Override
  public void recordingSwitched(boolean nowOn) {
    on = nowOn;
    if (log.size() == 0) {
      Fact leads = new Fact.Happened("proposer", Diagram.ALREADY_LEADS, "", 0, "leads already");
      leaders.forEach(leader -> add(leader, () -> leads));
    }
  }

  private void add(ReplicaId at, Supplier<Fact> fact) {
    if (on && now() <= end && log.size() < MAX_ENTRIES) {
      log.add(at.number(), fact.get());
    }
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    add(envelope.from(), () -> new Fact.Sent(id(number), envelope.to().number(), said(envelope)));
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    add(
        envelope.to(),
        () -> new Fact.Received(id(number), envelope.from().number(), said(envelope)));
  }

  @Override
  public void lost(Envelope<?> envelope, long number) {
    add(envelope.from(), () -> new Fact.Lost(id(number), envelope.to().number(), said(envelope)));
  }

  private static String id(long number) {
    return "m" + number;
  }

  private static MessageSummary said(Envelope<?> envelope) {
    return MessageText.of(envelope.message()).holding(CommandArguments.of(envelope.message()));
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    trackLeaders(at.self(), event);
    if (at.self().number() != stubborn) {
      add(at.self(), () -> EventText.happened(event));
    } else if (!(event instanceof Event.Adopted)) {
      add(at.self(), () -> EventText.happened(withoutAdoption(event)));
    }
  }

  private void trackLeaders(ReplicaId at, Event event) {
    if (event instanceof Event.Led) {
      leaders.add(at);
    } else if (event instanceof Event.StoodDown
        || (event instanceof Event.RoleCrashed crashed && crashed.role().equals("proposer"))) {
      leaders.remove(at);
    }
  }

  /** The proposer believes that it adopts, see {@code RunWithoutAdoption}. */
  private static Event withoutAdoption(Event event) {
    return event instanceof Event.Recovered recovered
        ? new Event.Recovered(
            recovered.ballot(), recovered.from(), 0, recovered.gaps(), recovered.acceptors())
        : event;
  }

  @Override
  public void clientAsks(SimulatedReplica at, String put) {
    add(at.self(), () -> new Fact.Happened("gateway", "ClientAsks", "", 0, "put " + put));
  }

  @Override
  public void clientIsTold(SimulatedReplica at, String put, Outcome outcome) {
    String told = CommandArguments.text(outcome) + ": " + put;
    add(at.self(), () -> new Fact.Happened("gateway", "ClientIsTold", "", 0, told));
  }

  @Override
  public void synced(SimulatedReplica at, RoleName role, long micros) {
    add(at.self(), () -> new Fact.Synced(role.toString(), micros));
  }

  @Override
  public void processStarted(SimulatedReplica at) {
    add(at.self(), () -> process("Began", "the process begins"));
  }

  @Override
  public void processEnded(SimulatedReplica at) {
    leaders.remove(at.self());
    add(at.self(), () -> process("Ended", "the process ends: what was not synced may be lost"));
  }

  private static Fact process(String name, String text) {
    return new Fact.Happened("process", name, "", 0, text);
  }
}
