package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.log.Answer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;
import synod.store.log.SessionId;

/**
 * A replica starts with an empty directory. Its incarnation is lower than one that the log already
 * contains.
 */
class SupersededTest {
  private static final ReplicaId SELF = new ReplicaId(4);
  private static final ReplicaId LEADER = new ReplicaId(1);

  private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
  private final List<Bytes> log = new ArrayList<>();

  /** One process of the replica. Its commands take slots at once. */
  private final class GatewayProcess {
    private final List<Envelope<?>> sent = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Outbox out =
        Outbox.speaking(new Outbox.Owner(SELF, new MemoryJournal(), sent::add, event -> {}));
    private final Gateway gateway;

    GatewayProcess(long incarnation) {
      gateway =
          new Gateway(
              new Gateway.Settings(
                  new SessionId(SELF, incarnation).value(),
                  1_000,
                  10_000,
                  new Gateway.Settings.Timing(500, 10_000),
                  new SessionRequest.Limits(60_000, 4)),
              new GatewayFixture.Members(),
              TestHost.unlimited(),
              new TestHost());
      gateway.start(0, out);
      receive(new Message.Leader(new Ballot(1, LEADER)));
    }

    private void receive(Message.ToGateway message) {
      gateway.receive(new Envelope<>(SELF, SELF, message), out);
      out.release();
    }

    void increment() {
      gateway.write(Command.Call.of("incr", "n"), outcomes::add);
      gateway.flush(out);
      out.release();
    }

    /** Applies all sent commands, and those that follow from the answers. */
    void settle() {
      while (!sent.isEmpty()) {
        if (sent.remove(0).message() instanceof Message.Submit submit) {
          log.add(submit.commands());
          apply(submit.commands());
        }
      }
    }

    private void apply(Bytes commands) {
      long slot = machine.applied() + 1;
      receive(new Message.Applied(slot, machine.apply(slot, new Batch(1, commands))));
    }
  }

  private static Outcome done(long value) {
    return new Outcome.Done(Answers.integer(value));
  }

  @Test
  void appliesItsCommandsOnceInALaterSession() {
    GatewayProcess before = new GatewayProcess(1_000_000);
    before.increment();
    before.settle();

    GatewayProcess after = new GatewayProcess(20);
    after.increment();
    after.increment();
    after.settle();

    assertEquals(List.of(done(2), done(3)), after.outcomes);
  }

  @Test
  void theNextProcessContinuesInALaterSessionToo() {
    for (long incarnation : new long[] {1_000_000, 20, 30, 40}) {
      GatewayProcess process = new GatewayProcess(incarnation);
      process.increment();
      process.settle();

      assertInstanceOf(Outcome.Done.class, process.outcomes.get(0));
    }

    assertEquals(Answers.integer(5), last());
  }

  private Answer last() {
    GatewayProcess process = new GatewayProcess(2_000_000);
    process.increment();
    process.settle();
    return ((Outcome.Done) process.outcomes.get(0)).answer();
  }

  /** Retries begin with one message, and the messages of the old session no longer count. */
  @Test
  void changesTheSessionAfterARetryOfTheFirstCommand() {
    GatewayProcess before = new GatewayProcess(1_000_000);
    before.increment();
    before.settle();
    GatewayProcess after = new GatewayProcess(20);
    after.increment();
    after.receive(new Message.Leader(new Ballot(2, LEADER)));

    after.settle();

    assertEquals(List.of(done(2)), after.outcomes);
  }

  /** The commands may have taken effect before the session ended. */
  @Test
  void commandsInFlightAreUnknownWhenALateCommandEndsTheSession() {
    GatewayProcess before = new GatewayProcess(1_000_000);
    before.increment();
    GatewayProcess after = new GatewayProcess(20);
    after.increment();
    after.settle();
    after.increment();

    before.settle();
    after.settle();
    after.increment();
    after.settle();

    assertEquals(done(1), after.outcomes.get(0));
    assertInstanceOf(Outcome.Unknown.class, after.outcomes.get(1));
    assertInstanceOf(Outcome.Done.class, after.outcomes.get(2));
  }
}
