package synod.tools.sim.spec;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.RoleName;
import synod.memory.ForwardingJournal;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Journal;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.replica.hosting.CrashedOnPurpose;
import synod.tools.sim.Simulation;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.spec.SpecTrace.Step;
import synod.tools.sim.swarm.Swarm;
import synod.tools.sim.world.RoleWatcher;
import synod.tools.sim.world.SimulatedJournal;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Records a run as a trace for {@code Trace.tla}. It stands between each role and its outbox and
 * journal, and so sees each write, each sync and each message in order. {@link SpecValues} turns
 * them into values of TLA+.
 *
 * <p>A repeated message is recorded once. The trace ends when it is long enough, or when a disk is
 * wiped, damaged or put back or the members change, which the specification does not describe.
 */
public final class SpecRecorder implements RoleWatcher {
  private final WorldSettings settings;
  private final SpecValues values;
  private final int most;
  private final List<Step> steps = new ArrayList<>();
  private final Set<String> sent = new HashSet<>();
  private final Map<ReplicaId, Pages> pages = new TreeMap<>();
  private final Map<ReplicaId, Long> truncated = new TreeMap<>();
  private final Map<ReplicaId, List<Write>> writes = new TreeMap<>();
  private boolean over;

  /** A write of an acceptor in the present step. */
  private record Write(Ballot ballot, Optional<Acceptance> acceptance) {}

  /** The promises that a proposer has received whole. {@code Phase1} does not show them. */
  private record Pages(
      Ballot ballot, long from, Map<ReplicaId, Long> expected, TreeSet<ReplicaId> whole) {
    Pages(Ballot ballot, long from) {
      this(ballot, from, new TreeMap<>(), new TreeSet<>());
    }

    void take(ReplicaId acceptor, Message.Promise page) {
      boolean awaited =
          page.ballot().equals(ballot)
              && !whole.contains(acceptor)
              && expected.getOrDefault(acceptor, from) == page.from();
      if (awaited && page.next() == 0) {
        whole.add(acceptor);
      } else if (awaited) {
        expected.put(acceptor, page.next());
      }
    }
  }

  private SpecRecorder(WorldSettings settings, int most) {
    this.settings = settings;
    this.values = new SpecValues(settings);
    this.most = most;
  }

  /** Records the first {@code most} steps of the run of a seed. Synod.tla has no leases. */
  public static SpecTrace record(long seed, int most) {
    Script script = Swarm.drawPlain(seed);
    SpecRecorder recorder = new SpecRecorder(script.settings(), most);
    Simulation.Result result = new Simulation(script, List.of(recorder)).go();
    result
        .failure()
        .filter(failure -> !(failure.cause() instanceof TraceComplete))
        .ifPresent(failure -> {
          throw new IllegalStateException("seed " + seed + ": " + failure, failure.cause());
        });
    return recorder.recorded();
  }

  /** Ends a run whose trace is complete. {@code SeedsTest} runs the same seeds to their end. */
  private static final class TraceComplete extends Error {
    private static final long serialVersionUID = 1;

    TraceComplete() {
      super("the trace is complete", null, false, false);
    }
  }

  @Override
  public void idle(SimulatedProcess process) {
    if (over) {
      throw new TraceComplete();
    }
  }

  private SpecTrace recorded() {
    return new SpecTrace(
        settings.seed(),
        settings.number(Knob.REPLICAS),
        settings.number(Knob.PHASE1),
        settings.number(Knob.PHASE2),
        settings.get(Knob.ROUND) > 0 && settings.is(Knob.VOTED),
        steps.stream().filter(step -> step.kind().startsWith("crash")).count(),
        List.copyOf(steps));
  }

  // ---------------------------------------------------------------- between a role and its outbox

  @Override
  public Outbox.Owner watch(RoleName name, Outbox.Owner owner) {
    ReplicaId self = owner.self();
    return new Outbox.Owner(
        self,
        new WatchedJournal(self, name.toString(), owner.journal()),
        envelope -> {
          sends(name, envelope);
          owner.network().send(envelope);
        },
        event -> {
          happens(self, event);
          owner.events().accept(event);
        },
        owner.disk());
  }

  @Override
  public <M extends Message> Role<M> watch(SimulatedReplica at, Role<M> role) {
    return new WatchedRole<>(at.self(), at.disk(), role);
  }

  private final class WatchedJournal extends ForwardingJournal {
    private final ReplicaId self;
    private final String role;

    WatchedJournal(ReplicaId self, String role, Journal journal) {
      super(journal);
      this.self = self;
      this.role = role;
    }

    @Override
    public void promise(Ballot ballot) {
      super.promise(ballot);
      written(self).add(new Write(ballot, Optional.empty()));
    }

