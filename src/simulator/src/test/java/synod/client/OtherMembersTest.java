package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import synod.paxos.Quorums;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.FaultInjector;
import synod.tools.sim.world.SimulatedReplica;

/** A client of a cluster whose members change. It was given the replicas 1 to 3. */
final class OtherMembersTest extends ClientFixture {
  @Override
  public WorldSettings worldSettings() {
    return super.worldSettings().with(Knob.SPARES, 2);
  }

  @Override
  public List<SimulatedReplica> running() {
    return world.replicas().subList(0, 3);
  }

  private List<SimulatedReplica> spares() {
    return world.replicas().subList(3, 5);
  }

  private void moveToTheSpares() {
    spares().forEach(SimulatedReplica::start);
    pass(1_000);
    new FaultInjector(world)
        .changeMembers(
            machine(1),
            spares().stream().map(SimulatedReplica::self).toList(),
            Quorums.majority(2));
    await("the members change", () -> world.voters().equals(spares()));
  }

  @Test
  void keepsALockWhileAllReplicasThatItWasGivenLeave() {
    HeldLock held = acquired();
    moveToTheSpares();
    pass(1_500);
    assertTrue(spares().contains(local.connected().orElseThrow()));

    local.cutOff(running());
    running().forEach(one -> one.pause(60_000_000));
    pass(20_000);
    assertTrue(held.isHeld());
  }

  /** A former member renews no lock, so the client must also keep trying the present ones. */
  @Test
  void staysIfItReachesNoMember() {
    acquired();
    local.cutOff(spares());
    moveToTheSpares();
    pass(20_000);

    assertEquals(List.of("lost"), events);
    await(
        "it returns to a given address", () -> running().contains(local.connected().orElseThrow()));
    local.heal();
    pass(10_000);
    assertEquals(Optional.empty(), client.get("l").join());
  }

  /** However many requests there are. */
  @Test
  void eachConnectionAsksOnceASecond() {
    acquired();
    int before = sent("SYNOD MEMBERS").size();
    List<CompletableFuture<Optional<Value>>> reads = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      reads.add(client.get("a"));
      pass(10);
    }

    assertEquals(2 * 10, sent("SYNOD MEMBERS").size() - before, 2);
    reads.forEach(read -> assertEquals(Optional.empty(), read.join()));
  }

  @Test
  void eachConnectionAsksOnceIfTheUserMayNotAsk() {
    refuse("SYNOD MEMBERS"::equals, "NOPERM this user may not run 'synod|members'");
    HeldLock held = acquired();
    pass(60_000);

    assertTrue(held.isHeld());
    assertEquals(2, sent("SYNOD MEMBERS").size());
  }
}
