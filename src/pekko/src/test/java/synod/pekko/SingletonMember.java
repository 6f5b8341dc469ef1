package synod.pekko;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** A member of a cluster with one singleton, which reports its fencing token when it starts. */
final class SingletonMember {
  static final String STARTED = "started with the token ";
  static final long NO_LEASE = -1;

  private SingletonMember() {}

  /** The argument is the configuration. The process ends with that of the test. */
  public static void main(String[] arguments) throws IOException {
    start(arguments[0], token -> System.out.println(STARTED + token));
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }

  static ActorSystem<Void> start(String configuration, LongConsumer onStart) {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "application", ConfigFactory.parseString(configuration));
    Behavior<String> job =
        Behaviors.setup(context -> {
          onStart.accept(SynodLease.ofSingleton(system, "job").token().orElse(NO_LEASE));
          return Behaviors.empty();
        });
    ClusterSingleton.get(system).init(SingletonActor.of(job, "job"));
    return system;
  }
}
