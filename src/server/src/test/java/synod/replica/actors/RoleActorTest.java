package synod.replica.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.diagnostics.RoleName;
import synod.fixtures.Clocks;
import synod.fixtures.Samples;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.RoleInput;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.Learner;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.proposer.Proposer;
import synod.replica.hosting.ControlMessage;

/** The actor of a role: syncs, restarts, and the failures after which it does not restart. */
class RoleActorTest extends RoleActorFixture {
  @Test
  void reportsASyncBeforeItSendsTheAnswer() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();

    acceptor.tell(fromTwo(new Message.Prepare(B5, 1)));

    next(Message.Promise.class);
    assertTrue(
        diskWaits.reported.containsAll(List.of("begins", "acceptor synced")),
        diskWaits.reported::toString);
    assertFalse(diskWaits.reported.contains("acceptor took no time"), diskWaits.reported::toString);
  }

  // ---------------------------------------------------------------- what a crash keeps

  @Test
  void theAcceptorKeepsItsPromiseAndWhatItAccepted() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();
    Batch batch = new Batch(1, Bytes.utf8("x"));
    acceptor.tell(fromTwo(new Message.Prepare(B5, 1)));
    acceptor.tell(fromTwo(new Message.Accept(B5, 1, batch, 0)));
    next(Message.Accepted.class);

    acceptor.tell(new ControlMessage.Crash<>("test"));
    awaitRestart();

    acceptor.tell(fromTwo(new Message.Prepare(new Ballot(4, TWO), 1)));
    assertEquals(new Message.Rejected(new Ballot(4, TWO), B5), next(Message.Rejected.class));
    Ballot higher = new Ballot(6, TWO);
    acceptor.tell(fromTwo(new Message.Prepare(higher, 1)));
    assertEquals(
        new Message.Promise(higher, 1, List.of(new Acceptance(1, B5, batch)), 0, 0, 0),
        next(Message.Promise.class));
  }

  @Test
  void theAcceptorSendsNoAnswerForAWriteThatACrashPreventedFromSyncing() {
    CountDownLatch gathered = new CountDownLatch(1);
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor =
        spawn(RoleName.ACCEPTOR, Message.ToAcceptor.class, () -> slowAcceptor(gathered));
    next(acceptor);
    int before = journal.syncs();

    acceptor.tell(fromTwo(new Message.Known(1)));
    acceptor.tell(fromTwo(new Message.Accept(B5, 1, Batch.noOp(1), 0)));
    acceptor.tell(new ControlMessage.Crash<>("before the flush"));
    gathered.countDown();
    awaitRestart();
    assertEquals(new Message.Voting(true), next());
    acceptor.tell(fromTwo(new Message.Confirm(B5, 1)));

    assertEquals(new Message.Confirmed(B5, 1), next(), "and no accepted");
    assertTrue(journal.syncs() > before, "it syncs what it shows before it speaks");
  }

  /** An acceptor that takes its time over a {@link Message.Known}, so that more can gather. */
  private Role<Message.ToAcceptor> slowAcceptor(CountDownLatch gathered) {
    AdmittedAcceptor acceptor = new AdmittedAcceptor(journal, Samples.ACCEPTING);
    return new Role<>() {
      @Override
      public void start(long now, Outbox outbox) {
        acceptor.start(now, outbox);
      }

      @Override
      public void receive(Envelope<Message.ToAcceptor> envelope, Outbox outbox) {
        if (envelope.message() instanceof Message.Known) {
          awaitUninterruptibly(gathered);
        }
        acceptor.receive(envelope, outbox);
      }

      @Override
      public void tick(long now, Outbox outbox) {
        acceptor.tick(now, outbox);
      }
    };
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      assertTrue(latch.await(1, TimeUnit.MINUTES));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Waits until the actor has taken all that was sent to it so far. */
  private void next(ActorRef<RoleInput<Message.ToAcceptor>> acceptor) {
    acceptor.tell(fromTwo(new Message.Confirm(new Ballot(1, TWO), 99)));
    next(Message.Confirmed.class);
  }

  @Test
  void aProposerNeverUsesABallotTwice() {
    Set<Ballot> used = new TreeSet<>();
    ActorRef<RoleInput<Message.ToProposer>> proposer = proposer();

    for (int restarts = 0; restarts <= LIMIT.restarts(); restarts++) {
      proposer.tell(new Envelope<>(ONE, ONE, new Message.Lead(0, 0)));
      Ballot ballot = next(Message.Prepare.class).ballot();
      assertTrue(used.add(ballot), ballot + " again in " + used);
      assertEquals(ballot, journal.ownBallot(), "durable before it left");
      if (restarts < LIMIT.restarts()) {
        proposer.tell(new ControlMessage.Crash<>("test"));
        awaitRestart();
        next(Message.ProposerStarted.class);
      }
    }
  }

  private ActorRef<RoleInput<Message.ToProposer>> proposer() {
    return spawn(
        RoleName.PROPOSER,
        Message.ToProposer.class,
        () -> new Proposer(journal, PROPOSER, Clocks.standing()));
  }

  @Test
  void theLearnerContinuesAtItsAppliedSlot() {
    ActorRef<RoleInput<Message.ToLearner>> learner = learner();
    assertEquals(0, next(Message.Applied.class).slot());
    journal.accept(new Acceptance(1, B5, Batch.noOp(1)));
    journal.accept(new Acceptance(2, B5, Batch.noOp(2)));
    learner.tell(fromTwo(new Message.Journaled(B5, 1, Batch.noOp(1), 0)));
    learner.tell(fromTwo(new Message.Chosen(B5, 1)));
    assertEquals(1, next(Message.Applied.class).slot());

    learner.tell(new ControlMessage.Crash<>("test"));
    awaitRestart();
    assertEquals(1, next(Message.Applied.class).slot(), "the gateway may have missed it");
    learner.tell(fromTwo(new Message.Journaled(B5, 2, Batch.noOp(2), 2)));

    assertEquals(2, next(Message.Applied.class).slot());
  }

  private ActorRef<RoleInput<Message.ToLearner>> learner() {
    Learner.Settings settings =
        new Learner.Settings(REPLICAS, QUORUMS, 8, 500, Learner.Settings.Retain.ALL);
    return spawn(
        RoleName.LEARNER,
        Message.ToLearner.class,
        () -> new CatchUpLearner(journal, machine, Clocks.standing(), settings));
  }

  private ActorRef<RoleInput<Message.ToElector>> elector() {
    return spawn(RoleName.ELECTOR, Message.ToElector.class, () -> newElector());
  }

  // ---------------------------------------------------------------- what is not restarted past

  @Test
  void aStoreFailureStopsTheActorForGood() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();
    journal.poison();

    acceptor.tell(fromTwo(new Message.Accept(B5, 1, Batch.noOp(1), 0)));

    TestProbe<Object> watcher = kit.createTestProbe();
    watcher.expectTerminated(acceptor);
    assertFalse(
        allEvents.stream().anyMatch(e -> e instanceof Event.RoleStarted s && s.restarts() > 0),
        "no restart");
  }

  @Test
  void aRoleThatCrashesTooOftenStops() {
    ActorRef<RoleInput<Message.ToElector>> elector = elector();

    for (int i = 0; i <= LIMIT.restarts(); i++) {
      elector.tell(new ControlMessage.Crash<>("again"));
    }

    kit.createTestProbe().expectTerminated(elector);
  }

  @Test
  void anErrorStopsTheActorForGood() {
    Role<Message.ToAcceptor> broken =
        new Role<>() {
          @Override
          public void start(long now, Outbox outbox) {}

          @Override
          public void receive(Envelope<Message.ToAcceptor> envelope, Outbox outbox) {
            throw new AssertionError("an invariant does not hold");
          }

          @Override
          public void tick(long now, Outbox outbox) {}
        };
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor =
        spawn(RoleName.ACCEPTOR, Message.ToAcceptor.class, () -> broken);

    acceptor.tell(fromTwo(new Message.Known(1)));

    kit.createTestProbe().expectTerminated(acceptor);
  }

  // ---------------------------------------------------------------- the rest

  @Test
  void oneSyncCoversAllWaitingMessages() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();
    next(acceptor);
    int before = journal.syncs();
    int accepts = 200;

    // The acceptor waits for its journal until all messages are in the mailbox.
    synchronized (journal) {
      for (int slot = 1; slot <= accepts; slot++) {
        acceptor.tell(fromTwo(new Message.Accept(B5, slot, Batch.noOp(1), 0)));
      }
    }
    for (int slot = 1; slot <= accepts; slot++) {
      next(Message.Accepted.class);
    }

    assertTrue(journal.syncs() - before < accepts, "syncs: " + (journal.syncs() - before));
  }

  @Test
  void dropsMessagesForOtherReplicas() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();
    Envelope<Message.ToAcceptor> misdirected = new Envelope<>(TWO, TWO, new Message.Prepare(B5, 1));

    acceptor.tell(misdirected);
    acceptor.tell(fromTwo(new Message.Confirm(new Ballot(1, TWO), 7)));

    assertEquals(7, next(Message.Confirmed.class).number(), "no promise was made");
  }

  /** An idle replica's elector looked at the time a while ago; its token must not skip anybody. */
  @Test
  void theTimeoutOfAHopStartsWhenTheTokenArrives() {
    ActorRef<RoleInput<Message.ToElector>> elector =
        spawn(RoleName.ELECTOR, Message.ToElector.class, () -> newElector());
    elector.tell(fromTwo(new Message.Ping(6)));
    next(Message.Pong.class);
    var entry = new Message.TokenEntry(TWO, true, B5, 0, true, REPLICAS);
    clock.set(1_200);
    elector.tell(fromTwo(new Message.Token(3, TWO, List.of(entry), false)));
    next(Message.Token.class);

    clock.set(1_210);
    elector.tell(new ControlMessage.Tick<>());
    elector.tell(fromTwo(new Message.Ping(7)));

    Message message = next();
    while (!(message instanceof Message.Pong)) {
      assertFalse(message instanceof Message.Token, "sent on: " + message);
      message = next();
    }
  }

  @Test
  void passesTicksToTheRole() {
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor = acceptor();
    acceptor.tell(fromTwo(new Message.Prepare(B5, 1)));
    next(Message.Promise.class);

    acceptor.tell(new ControlMessage.Tick<>());

    assertEquals(new Message.Heard(B5, B5), next(Message.Heard.class));
  }
}