    @Override
    public void accept(Acceptance acceptance) {
      super.accept(acceptance);
      written(self).add(new Write(acceptance.ballot(), Optional.of(acceptance)));
    }

    @Override
    public void makeBallot(Ballot ballot) {
      super.makeBallot(ballot);
      add(Step.of("ballot", self.number()).with("b", values.ballot(ballot)));
    }

    /** A snapshot has these slots, so the log gives them up. */
    @Override
    public void install(long slot) {
      super.install(slot);
      add(Step.of("truncate", self.number()).with("s", values.slot(slot)));
    }

    @Override
    public void truncate(long slot) {
      super.truncate(slot);
      add(Step.of("truncate", self.number()).with("s", values.slot(slot)));
    }

    @Override
    public void setDiskStatus(DiskStatus status) {
      super.setDiskStatus(status);
      add(Step.of("sync", self.number()).with("role", "\"none\""));
    }

    @Override
    public void sync() {
      super.sync();
      add(Step.of("sync", self.number()).with("role", '"' + role + '"'));
    }
  }

  private final class WatchedRole<M extends Message> implements Role<M> {
    private final ReplicaId self;
    private final Journal journal;
    private final Role<M> role;

    /** The accepts without a request for a vote that this role has received. */
    private final List<Acceptance> passedOn = new ArrayList<>();

    WatchedRole(ReplicaId self, Journal journal, Role<M> role) {
      this.self = self;
      this.journal = journal;
      this.role = role;
    }

    @Override
    public void start(long now, Outbox outbox) {
      role.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      Message message = envelope.message();
      if (message instanceof Message.Promise promise) {
        Optional.ofNullable(pages.get(self)).ifPresent(p -> p.take(envelope.from(), promise));
      }
      if (message instanceof Message.Accept accept && !accept.requestsVote()) {
        passedOn.add(new Acceptance(accept.slot(), accept.ballot(), accept.batch()));
      }
      boolean voting = journal.diskStatus().is(DiskStatus.Kind.VOTING);
      Ballot promised = journal.promised();
      written(self).clear();
      boolean returns = false;
      try {
        role.receive(envelope, outbox);
        returns = true;
      } catch (CrashedOnPurpose crash) {
        returns = true;
        throw crash;
      } finally {
        if (message instanceof Message.AskVotes ask) {
          asked(ask, voting && returns, promised);
        } else {
          handled(self, message, voting && returns, promised);
        }
      }
    }

    /**
     * Each new vote is a step that handles the earlier accept. The acceptor writes it, unless its
     * slot is truncated. A repeated vote needs no step.
     */
    private void asked(Message.AskVotes ask, boolean answers, Ballot promised) {
      if (answers && ask.ballot().isBelow(promised)) {
        refuses(self, ask.ballot());
      } else if (answers) {
        passedOn.stream()
            .filter(held -> held.ballot().equals(ask.ballot()) && held.slot() >= ask.first())
            .filter(held -> held.slot() <= Math.min(ask.last(), journal.truncated()))
            .filter(held -> journal.promised().equals(ask.ballot()))
            .forEach(held -> accepts(self, held));
      }
      written(self).forEach(write -> write.acceptance().ifPresent(vote -> accepts(self, vote)));
    }

    @Override
    public void tick(long now, Outbox outbox) {
      written(self).clear();
      try {
        role.tick(now, outbox);
      } finally {
        promised(self);
      }
    }
  }

  private List<Write> written(ReplicaId self) {
    return writes.computeIfAbsent(self, none -> new ArrayList<>());
  }

  /** An acceptor has handled a message. {@code answers}: it may answer, and has not failed. */
  private void handled(ReplicaId self, Message message, boolean answers, Ballot promised) {
    boolean wrote = !written(self).isEmpty();
    if (message instanceof Message.Accept accept && !accept.requestsVote()) {
      if (answers && accept.ballot().isBelow(promised)) {
        refuses(self, accept.ballot());
      }
    } else if (message instanceof Message.Accept accept) {
      if (wrote || (answers && !accept.ballot().isBelow(promised))) {
        accepts(self, new Acceptance(accept.slot(), accept.ballot(), accept.batch()));
      } else if (answers) {
        refuses(self, accept.ballot());
      }
    } else if (message instanceof Message.Prepare prepare && !wrote && answers) {
      if (prepare.ballot().isBelow(promised)) {
        refuses(self, prepare.ballot());
      } else if (prepare.ballot().equals(promised)) {
        add(Step.of("onPrepare", self.number()).with("b", values.ballot(promised)));
      }
    } else if (message instanceof Message.Confirm confirm && answers) {
      if (confirm.ballot().isBelow(promised)) {
        refuses(self, confirm.ballot());
      }
    } else {
      promised(self);
    }
  }

