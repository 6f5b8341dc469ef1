package synod.tools.sim.world;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import synod.base.Levels;
import synod.diagnostics.RoleName;
import synod.gateway.Capacities;
import synod.gateway.Gateway;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.learner.StateMachine;
import synod.paxos.lease.ReadLease;
import synod.paxos.proposer.Proposer;
import synod.paxos.time.LogClock;
import synod.ring.Elector;
import synod.roles.Environment;
import synod.roles.RoleFactory;
import synod.store.log.SessionId;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedHost.HostedRole;
import synod.tools.sim.world.SimulatedProcess.CrashPoint.Moment;

/**
 * Gives the {@link RoleFactory} the disk and the clock of a simulated replica, and hosts its roles.
 * Each role can crash in the middle of a step, at a {@link SimulatedProcess.CrashPoint}.
 */
public final class SimulatedRoles implements Environment {
  private final SimulatedReplica replica;
  private final WorldSettings settings;
  private final SplittableRandom random;
  private final RoleFactory factory;
  private Optional<Elector> elector = Optional.empty();
  private int proposerIncarnation;

  SimulatedRoles(SimulatedReplica replica, WorldSettings settings, SplittableRandom random) {
    this.replica = replica;
    this.settings = settings;
    this.random = random;
    this.factory = new RoleFactory(settings.roles(), this);
  }

  /** The elector that runs; empty while the process is dead. */
  Optional<Elector> elector() {
    return elector;
  }

  /** Counts the incarnations of the proposer over all processes of the replica. */
  int proposerIncarnation() {
    return proposerIncarnation;
  }

  void processEnded() {
    elector = Optional.empty();
  }

  Gateway gateway(SessionId session, Capacities capacities) {
    return factory.gateway(session, replica, capacities);
  }

  HostedRole<?> hosted(RoleName role, SimulatedProcess process) {
    Predicate<Message> crashes = message -> process.reaches(role, message, Moment.MIDWAY);
    return switch (role) {
      case PROPOSER ->
          hosted(
              role,
              Message.ToProposer.class,
              () -> factory.proposer(made -> new CrashingRole<>(noted(made), crashes)),
              process);
      case ACCEPTOR ->
          hosted(
              role,
              Message.ToAcceptor.class,
              () -> factory.acceptor(made -> new CrashingRole<>(made, crashes)),
              process);
      case LEARNER ->
          hosted(
              role,
              Message.ToLearner.class,
              () -> factory.learner(made -> new CrashingRole<>(made, crashes)),
              process);
      case ELECTOR ->
          hosted(
              role,
              Message.ToElector.class,
              () -> factory.elector(made -> new CrashingRole<>(noted(made), crashes)),
              process);
    };
  }

  private <M extends Message> HostedRole<M> hosted(
      RoleName name, Class<M> messages, Supplier<Role<M>> maker, SimulatedProcess process) {
    return new HostedRole<>(
        name, messages, maker, process.outboxOwner(), replica::clock, process::post);
  }

  /** One replica of a run for teaching breaks the rule of adoption. */
  private Role<Message.ToProposer> noted(Proposer made) {
    proposerIncarnation++;
    return settings.get(Knob.WITHOUT_ADOPTION) == replica.self().number()
        ? new StubbornProposer(made, replica::submitted)
        : made;
  }

  private Elector noted(Elector made) {
    elector = Optional.of(made);
    return made;
  }

  @Override
  public ReplicaId self() {
    return replica.self();
  }

  @Override
  public Epoch epoch() {
    return replica.epoch();
  }

  @Override
  public JournalView journal() {
    return replica.disk();
  }

  @Override
  public StateMachine machine() {
    return replica.state();
  }

  @Override
  public LogClock logClock() {
    return replica.logClock();
  }

  @Override
  public ReadLease readLease() {
    return replica.readLease();
  }

  @Override
  public boolean takeLead() {
    return replica.takeLead();
  }

  @Override
  public RandomGenerator newRandom() {
    return random.split();
  }

  @Override
  public Levels levels() {
    return replica.levels();
  }

  /** A role crashed in the middle of a step. */
  public static final class RoleCrash extends RuntimeException {
    private static final long serialVersionUID = 1;

    RoleCrash() {
      super("in the middle of a step", null, false, false);
    }
  }

  /** Crashes after the role has written, and before it sends anything. */
  private static final class CrashingRole<M extends Message> implements Role<M> {
    private final Role<M> role;
    private final Predicate<Message> crashes;

    CrashingRole(Role<M> role, Predicate<Message> crashes) {
      this.role = role;
      this.crashes = crashes;
    }

    @Override
    public void start(long now, Outbox outbox) {
      role.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      role.receive(envelope, outbox);
      if (crashes.test(envelope.message())) {
        throw new RoleCrash();
      }
    }

    @Override
    public void tick(long now, Outbox outbox) {
      role.tick(now, outbox);
    }
  }
}
