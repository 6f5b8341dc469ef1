package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;

/**
 * The last release may still run at the level before its own. Replica 1 leads, and keeps that
 * level. Each restarted replica is of this version.
 */
final class OldLevelTest extends SimulatedFixture {
  private static final int OLD = Level.OLDEST_SPOKEN - 1;
  private static final String REFUSAL = "-" + NotDone.of(Cause.OLD_LEVEL).error();

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.UPGRADE, 1);
  }

  private void upgrade(int id) {
    machine(id).kill("it is upgraded");
    machine(id).start();
  }

  private TestClient clientOf(int id) {
    return connect(machine(id), Line.FAST);
  }

  private void awaitRaise() {
    await(
        "the level rises",
        () -> world.alive().stream().allMatch(one -> one.state().level() == Level.OLDEST_SPOKEN));
  }

  private void makeNonVoting(int id) {
    Epoch now = machine.epoch();
    List<Epoch.Member> members =
        now.members().stream()
            .map(one ->
                new Epoch.Member(
                    one.id(), one.address(), 0, !one.id().equals(machine(id).self()), one.disk()))
            .toList();
    pass(10_000);
    machine.process().orElseThrow().change(now.next(OLD, members, Quorums.majority(2)));
    await("the members change", () -> machine(id).epoch().number() > now.number());
  }

  @Test
  void aVoterRaisesTheLevelWithoutAClient() {
    assertEquals(OLD, machine(3).state().level());

    upgrade(3);

    awaitRaise();
    assertTrue(machine(3).leads());
  }

  @Test
  void theFirstRequestsWaitForTheLevel() {
    assertEquals("+OK", ask("SET", "k", "1"));
    upgrade(3);

    assertEquals(":2", clientOf(3).ask("INCR k"));

    assertEquals(Level.OLDEST_SPOKEN, machine(3).state().level());
    assertEquals(":3", ask("INCR", "k"));
  }

  @Test
  void aVoterRaisesTheLevelWhileAnotherIsDown() {
    machine(3).kill("it is broken");

    upgrade(2);

    awaitRaise();
  }

  @Test
  void aVoterThatIsOnlyBehindLeavesTheLeaderAlone() {
    machine(2).kill("it is upgraded");
    upgrade(3);
    awaitRaise();

    machine(2).start();

    assertEquals("+OK", ask("SET", "k", "1"));
    pass(10_000);
    assertEquals(Optional.of(machine(3).self()), machine(2).leader());
  }

  @Test
  void aClusterThatWasStoppedServesItsDataAtTheNewLevel() {
    assertEquals("+OK", ask("SET", "k", "1"));
    world.replicas().forEach(one -> one.kill("it is upgraded"));

    world.replicas().forEach(SimulatedReplica::start);

    assertEquals(":2", ask("INCR", "k"));
    awaitRaise();
  }

  @Test
  void aNonVotingMemberServesOnlyOnceAVoterIsUpgraded() {
    makeNonVoting(3);
    upgrade(3);
    TestClient client = clientOf(3);

    for (String request :
        List.of("GET k", "SET k 1", "SYNOD READY", "SYNOD STALE GET k", "SYNOD LEASES ON")) {
      assertEquals(REFUSAL, client.ask(request), request);
    }
    assertEquals(OLD, machine(3).state().level());

    upgrade(1);
    awaitRaise();
    assertEquals("+OK", client.ask("SYNOD READY"));
    assertEquals(":1", client.ask("INCR k"));
  }

  @Test
  void aWriteOfTheServerItselfEntersNoSlotOfAnOldLevel() {
    makeNonVoting(3);
    upgrade(3);
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    machine(3).write(Command.Call.of("set", "k", "1"), outcome::complete);

    pass(5_000);
    assertFalse(outcome.isDone());
    await("the write times out", outcome::isDone);
    assertEquals(NotDone.of(Cause.BEHIND), outcome.join());
    assertEquals(":0", ask("EXISTS", "k"));
  }
}
