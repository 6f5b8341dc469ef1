package synod.replica;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.remote.AkkaCluster;

/** Messages may arrive before the roles of a replica exist. */
@Tag("full")
class EarlyMessageTest {
  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
              akka.actor.provider = remote
              akka.actor.testkit.typed.single-expect-default = 60 s
              akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
              akka.remote.artery.advanced.compression {
                actor-refs.advertisement-interval = 200 ms
              }
              """)
          .withFallback(ConfigFactory.parseResources(AkkaCluster.class, "replica.conf"))
          .withFallback(ConfigFactory.load());

  /** Five times the interval at which Akka compresses the references of actors. */
  private static final long TEST_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ActorTestKit here = ActorTestKit.create("early", CONFIG);
  private final ActorTestKit there = ActorTestKit.create("early", CONFIG);

  @AfterEach
  void stop() {
    here.shutdownTestKit();
    there.shutdownTestKit();
  }

  @Test
  void aMessageThatPrecedesItsRoleDoesNotBlockLaterOnes() {
    TestProbe<Envelope<Message.TokenAck>> probe = there.createTestProbe();
    spawn("other", probe);
    ActorRef<Envelope<Message.TokenAck>> late = byPath("late");
    late.tell(ack(1));
    byPath("other").tell(ack(2));
    probe.expectMessage(ack(2));

    spawn("late", probe);

    long began = System.nanoTime();
    for (int n = 3; System.nanoTime() - began < TEST_NANOS; n++) {
      late.tell(ack(n));
      probe.expectMessage(ack(n));
    }
  }

  private void spawn(String name, TestProbe<Envelope<Message.TokenAck>> probe) {
    there.spawn(
        Behaviors.<Envelope<Message.TokenAck>>receiveMessage(message -> {
          probe.ref().tell(message);
          return Behaviors.same();
        }),
        name);
  }

  /** The guardian resolves the roles of peers in the same way. */
  private ActorRef<Envelope<Message.TokenAck>> byPath(String name) {
    return ActorRefResolver.get(here.system())
        .resolveActorRef(there.system().address() + "/user/" + name);
  }

  private static Envelope<Message.TokenAck> ack(long number) {
    return new Envelope<>(
        new ReplicaId(1), new ReplicaId(2), new Message.TokenAck(number, new ReplicaId(1), 1));
  }
}
