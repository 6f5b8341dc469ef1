package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.fixtures.Clocks;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.paxos.flow.Link;
import synod.replica.hosting.Roles;
import synod.replica.hosting.TraceRecorder;
import synod.replica.platform.Hooks;
import synod.replica.platform.Links;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.store.KvStateMachine;
import synod.transport.EventLoopThread;

/** The admission of election messages, which bypass the check of the TCP greeting. */
class MessageRouterTest {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final List<ReplicaId> THREE = Stream.of(1, 2, 3).map(ReplicaId::new).toList();
  private static final Members MEMBERS = Members.of(THREE);

  private final EventLoopThread loop = EventLoopThread.start("loop");
  private final MessageRouter router = router();

  private MessageRouter router() {
    var journal = new MemoryJournal(new Incarnation(1, 1), DiskStatus.of(DiskStatus.Kind.VOTING));
    var storage =
        new ReplicaStorage(
            journal, KvStateMachine.open(new MemoryState()), 1, Clocks.standing(), Runnable::run);
    var platform = new Platform(loop, storage, Hooks.NONE, Assertions::fail);
    return new MessageRouter(
        ReplicaParts.of(ONE, TestSettings.of(3, ""), platform), new TraceRecorder(ONE, 1, loop));
  }

  @AfterEach
  void stop() {
    loop.close();
  }

  private static Envelope<?> coordinator(ReplicaId from, Members members) {
    return new Envelope<>(from, ONE, new Message.Coordinator(7, from, from, List.of()))
        .of(0, Epoch.of(members).mark());
  }

  @Test
  void admitsAReplicaWithTheSameMembers() {
    Envelope<?> same = coordinator(TWO, Members.of(THREE));

    assertTrue(router.admits(same));
    assertFalse(router.ignores(same));
  }

  @Test
  void ignoresAReplicaWithOtherMembersOrQuorums() {
    for (Envelope<?> strange :
        List.of(
            coordinator(TWO, Members.of(List.of(TWO))),
            coordinator(TWO, new Members(THREE, new Quorums(3, 1))),
            coordinator(new ReplicaId(4), MEMBERS),
            new Envelope<>(TWO, ONE, new Message.Ping(1)))) {
      assertTrue(router.ignores(strange), strange::toString);
    }
  }

  @Test
  void leavesAnAlarmToTheTimer() {
    List<RoleInput<?>> delivered = new CopyOnWriteArrayList<>();
    router.connect(
        Links.NONE,
        new Roles(delivered::add, delivered::add, delivered::add, delivered::add, delivered::add),
        () -> {});
    var alarm = new Envelope<>(ONE, ONE, new Message.Alarm(3));
    var elect = new Envelope<>(ONE, ONE, new Message.Elect());

    loop.await(() -> List.of(alarm, elect).forEach(router::send));

    awaitUntil("both have arrived", () -> delivered.size() == 2);
    assertEquals(List.of(elect, alarm), delivered);
  }

  /** The acceptor sends from its own thread, while the event loop is busy. */
  @Test
  void noLaterAnswerOvertakesALargePromise() {
    Link link = new Link(position -> {}, 1 << 20);
    link.echoed(0, 0);
    List<Message> sent = new CopyOnWriteArrayList<>();
    router.connect(linksOf(link, sent), Roles.NONE, () -> {});
    Ballot ballot = new Ballot(2, TWO);
    Batch batch = new Batch(0, Bytes.of(new byte[3 << 20]));
    var large = new Acceptance(1, new Ballot(1, TWO), batch);
    Message first = new Message.Promise(ballot, 1, List.of(large), 0, 0, 0);
    Message second = new Message.Promise(new Ballot(3, TWO), 2, List.of(), 0, 0, 0);
    CompletableFuture<Void> bothAreSent = new CompletableFuture<>();
    loop.run(bothAreSent::join);

    router.send(new Envelope<>(ONE, TWO, first));
    router.send(new Envelope<>(ONE, TWO, second));
    bothAreSent.complete(null);

    awaitUntil("both have left", () -> sent.size() == 2);
    assertEquals(ballot, ((Message.Promise) sent.get(0)).ballot());
  }

  private static Links linksOf(Link link, List<Message> sent) {
    return new Links() {
      @Override
      public void send(Envelope<?> envelope) {
        sent.add(envelope.message());
      }

      @Override
      public void sendToElector(Envelope<Message.ToElector> envelope) {}

      @Override
      public Optional<Link> linkTo(ReplicaId peer) {
        return Optional.of(link);
      }
    };
  }

  @Test
  void admitsItsOwnRoles() {
    Envelope<?> own = new Envelope<>(ONE, ONE, new Message.Elect());

    assertTrue(router.admits(own));
    assertFalse(router.ignores(own));
  }

  @Test
  void ignoresACutPeerUntilItIsHealed() {
    router.cut(new ReplicaId(3));
    router.cut(TWO);
    router.heal(new ReplicaId(3));

    assertEquals(List.of(TWO), router.cutPeers());
    assertTrue(router.ignores(coordinator(TWO, MEMBERS)));
    assertFalse(router.ignores(coordinator(new ReplicaId(3), MEMBERS)));
  }
}
