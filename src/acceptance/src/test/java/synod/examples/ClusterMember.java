package synod.examples;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.function.LongConsumer;
import synod.akka.SynodLease;

/** A member of a cluster that has one job to do, and does it once. See examples/cluster.conf. */
public final class ClusterMember {
  private ClusterMember() {}

  /**
   * Starts the member.
   *
   * @param storage does the work. It gets the fencing token, and refuses one that is lower than one
   *     it has seen, as {@link FencedStorage} does
   */
  public static ActorSystem<Void> start(Config config, LongConsumer storage) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "application", config);
    ClusterSingleton.get(system)
        .init(SingletonActor.of(job(storage), "job").withProps(DispatcherSelector.blocking()));
    return system;
  }

  private static Behavior<String> job(LongConsumer storage) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerAtFixedRate("work", Duration.ofMillis(50));
      return Behaviors.receive((context, work) -> {
        SynodLease.ofSingleton(context.getSystem(), "job").token().ifPresent(storage);
        return Behaviors.same();
      });
    });
  }
}
