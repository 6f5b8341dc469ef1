package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/** A gateway with limits, whose commands a state machine applies at once. */
class GatewayLimitsTest extends GatewayFixture {
  private static final Capacity OWN = new Capacity(1 << 26, 1 << 28, 500);

  private final StateMachineFixture state = new StateMachineFixture();
  private final KvStateMachine machine = state.machine();
  private final List<Command> log = new ArrayList<>();
  private final Gateway limited =
      new Gateway(
          new Gateway.Settings(
              SESSION, 200, 10_000, new Gateway.Settings.Timing(RETRY, GIVE_UP), LIMITS),
          members,
          new Capacities(() -> OWN, machine::capacities),
          host);

  private void begin() {
    limited.start(0, out);
    limited.receive(new Envelope<>(SELF, SELF, new Message.Leader(LEADER)), out);
  }

  private void run(long now) {
    limited.tick(now, out);
    limited.flush(out);
    for (out.release(); !sent.isEmpty(); out.release()) {
      Message.Submit submit = (Message.Submit) sent.remove(0).message();
      CommandCodec.decode(submit.commands()).forEach(one -> log.add(one.command()));
      long slot = machine.applied() + 1;
      var results = machine.apply(slot, new Batch(StateMachineFixture.NOW, submit.commands()));
      limited.receive(new Envelope<>(SELF, SELF, new Message.Applied(slot, results)), out);
    }
  }

  @Test
  void announcesItsCapacityOnceAndAheadOfItsClients() {
    limited.write(command("v"), outcomes::add);
    begin();

    run(0);
    run(10 * RETRY);

    assertEquals(
        List.of(PendingCommands.EMPTY, new Command.Announce(SELF, OWN), command("v")), log);
  }

  @Test
  void sendsNothingUntilTheLogHasALevelThatIsServed() {
    host.hasServedLevel = false;
    begin();
    limited.write(command("v"), outcomes::add);
    run(0);
    assertEquals(List.of(), log);

    host.hasServedLevel = true;
    run(1);

    assertEquals(
        List.of(PendingCommands.EMPTY, new Command.Announce(SELF, OWN), command("v")), log);
  }

  @Test
  void refusesACommandThatTheLinksOfAnyMemberDoNotCarry() {
    begin();
    limited.write(command("v".repeat(500)), outcomes::add);
    state.apply(new Command.Announce(new ReplicaId(2), new Capacity(1 << 26, 1 << 28, 100)));

    limited.write(command("v".repeat(100)), outcomes::add);

    assertEquals(2, outcomes.size());
    outcomes.forEach(outcome -> assertInstanceOf(Outcome.NotDone.class, outcome));
  }

  @Test
  void theLogRefusesSuchACommandIfItHasANumber() {
    begin();
    state.apply(new SessionRequest.Open(LIMITS));
    var numbered = new Command.Numbered(new CommandId(1, 1, 1), command("v".repeat(500)));

    limited.write(new SessionRequest.Execute(numbered), outcomes::add);
    run(0);

    Answer answer = assertInstanceOf(Outcome.Done.class, outcomes.get(0)).answer();
    assertTrue(assertInstanceOf(Answer.Refused.class, answer).reason().contains("max-message"));
  }

  @Test
  void acknowledgesLargeAnswersAlthoughNoClientSendsMore() {
    begin();
    limited.write(Command.Call.of("eval", "return string.rep('x', 1e6)", "0"), outcomes::add);
    run(0);
    assertTrue(machine.memory() > 1_000_000);

    run(1);

    assertTrue(machine.memory() < 100_000, "memory " + machine.memory());
  }

  private Gateway withPendingBytes(int bytes) {
    Gateway roomy =
        new Gateway(
            new Gateway.Settings(
                SESSION, 200, bytes, new Gateway.Settings.Timing(RETRY, GIVE_UP), LIMITS),
            members,
            TestHost.unlimited(),
            host);
    roomy.start(0, out);
    roomy.receive(new Envelope<>(SELF, SELF, new Message.Leader(LEADER)), out);
    return roomy;
  }

  private void applyOldestSubmit(Gateway sender) {
    Message.Submit submit = (Message.Submit) sent.remove(0).message();
    long slot = machine.applied() + 1;
    var results = machine.apply(slot, new Batch(StateMachineFixture.NOW, submit.commands()));
    sender.receive(new Envelope<>(SELF, SELF, new Message.Applied(slot, results)), out);
  }

  @Test
  void manyCommandsOfMiddlingSizeLeaveRoomInTheQueueOfTheLeader() {
    Gateway roomy = withPendingBytes(32 << 20);
    for (int i = 0; i < 20; i++) {
      roomy.write(command("x".repeat(1_000_000)), outcomes::add);
    }

    int maxInFlight = 0;
    roomy.flush(out);
    for (out.release(); !sent.isEmpty(); out.release()) {
      maxInFlight = Math.max(maxInFlight, sent.size());
      applyOldestSubmit(roomy);
    }

    assertEquals(5, maxInFlight);
    assertEquals(20, outcomes.stream().filter(Outcome.Done.class::isInstance).count());
  }

  @Test
  void aCommandThatWasHeldGoesWhenThoseBeforeItAreGivenUp() {
    Gateway roomy = withPendingBytes(32 << 20);
    for (int i = 0; i < 3; i++) {
      roomy.write(command("x".repeat(1_500_000)), outcomes::add);
    }
    roomy.flush(out);
    out.release();
    applyOldestSubmit(roomy);
    roomy.tick(GIVE_UP - 1, out);
    roomy.write(command("held"), outcomes::add);
    roomy.flush(out);
    out.release();
    assertEquals(List.of("1 submit [1]", "1 submit [2]", "1 submit [3]", "1 ask"), sent());

    roomy.tick(GIVE_UP, out);
    out.release();

    assertEquals(List.of("1 submit [4]"), sent());
  }

  @Test
  void aLargeCommandGoesAloneAndTakesNoRoomFromTheOthers() {
    Gateway roomy = withPendingBytes(10_000);
    roomy.write(command("x".repeat(3 << 20)), outcomes::add);
    roomy.write(command("small"), outcomes::add);

    roomy.flush(out);
    for (out.release(); !sent.isEmpty(); out.release()) {
      assertEquals(1, sent.size());
      applyOldestSubmit(roomy);
    }

    assertEquals(2, outcomes.stream().filter(Outcome.Done.class::isInstance).count());
  }
}
