package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.commands.SentinelEvent;
import synod.paxos.Members;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.FaultInjector;

/** What the subscribers at replica 2 of three hear. Replica 1 leads. */
final class SentinelEventsTest extends SimulatedFixture {
  private static final String BELOW_LEADER = " @ synod 10.0.0.1 7001";
  private static final String SLAVE = "slave 10.0.0.3:7001 10.0.0.3 7001" + BELOW_LEADER;
  private static final String SENTINEL =
      "sentinel " + "0".repeat(39) + "3 10.0.0.3 7001" + BELOW_LEADER;

  private TestClient subscriber;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void subscribe() {
    lead(1);
    pass(2000);
    subscriber = connect();
    subscriber.ask("PSUBSCRIBE *");
  }

  private List<String> eventsWithin(long ms) {
    pass(ms);
    List<String> events = new ArrayList<>();
    while (subscriber.hasReply()) {
      events.add(subscriber.reply().replaceAll("^\\[pmessage, \\*, (.*?), (.*)]$", "$1 $2"));
    }
    return events;
  }

  @Test
  void aFollowerThatFallsSilentIsDownUntilItAnswersAgain() {
    world.network().isolate(machine(3).self());
    assertEquals(List.of("+sdown " + SLAVE, "+sdown " + SENTINEL), eventsWithin(2000));

    world.network().heal();
    assertEquals(List.of("-sdown " + SLAVE, "-sdown " + SENTINEL), eventsWithin(2000));
  }

  @Test
  void aMemberLeavesAndJoins() {
    var faults = new FaultInjector(world);
    var before = machine(1).epoch();
    var two = Members.of(List.of(machine(1).self(), machine(2).self()));

    faults.changeMembers(machine(1), two.replicas(), two.quorums());
    assertEquals(List.of("+reset-master master synod 10.0.0.1 7001"), eventsWithin(2000));

    faults.changeMembers(machine(1), before.voters().replicas(), before.quorums());
    assertEquals(
        List.of("+slave " + SLAVE, "+sentinel " + SENTINEL), eventsWithin(5000).subList(0, 2));
  }

  @Test
  void aClientThatWasLedToAStandInHearsOfTheLeaderAlthoughItIsTheSame() {
    loseTheLeaderForAMoment();
    assertEquals("[10.0.0.2, 7001]", ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod"));
    world.network().heal();

    assertEquals(List.of("+switch-master synod 10.0.0.2 7001 10.0.0.1 7001"), switchesWithin(2000));
  }

  @Test
  void aClientThatSubscribesTooLateStillHearsThatItsStandInIsNoMaster() {
    loseTheLeaderForAMoment();
    TestClient late = connect();
    assertEquals("[10.0.0.2, 7001]", late.ask("SENTINEL GET-MASTER-ADDR-BY-NAME synod"));
    world.network().heal();
    pass(2000);

    late.ask("SUBSCRIBE +switch-master");

    assertEquals("[message, +switch-master, synod 10.0.0.2 7001 10.0.0.1 7001]", late.reply());
  }

  /** ioredis would close its connection. */
  @Test
  void aStandInThatNobodyWasToldOfCausesNoSwitch() {
    loseTheLeaderForAMoment();
    world.network().heal();

    assertEquals(List.of(), switchesWithin(2000));
  }

  private void loseTheLeaderForAMoment() {
    world.network().cut(machine(1).self(), machine(2).self());
    world.network().cut(machine(2).self(), machine(1).self());
    await("it knows no leader", () -> replica.leader().isEmpty());
  }

  private List<String> switchesWithin(long ms) {
    return eventsWithin(ms).stream().filter(event -> event.startsWith("+switch-master")).toList();
  }

  @ParameterizedTest
  @EnumSource
  void noClientCanPublishAnEvent(SentinelEvent event) {
    ask("PUBLISH", event.channel().name().utf8(), SENTINEL);
    pass(100);

    assertFalse(subscriber.hasReply());
  }
}
