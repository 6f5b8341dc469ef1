package synod.replica.actors;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.config.Settings;
import synod.diagnostics.Events;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.tools.sim.world.SimulatedHost;
import synod.tools.sim.world.SimulatedHost.HostedRole;
import synod.transport.Clock;

/** Hosts a role of the simulator by production's actor, under its supervision. */
public final class ActorHost<M extends Message> implements SimulatedHost {
  private static final Settings.Supervision LIMIT =
      new Settings.Supervision(1_000_000, Duration.ofDays(1));

  private final BehaviorTestKit<RoleInput<M>> kit;
  private final Consumer<Runnable> post;

  public ActorHost(HostedRole<M> hosted) {
    var around =
        new RoleContext(
            hosted.owner(),
            new RoleContext.Filters(any -> true, none -> false, none -> false),
            hosted.clock(),
            new RoleContext.Observers(
                new Events.DiskListener() {},
                new TraceRecorder(new ReplicaId(1), 1, Clock.MACHINE)));
    this.post = hosted.post();
    this.kit =
        BehaviorTestKit.create(
            RoleActor.supervised(
                new RoleActor.Host<>(hosted.name(), hosted.messages(), hosted.maker(), around),
                LIMIT));
  }

  private void run(RoleInput<M> input) {
    kit.run(input);
    if (!kit.isAlive()) {
      throw new StoreException("the actor has stopped");
    }
  }

  @Override
  public void start() {
    run(new ControlMessage.Start<>());
  }

  @Override
  @SuppressWarnings("unchecked")
  public void receive(Envelope<?> envelope) {
    run((Envelope<M>) envelope);
  }

  @Override
  public void tick() {
    run(new ControlMessage.Tick<>());
  }

  /** It has told itself to flush. */
  @Override
  public boolean waitsForDisk() {
    return kit.selfInbox().hasMessages();
  }

  /**
   * Once for all incarnations that have asked for it. That another thread has synced comes later.
   */
  @Override
  public void flush() {
    List<RoleInput<M>> asked = kit.selfInbox().getAllReceived();
    run(asked.get(asked.size() - 1));
    kit.selfInbox().getAllReceived().forEach(synced -> post.accept(() -> run(synced)));
  }

  /** The flush of the incarnation before would find nothing of it to say. */
  @Override
  public void crash() {
    kit.selfInbox().getAllReceived();
    run(new ControlMessage.Crash<>("on purpose"));
  }
}
