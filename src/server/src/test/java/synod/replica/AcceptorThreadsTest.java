package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import akka.actor.ActorRef;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.diagnostics.RoleName;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.replica.actors.AcceptorThreads;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.TraceRecorder;
import synod.replica.platform.Hooks;
import synod.transport.Clock;
import synod.transport.EventLoopThread;

/** Rule 21: the acceptor does nothing on the event loop that may wait for the disk. */
class AcceptorThreadsTest {
  private final Set<String> onTheLoop = ConcurrentHashMap.newKeySet();

  @Test
  void theEventLoopGetsNoMessageFromTheFirstOnThatMayWaitForTheDisk() {
    ReplicaId one = new ReplicaId(1);
    var confirm = new Envelope<>(one, one, new Message.Confirm(new Ballot(3, one), 1));
    Object traced =
        new ControlMessage.Traced<>("id", confirm, new TraceRecorder(one, 1, Clock.MACHINE));
    Object flush = new ControlMessage.Flush<>();
    try (EventLoopThread loop = EventLoopThread.start("loop")) {
      AcceptorThreads.Inbox inbox = new AcceptorThreads.Inbox(1 << 20, loop);
      for (Object message : List.of(confirm, traced, flush, confirm)) {
        inbox.enqueue(
            ActorRef.noSender(), new akka.dispatch.Envelope(message, ActorRef.noSender()));
      }

      var atTheLoop = CompletableFuture.supplyAsync(() -> drain(inbox), loop.executor());

      assertEquals(List.of(confirm, traced), TestCluster.await(atTheLoop));
      assertEquals(List.of(flush, confirm), drain(inbox));
    }
  }

  private static List<Object> drain(AcceptorThreads.Inbox inbox) {
    return Stream.generate(inbox::dequeue)
        .takeWhile(Objects::nonNull)
        .map(akka.dispatch.Envelope::message)
        .toList();
  }

  @Test
  @Tag("full")
  void onlyConfirmsAndPassesOnAtTheEventLoop() {
    try (TestCluster cluster = TestCluster.of(3, replica -> hooks())) {
      int leader = cluster.awaitSettled();
      awaitUntil(
          "a batch is passed on, and a ballot confirmed",
          () -> {
            mixReadsAndWrites(cluster, leader);
            return onTheLoop.size() >= 2;
          });

      assertEquals(Set.of("Confirm", "Accept to pass on"), onTheLoop);
      assertEquals(Optional.of("199"), cluster.get(leader, "key"));
      cluster.awaitEqualStores();
    }
  }

  /** So that messages of both kinds follow each other in the mailboxes. */
  private static void mixReadsAndWrites(TestCluster cluster, int leader) {
    for (int i = 0; i < 200; i++) {
      var read = cluster.getAsync(1 + i % 3, "key");
      cluster.put(leader, "key", Integer.toString(i));
      TestCluster.await(read);
    }
  }

  private Hooks hooks() {
    return new Hooks() {
      @Override
      public <M extends Message> Role<M> role(RoleName name, Role<M> role) {
        return name == RoleName.ACCEPTOR ? new Watched<>(role) : role;
      }
    };
  }

  private void step(String name) {
    if (Thread.currentThread().getName().startsWith("loop")) {
      onTheLoop.add(name);
    }
  }

  private final class Watched<M extends Message> implements Role<M> {
    private final Role<M> inner;

    Watched(Role<M> inner) {
      this.inner = inner;
    }

    @Override
    public void start(long now, Outbox outbox) {
      step("start");
      inner.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      boolean passesOn =
          envelope.message() instanceof Message.Accept accept && !accept.requestsVote();
      step(passesOn ? "Accept to pass on" : envelope.message().getClass().getSimpleName());
      inner.receive(envelope, outbox);
    }

    @Override
    public void tick(long now, Outbox outbox) {
      step("tick");
      inner.tick(now, outbox);
    }
  }
}
