package synod.tools.sim.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.RoleInput;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.CrashedOnPurpose;
import synod.replica.hosting.Hosted;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.HostedRoles;
import synod.replica.hosting.Mailbox;
import synod.replica.hosting.Roles;

/**
 * Hosts the roles of a process as its actors would. The acceptor has a thread of its own, on which
 * it waits for each sync. The other roles and the gateway share the event loop.
 */
final class SimulatedHosts {
  /** The inputs that an actor takes before others come: {@code throughput} in replica.conf. */
  private static final int THROUGHPUT = 64;

  /** In microseconds: until the acceptor's thread has woken up, usually and on a busy machine. */
  private static final int WAKE_UP = 30;

  private static final int LATE_WAKE_UP = 50_000;

  private final SimulatedReplica replica;
  private final World world;
  private final SimulatedLinks links;
  private final SimulatedLoop loop;
  private final SimulatedThread acceptorThread;
  private final SplittableRandom random;
  private final Set<CrashPoint> crashPoints = new LinkedHashSet<>();

  SimulatedHosts(
      SimulatedReplica replica, SimulatedLinks links, SimulatedLoop loop, Scheduler scheduler) {
    this.replica = replica;
    this.world = replica.world();
    this.links = links;
    this.loop = loop;
    this.acceptorThread =
        new SimulatedThread(scheduler, replica::diskHangs, replica.diskRate()::queuedMicros);
    this.random = replica.newRandom();
  }

  Roles host(HostedRoles roles) {
    return new Roles(
        new OnLoop<>(new Supervised<>(roles.proposer())),
        new OfAcceptor(new Supervised<>(roles.acceptor())),
        new OnLoop<>(new Supervised<>(roles.learner())),
        new OnLoop<>(new Supervised<>(roles.elector())),
        new OnLoop<>((input, number, self) -> receive(roles.gateway(), input, number, self)));
  }

  void crashAt(CrashPoint point) {
    crashPoints.add(point);
  }

  /** Whether a role is to crash at this input. A crash point is used once. */
  boolean reaches(RoleName role, RoleInput<?> input, CrashPoint.Moment moment) {
    return !crashPoints.isEmpty()
        && input instanceof Envelope<?> envelope
        && crashPoints.remove(
            new CrashPoint(role, envelope.message().getClass().getSimpleName(), moment));
  }

  void calm() {
    crashPoints.clear();
  }

  private <M extends Message> void receive(
      Hosted<M> role, RoleInput<M> input, long number, Mailbox<M> self) {
    if (input instanceof Envelope<M> envelope) {
      world.publish(observer -> observer.received(replica, envelope, number));
    }
    role.handle(input, self);
  }

  /** {@code number}: that of a message for the observers. */
  private interface Receiver<M extends Message> {
    void take(RoleInput<M> input, long number, Mailbox<M> self);
  }

  /** Restarts a role that crashes on purpose. Any other exception ends the run, or the process. */
  private final class Supervised<M extends Message> implements Receiver<M> {
    private final HostedRole<M> role;
    private long flushedAt;

    Supervised(HostedRole<M> role) {
      this.role = role;
    }

    @Override
    public void take(RoleInput<M> input, long number, Mailbox<M> self) {
      try {
        handle(input, number, self);
      } catch (CrashedOnPurpose crash) {
        role.restart(self);
        world.publish(observer -> observer.roleRebuilt(replica, role.name()));
      }
    }

    private void handle(RoleInput<M> input, long number, Mailbox<M> self) {
      if (reaches(role.name(), input, CrashPoint.Moment.BEFORE)) {
        world.publish(observer -> observer.lost((Envelope<?>) input, number));
        role.handle(new ControlMessage.Crash<>("before a message"), self);
      }
      if (input instanceof ControlMessage.Flush) {
        flushedAt = world.timeline().now();
      } else if (input instanceof ControlMessage.Synced) {
        synced(role.name(), flushedAt);
      }
      receive(role, input, number, self);
      if (input instanceof ControlMessage.Rebuild) {
        world.publish(observer -> observer.roleRebuilt(replica, role.name()));
      }
      if (reaches(role.name(), input, CrashPoint.Moment.AFTER)) {
        role.handle(new ControlMessage.Crash<>("after a message"), self);
      }
    }
  }

  private void synced(RoleName role, long since) {
    long took = world.timeline().now() - since;
    world.publish(observer -> observer.synced(replica, role, took));
  }

  private final class OnLoop<M extends Message> implements Mailbox<M> {
    private final Receiver<M> receiver;
    private final Deque<Runnable> inputs = new ArrayDeque<>();
    private boolean isScheduled;

    OnLoop(Receiver<M> receiver) {
      this.receiver = receiver;
    }

    @Override
    public void tell(RoleInput<M> input) {
      long number = links.numberOf(input);
      inputs.add(() -> receiver.take(input, number, this));
      schedule();
    }

    private void schedule() {
      if (!isScheduled && !inputs.isEmpty()) {
        isScheduled = true;
        loop.post(this::run);
      }
    }

    private void run() {
      int most = random.nextBoolean() ? 1 : THROUGHPUT;
      for (int i = 0; i < most && !inputs.isEmpty(); i++) {
        inputs.remove().run();
      }
      isScheduled = false;
      schedule();
    }
  }

  private final class OfAcceptor implements Mailbox<Message.ToAcceptor> {
    private final Receiver<Message.ToAcceptor> receiver;

    OfAcceptor(Receiver<Message.ToAcceptor> receiver) {
      this.receiver = receiver;
    }

    @Override
    public void tell(RoleInput<Message.ToAcceptor> input) {
      long number = links.numberOf(input);
      if (input instanceof ControlMessage.Flush) {
        long asked = world.timeline().now();
        acceptorThread.addForDisk(
            replica.process().map(own -> own.disk().drawSync()).orElseGet(replica::drawSync),
            () -> {
              synced(RoleName.ACCEPTOR, asked);
              replica.process().orElseThrow().disk().synced(world.timeline().now() - asked);
              receiver.take(input, number, this);
            });
      } else {
        acceptorThread.add(wakeUp(), () -> receiver.take(input, number, this));
      }
    }

    private long wakeUp() {
      return random.nextInt(random.nextInt(1_000) < replica.hiccups() ? LATE_WAKE_UP : WAKE_UP);
    }
  }
}
