package synod.pekko;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import synod.testing.SynodExtension;
import synod.testing.TestStore;

/** Leases as Pekko uses them. The tests of the client simulate their logic under faults. */
@ExtendWith(SynodExtension.class)
class PekkoLeaseTest {
  private final List<ActorSystem> systems = new ArrayList<>();

  @AfterEach
  void endSystems() throws Exception {
    for (ActorSystem system : systems) {
      system.terminate();
      get(system.getWhenTerminated());
    }
  }

  private SynodLease lease(TestStore store, String settings) {
    String replicas = "replicas = [\"" + store.addresses().get(0) + "\"]\n";
    ActorSystem system =
        ActorSystem.create(
            "application",
            ConfigFactory.parseString(replicas + settings).atPath("synod.pekko-lease"));
    systems.add(system);
    return (SynodLease)
        LeaseProvider.get(system).getLease("report", "synod.pekko-lease", "host-" + systems.size());
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  @Test
  void anApplicationNeedsNoAkka() {
    assertThrows(ClassNotFoundException.class, () -> Class.forName("akka.actor.ActorSystem"));
  }

  @Test
  void oneOwnerHasTheLeaseUntilItReleasesIt(TestStore store) throws Exception {
    SynodLease first = lease(store, "");
    SynodLease second = lease(store, "");

    assertTrue(get(first.acquire()));
    assertTrue(first.checkLease());
    assertFalse(get(second.acquire()));
    long token = first.token().orElseThrow();

    assertTrue(get(first.release()));
    assertFalse(first.checkLease());
    assertTrue(get(second.acquire()));
    assertTrue(second.token().orElseThrow() > token);
  }

  @Test
  void aLossIsToldWithAnExceptionOfPekko(TestStore store) throws Exception {
    SynodLease lease = lease(store, "heartbeat-interval = 100ms");
    CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
    assertTrue(get(lease.acquire(lost::complete)));

    get(store.client().put("report", "another"));

    assertEquals(LeaseException.class, get(lost).orElseThrow().getClass());
    assertTrue(lease.token().isEmpty());
  }

  @Test
  void withoutAMajorityAcquiringFails(TestStore store) {
    store.stop(2);
    store.stop(3);
    SynodLease lease = lease(store, "lease-operation-timeout = 300ms");

    ExecutionException failure = assertThrows(ExecutionException.class, () -> get(lease.acquire()));

    assertInstanceOf(LeaseException.class, failure.getCause());
  }

  @Test
  void aMistakeInTheConfigurationNamesThePathForPekko(TestStore store) {
    IllegalArgumentException failure =
        assertThrows(IllegalArgumentException.class, () -> lease(store, "replicas = []"));

    assertTrue(failure.getMessage().contains("(synod.pekko-lease): no replicas"));
  }
}
