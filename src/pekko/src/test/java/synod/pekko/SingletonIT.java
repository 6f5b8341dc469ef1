package synod.pekko;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.SelfUp;
import org.apache.pekko.cluster.typed.Subscribe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import synod.fixtures.ChildJvm;
import synod.fixtures.FreePorts;
import synod.testing.SynodExtension;
import synod.testing.TestStore;

/** Two members of a Pekko cluster, with the configuration of the manual. */
@Tag("full")
@Tag("libraries")
@ExtendWith(SynodExtension.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SingletonIT {
  /** Longer than the test may take, so a lease ends only when the test moves the clock. */
  private static final Duration LEASE = Duration.ofMinutes(3);

  private static final List<String> JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  /** The failure detector keeps its defaults, so that it tolerates a busy machine. */
  private static final String SHORT_WAITS =
      """
      pekko.cluster {
        gossip-interval = 200ms
        leader-actions-interval = 200ms
        unreachable-nodes-reaper-interval = 200ms
        singleton.lease-retry-interval = 200ms
        split-brain-resolver {
          stable-after = 1s
          down-all-when-unstable = off
          lease-majority.acquire-lease-delay-for-minority = 0s
        }
      }
      """;

  @Test
  void aSingletonMovesWhenItsMemberIsKilled(TestStore store) throws Exception {
    int seed = FreePorts.find(1).get(0);
    CompletableFuture<Long> nextToken = new CompletableFuture<>();
    Process oldest = ChildJvm.start(JVM, SingletonMember.class, configuration(store, seed, seed));
    try {
      long firstToken = awaitToken(oldest);
      assertNotEquals(SingletonMember.NO_LEASE, firstToken);
      ActorSystem<Void> survivor =
          SingletonMember.start(configuration(store, 0, seed), nextToken::complete);
      try {
        CompletableFuture<MemberRemoved> removed = next(MemberRemoved.class, survivor);
        next(SelfUp.class, survivor).get();

        oldest.destroyForcibly().waitFor();
        removed.get();
        assertFalse(SynodLease.ofSingleton(survivor, "job").acquire().toCompletableFuture().get());
        assertFalse(nextToken.isDone());
        store.advance(LEASE);

        assertTrue(nextToken.get() > firstToken);
      } finally {
        survivor.terminate();
        survivor.getWhenTerminated().toCompletableFuture().get();
      }
    } finally {
      oldest.destroyForcibly();
    }
  }

  private static String configuration(TestStore store, int port, int seed) throws IOException {
    String page = Files.readString(Path.of("docs/use/akka.md"));
    return String.join(
        "\n",
        page.substring(page.indexOf("## Pekko")).split("```hocon", 2)[1].split("```", 2)[0],
        SHORT_WAITS,
        "synod.pekko-lease.replicas = \"" + String.join(",", store.addresses()) + "\"",
        "synod.pekko-lease.heartbeat-timeout = " + LEASE.toMillis(),
        "synod.pekko-lease.lease-operation-timeout = 30s",
        "pekko.actor.provider = cluster",
        "pekko.remote.artery.bind.bind-timeout = 30s",
        "pekko.remote.artery.canonical { hostname = 127.0.0.1, port = " + port + " }",
        "pekko.cluster.seed-nodes = [\"pekko://application@127.0.0.1:" + seed + "\"]");
  }

  private static long awaitToken(Process member) throws IOException {
    BufferedReader output = member.inputReader();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(SingletonMember.STARTED)) {
        return Long.parseLong(line.substring(SingletonMember.STARTED.length()));
      }
      System.out.println(line);
    }
    throw new AssertionError("the member has ended without starting the singleton");
  }

  private static <E extends ClusterDomainEvent> CompletableFuture<E> next(
      Class<E> type, ActorSystem<?> system) {
    CompletableFuture<E> next = new CompletableFuture<>();
    Behavior<E> listener =
        Behaviors.receiveMessage(event -> {
          next.complete(event);
          return Behaviors.stopped();
        });
    ActorRef<E> subscriber = system.systemActorOf(listener, type.getSimpleName(), Props.empty());
    Cluster.get(system).subscriptions().tell(Subscribe.create(subscriber, type));
    return next;
  }
}
