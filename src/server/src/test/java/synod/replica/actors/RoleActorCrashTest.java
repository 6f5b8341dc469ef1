package synod.replica.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import synod.diagnostics.RoleName;
import synod.fixtures.Clocks;
import synod.fixtures.Samples;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.RoleInput;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.Learner;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.proposer.Proposer;

/** An actor reference survives a crash of its role at every type of message. */
class RoleActorCrashTest extends RoleActorFixture {
  @TestFactory
  Stream<DynamicTest> theAcceptorRestartsAfterACrashAtAnyMessage() {
    return forEach(
        Message.ToAcceptor.class,
        (test, type) ->
            test.crashAt(
                RoleName.ACCEPTOR,
                Message.ToAcceptor.class,
                type,
                new AdmittedAcceptor(test.journal, Samples.ACCEPTING)));
  }

  @TestFactory
  Stream<DynamicTest> theLearnerRestartsAfterACrashAtAnyMessage() {
    Learner.Settings settings =
        new Learner.Settings(REPLICAS, QUORUMS, 8, 500, Learner.Settings.Retain.ALL);
    return forEach(
        Message.ToLearner.class,
        (test, type) ->
            test.crashAt(
                RoleName.LEARNER,
                Message.ToLearner.class,
                type,
                new CatchUpLearner(test.journal, test.machine, Clocks.standing(), settings)));
  }

  @TestFactory
  Stream<DynamicTest> theProposerRestartsAfterACrashAtAnyMessage() {
    return forEach(
        Message.ToProposer.class,
        (test, type) ->
            test.crashAt(
                RoleName.PROPOSER,
                Message.ToProposer.class,
                type,
                new Proposer(test.journal, PROPOSER, Clocks.standing())));
  }

  @TestFactory
  Stream<DynamicTest> theElectorRestartsAfterACrashAtAnyMessage() {
    return forEach(
        Message.ToElector.class,
        (test, type) ->
            test.crashAt(RoleName.ELECTOR, Message.ToElector.class, type, test.newElector()));
  }

  /** One test for each message of the group, with actors of its own. */
  private static Stream<DynamicTest> forEach(
      Class<?> group, BiConsumer<RoleActorCrashTest, Class<?>> test) {
    return Arrays.stream(group.getPermittedSubclasses())
        .map(type ->
            DynamicTest.dynamicTest(
                type.getSimpleName(), () -> test.accept(new RoleActorCrashTest(), type)));
  }

  /** The role throws at its first message of this type, and handles the second. */
  private <M extends Message> void crashAt(
      RoleName name, Class<M> messages, Class<?> type, Role<M> role) {
    try {
      List<Message> handled = new ArrayList<>();
      AtomicBoolean crashed = new AtomicBoolean();
      Role<M> fragile = new FragileRole<>(role, type, handled, crashed);
      ActorRef<RoleInput<M>> actor = spawn(name, messages, () -> fragile);
      M message = messages.cast(Samples.of(type));

      actor.tell(new Envelope<>(TWO, ONE, message));
      awaitRestart();
      actor.tell(new Envelope<>(TWO, ONE, message));

      events.awaitAssert(() -> {
        assertEquals(List.of(message), handled);
        return null;
      });
    } finally {
      stop();
    }
  }

  private record FragileRole<M extends Message>(
      Role<M> inner, Class<?> type, List<Message> handled, AtomicBoolean crashed)
      implements Role<M> {
    @Override
    public void start(long now, Outbox outbox) {
      inner.start(now, outbox);
    }

    @Override
    public void receive(Envelope<M> envelope, Outbox outbox) {
      if (type.isInstance(envelope.message()) && crashed.compareAndSet(false, true)) {
        throw new IllegalStateException("fragile");
      }
      inner.receive(envelope, outbox);
      handled.add(envelope.message());
    }

    @Override
    public void tick(long now, Outbox outbox) {
      inner.tick(now, outbox);
    }
  }
}
