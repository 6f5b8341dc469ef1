package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.script.WorldSettings;

/** What replica 2 of three tells clients with {@code discovery.hide-non-voting}. */
final class HiddenMembersTest extends SimulatedFixture {
  private static final List<String> LISTS =
      List.of("SENTINEL REPLICAS synod", "CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES");

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Override
  public ServerSettings serverSettings() {
    return ExampleSettings.withDiscovery(
        limits(), ExampleSettings.OPEN, new ServerSettings.Discovery(19378, true, true, true));
  }

  @Test
  void aVoterNamesOnlyVoters() {
    setMembers("1 2 3 NON-VOTING");
    lead(2);

    LISTS.forEach(request -> assertNames(1, 3, say(request)));
    assertNames(1, 3, say("SENTINEL SENTINELS synod"));
    assertNames(1, 3, connectToSentinel().ask("SENTINEL SENTINELS synod"));
    assertNames(1, 3, say("ROLE"));
    assertNames(1, 3, say("INFO replication"));
    assertTrue(say("SENTINEL MASTER synod").contains("num-slaves, 1, num-other-sentinels, 1,"));
  }

  @Test
  void operatorsStillSeeAHiddenMember() {
    setMembers("1 2 3 NON-VOTING");

    String members = say("SYNOD MEMBERS");

    assertTrue(members.matches(".*member.3, host=10.0.0.3 [^,]* hidden=yes.*"), members);
    assertEquals(members.indexOf("hidden"), members.lastIndexOf("hidden"), members);
  }

  @Test
  void aHiddenMemberNamesItselfOnlyAsMyselfAndNeverAsMaster() {
    setMembers("1 2 NON-VOTING 3");
    LISTS.forEach(request -> assertNames(3, 2, say(request).replaceAll("\\S+ myself,", "")));
    assertTrue(
        say("CLUSTER NODES").matches("(?s).*02 10.0.0.2:7001@\\d+ myself,slave,nofailover .*"));

    machine(1).kill("it leads");
    await("no replica leads", () -> replica.leader().isEmpty());

    String master = say("SENTINEL MASTER synod");
    assertTrue(master.matches(".* ip, 10.0.0.[13],.*"), master);
  }

  @Test
  void subscribersHearOfAHiddenMemberOnlyWhenItGetsAVote() {
    setMembers("1 2 3 NON-VOTING");
    TestClient subscriber = connect();
    for (String event : List.of("+sdown", "-sdown", "+slave")) {
      subscriber.ask("SUBSCRIBE " + event);
    }

    machine(3).kill("its application moves");
    pass(3_000);
    machine(3).start();
    pass(3_000);
    assertFalse(subscriber.hasReply());

    setMembers("1 2 3 VOTER");
    assertTrue(subscriber.reply().startsWith("[message, +slave, slave 10.0.0.3:7001 "));
  }

  @Test
  void byDefaultNoMemberIsHidden() {
    restartServer(ExampleSettings.of(limits()));
    setMembers("1 2 3 NON-VOTING");

    LISTS.forEach(request -> assertTrue(say(request).contains("10.0.0.3"), request));
    assertFalse(say("SYNOD MEMBERS").contains("hidden"));
  }

  private void setMembers(String members) {
    pass(1_000);
    String reply = say("SYNOD MEMBER SET " + members);
    assertTrue(reply.endsWith("OK]"), reply);
    pass(1_000);
  }

  private String say(String request) {
    return ask(request.split(" ", -1));
  }

  private static void assertNames(int voter, int hidden, String reply) {
    assertTrue(reply.contains("10.0.0." + voter), reply);
    assertFalse(reply.contains("10.0.0." + hidden), reply);
  }
}
