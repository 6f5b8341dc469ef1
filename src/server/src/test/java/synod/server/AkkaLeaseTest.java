package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.coordination.lease.LeaseException;
import akka.coordination.lease.javadsl.Lease;
import akka.coordination.lease.javadsl.LeaseProvider;
import com.typesafe.config.ConfigFactory;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.akka.SynodLease;
import synod.client.SynodClient;

/** Leases as Akka uses them, at one server. */
final class AkkaLeaseTest extends ServerFixture {
  private ActorTestKit system(String more) {
    return ActorTestKit.create(
        "application",
        ConfigFactory.parseString(
                "synod.lease.replicas = [\"127.0.0.1:" + server.port() + "\"]\n" + more)
            .withFallback(ConfigFactory.load("no-application")));
  }

  private static Lease lease(ActorTestKit system, String owner) {
    return LeaseProvider.get(system.system()).getLease("l", "synod.lease", owner);
  }

  private static boolean get(CompletionStage<Boolean> stage) throws Exception {
    return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  @Test
  void oneOwnerHasTheLease() throws Exception {
    ActorTestKit system = system("");
    try {
      SynodLease first = assertInstanceOf(SynodLease.class, lease(system, "a:1"));
      Lease second = lease(system, "b:1");

      assertFalse(first.checkLease());
      assertTrue(get(first.acquire()));
      assertTrue(get(first.acquire()));
      assertTrue(first.checkLease());
      assertFalse(get(second.acquire()));
      assertFalse(get(second.release()));
      long token = first.token().orElseThrow();
      assertTrue(get(first.release()));
      assertFalse(first.checkLease());
      assertTrue(get(second.acquire()));
      assertTrue(((SynodLease) second).token().orElseThrow() > token);
    } finally {
      system.shutdownTestKit();
    }
  }

  @Test
  void aLostLeaseIsTold() throws Exception {
    ActorTestKit system =
        system("synod.lease { heartbeat-timeout = 60s, heartbeat-interval = 100ms }");
    try (SynodClient client = SynodClient.connect("127.0.0.1:" + server.port())) {
      BlockingQueue<Optional<Throwable>> lost = new LinkedBlockingQueue<>();
      Lease lease = lease(system, "a:1");
      assertTrue(get(lease.acquire(lost::add)));
      client.put("l", "another").join();

      assertTrue(lost.poll(20, TimeUnit.SECONDS).isPresent());
      assertFalse(lease.checkLease());
      assertTrue(client.delete("l").join());
      assertTrue(get(lease.acquire()));
    } finally {
      system.shutdownTestKit();
    }
  }

  @Test
  void withoutAnAnswerAcquiringFails() {
    server.close();
    ActorTestKit system = system("synod.lease.lease-operation-timeout = 500 ms");
    try {
      CompletableFuture<Boolean> result = lease(system, "a:1").acquire().toCompletableFuture();

      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> result.get(20, TimeUnit.SECONDS));
      assertInstanceOf(LeaseException.class, failure.getCause());
    } finally {
      system.shutdownTestKit();
    }
  }

  @Test
  void withoutReplicasThereIsNoLease() {
    ActorTestKit system = system("synod.lease.replicas = []");
    try {
      IllegalArgumentException failure =
          assertThrows(IllegalArgumentException.class, () -> lease(system, "a:1"));
      assertEquals(
          "the configuration of the lease (synod.lease): no replicas: name at least one as"
              + " host:port",
          failure.getMessage());
    } finally {
      system.shutdownTestKit();
    }
  }
}