  /** The acceptor may promise late, if it had to wait until its disk was a voter's. */
  private void promised(ReplicaId self) {
    for (Write write : written(self)) {
      if (write.acceptance().isEmpty()) {
        add(Step.of("onPrepare", self.number()).with("b", values.ballot(write.ballot())));
      }
    }
  }

  private void accepts(ReplicaId self, Acceptance vote) {
    add(
        Step.of("onAccept", self.number())
            .with("b", values.ballot(vote.ballot()))
            .with("s", values.slot(vote.slot()))
            .with("v", values.value(vote.batch())));
  }

  private void refuses(ReplicaId self, Ballot ballot) {
    add(Step.of("refuse", self.number()).with("b", values.ballot(ballot)));
  }

  // ---------------------------------------------------------------- messages

  private void sends(RoleName role, Envelope<?> envelope) {
    if (envelope.message() instanceof Message.Chosen chosen
        && chosen.ballot().equals(Ballot.NONE)) {
      truncatedElsewhere(envelope.from(), role);
    } else {
      values.steps(envelope.from().number(), envelope.message()).forEach(this::once);
    }
  }

  /** Other replicas have truncated slots that the proposer lacks: it starts phase 1 again. */
  private void truncatedElsewhere(ReplicaId self, RoleName role) {
    if (role == RoleName.PROPOSER) {
      pages.computeIfPresent(self, (replica, old) -> new Pages(old.ballot(), old.from()));
    }
  }

  // ---------------------------------------------------------------- events

  private void happens(ReplicaId self, Event event) {
    if (event instanceof Event.Prepared prepared) {
      pages.put(self, new Pages(prepared.ballot(), prepared.from()));
    } else if (event instanceof Event.Recovered recovered) {
      recovers(self, recovered);
    } else if (event instanceof Event.StoodDown) {
      add(Step.of("standDown", self.number()));
    } else if (event instanceof Event.RoleCrashed crashed) {
      crashes(self, crashed.role());
    }
  }

  private void recovers(ReplicaId self, Event.Recovered recovered) {
    Set<ReplicaId> whole = Optional.ofNullable(pages.get(self)).orElseThrow().whole();
    long first = values.slot(recovered.from());
    add(
        Step.of("recover", self.number())
            .with("b", values.ballot(recovered.ballot()))
            .with("first", first)
            .with("last", first + recovered.adopted() + recovered.gaps() - 1)
            .with("gaps", recovered.gaps())
            .with("q", whole.stream().map(ReplicaId::toString).collect(SpecValues.set())));
  }

  private void crashes(ReplicaId self, String role) {
    if (role.equals(RoleName.PROPOSER.toString()) || role.equals(RoleName.ACCEPTOR.toString())) {
      add(Step.of("crashRole", self.number()).with("role", '"' + role + '"'));
    }
    if (role.equals(RoleName.PROPOSER.toString())) {
      pages.remove(self);
    }
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> replies) {
    add(Step.of("apply", at).with("s", values.slot(slot)).with("v", values.value(batch)));
    over |= batch.endsEpoch();
  }

  @Override
  public void installed(SimulatedReplica at, long before) {
    add(Step.of("install", at).with("s", values.slot(at.state().applied())));
  }

  /** Records the content of the disk after the crash. */
  @Override
  public void processEnded(SimulatedReplica at) {
    long survives = at.state().applied();
    pages.remove(at.self());
    SimulatedJournal disk = at.disk();
    truncated.put(at.self(), disk.truncated());
    add(
        Step.of("crash", at)
            .with("p", values.ballot(disk.promised()))
            .with("o", values.ballot(disk.ownBallot()))
            .with("acc", values.accepted(disk.accepted(1, Integer.MAX_VALUE).stream()))
            .with("t", values.slot(disk.truncated()))
            .with("s", values.slot(survives)));
  }

  /** If a snapshot reaches further than the log, the log is truncated before any message. */
  @Override
  public void processStarted(SimulatedReplica at) {
    long now = at.disk().truncated();
    if (now > truncated.getOrDefault(at.self(), settings.get(Knob.SLOT))) {
      add(Step.of("truncate", at).with("s", values.slot(now)));
      add(Step.of("sync", at).with("role", "\"none\""));
    }
  }

  @Override
  public void diskWiped(SimulatedReplica at) {
    over = true;
  }

  @Override
  public void diskPutBack(SimulatedReplica at) {
    over = true;
  }

  @Override
  public void diskDamaged(SimulatedReplica at) {
    over = true;
  }

  // ---------------------------------------------------------------- steps

  private void once(Step step) {
    if (!over && sent.add(step.toString())) {
      add(step);
    }
  }

  private void add(Step step) {
    over |= steps.size() >= most;
    boolean isOfMember = Integer.parseInt(step.get("r")) <= settings.number(Knob.REPLICAS);
    if (!over && isOfMember) {
      steps.add(step);
    }
  }
}
