package synod.tools.sim.world;

import synod.base.Bytes;
import synod.base.Levels;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.learner.StateMachine;
import synod.replica.hosting.CrashedOnPurpose;
import synod.replica.platform.Hooks;
import synod.store.KvStateMachine;
import synod.tools.sim.script.Knob;

/** Shows the roles of a process to the observers, and makes them crash in the middle of a step. */
final class RoleFaults implements Hooks {
  private final SimulatedReplica replica;
  private final World world;
  private final SimulatedHosts hosts;

  /** The commands that the gateway has sent last to a leader. */
  private Bytes submitted = Bytes.EMPTY;

  RoleFaults(SimulatedReplica replica, SimulatedHosts hosts) {
    this.replica = replica;
    this.world = replica.world();
    this.hosts = hosts;
  }

  @Override
  public Network network(Network network) {
    return envelope -> {
      if (envelope.message() instanceof Message.Submit submit) {
        submitted = submit.commands();
      }
      network.send(envelope);
    };
  }

  @Override
  public <M extends Message> Role<M> role(RoleName name, Role<M> role) {
    Role<M> wrapped = new Crashing<>(name, name == RoleName.PROPOSER ? proposer(role) : role);
    for (RoleWatcher watcher : world.watchers()) {
      wrapped = watcher.watch(replica, wrapped);
    }
    return wrapped;
  }

  /** One replica of a run for teaching breaks the rule of adoption. */
  @SuppressWarnings("unchecked")
  private <M extends Message> Role<M> proposer(Role<M> role) {
    replica.proposerStarts();
    return world.settings().get(Knob.WITHOUT_ADOPTION) == replica.self().number()
        ? (Role<M>) new StubbornProposer((Role<Message.ToProposer>) role, () -> submitted)
        : role;
  }

  @Override
  public Outbox.Owner outbox(RoleName name, Outbox.Owner owner) {
    Outbox.Owner wrapped = owner;
    for (RoleWatcher watcher : world.watchers()) {
      wrapped = watcher.watch(name, wrapped);
    }
    return wrapped;
  }

  @Override
  public StateMachine machine(KvStateMachine machine) {
    return replica.state();
  }

  @Override
  public void happened(Event event) {
    replica.happened(event);
  }

  @Override
  public Levels levels() {
    return replica.levels();
  }

  /** Crashes after the role has written, and before it sends anything. */
  private final class Crashing<M extends Message> implements Role<M> {
    private final RoleName name;
    private final Role<M> role;

    Crashing(RoleName name, Role<M> role) {
      this.name = name;
      this.role = role;
    }

    @Override
    public void start(long now, Outbox outbox) {
      role.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      role.receive(envelope, outbox);
      if (hosts.reaches(name, envelope, CrashPoint.Moment.MIDWAY)) {
        throw new CrashedOnPurpose("in the middle of a step");
      }
    }

    @Override
    public void tick(long now, Outbox outbox) {
      role.tick(now, outbox);
    }
  }
}
