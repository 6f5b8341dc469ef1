package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Monitoring;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** Replica 2 has the setting {@code clients.requirepass} at times. The others never have it. */
@Tag("slow")
final class ConfiguredPasswordTest extends SimulatedFixture {
  private static final String NO_LOGIN = "-NOAUTH Authentication required.";

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  private void restart(Optional<String> password) {
    Monitoring monitoring = ExampleSettings.monitoring(Duration.ofSeconds(1), false);
    Access access = new Access(true, password, Optional.empty(), Optional.empty());
    restartServer(ExampleSettings.of(limits(), monitoring, access));
  }

  private void restartWith(String password, String request) {
    restart(Optional.of(password));
    TestClient client = connectLocally();
    assertEquals("+OK", client.ask("AUTH " + password));
    assertEquals("+OK", client.ask(request));
  }

  private boolean accepts(String password) {
    return connectLocally().ask("AUTH " + password).equals("+OK");
  }

  @Test
  void aRestartWithoutThePasswordKeepsItAndSaysHowToRemoveIt() {
    restartWith("first", "SET card 4111");

    restart(Optional.empty());

    assertEquals(NO_LOGIN, connectLocally().ask("GET card"));
    assertTrue(accepts("first"));
    assertTrue(String.join("\n", takeLog()).contains("ACL SETUSER default nopass"));
  }

  @Test
  void aReplicaThatNeverHadThePasswordAsksForIt() {
    restartWith("first", "SET card 4111");

    TestClient client = connect(machine(3), Line.FAST.local());

    assertEquals(NO_LOGIN, client.ask("GET card"));
    assertEquals("+OK", client.ask("AUTH first"));
  }

  @Test
  void aChangedPasswordReplacesTheRecordedOne() {
    restartWith("first", "SET card 4111");
    restartWith("second", "SET card 4112");
    assertEquals(false, accepts("first"));
    pass(100);

    restart(Optional.empty());

    assertTrue(accepts("second"));
    assertEquals(false, accepts("first"));
  }

  @Test
  void theSamePasswordIsRecordedOnce() {
    restartWith("first", "SET card 4111");
    var before = Map.copyOf(replica.state().users());

    restartWith("first", "SET card 4112");
    pass(3_000);

    assertEquals(before, replica.state().users());
  }

  @Test
  void aChangeOfRightsKeepsThePasswordAndLeavesItChangeable() {
    restartWith("first", "ACL SETUSER default -keys");

    restart(Optional.empty());
    assertEquals(NO_LOGIN, connectLocally().ask("GET card"));

    restartWith("second", "SET card 4111");
    assertEquals(false, accepts("first"));
  }

  @Test
  void aPasswordOfAclOverridesEachConfiguredOne() {
    restartWith("first", "ACL SETUSER default >first");

    restart(Optional.of("second"));
    pass(3_000);

    assertTrue(accepts("first"));
    assertEquals(false, accepts("second"));
  }

  private String askAt(int replica, String request) {
    return connect(machine(replica), Line.FAST.local()).ask(request);
  }

  private void change(int replica, String password, String rules) {
    TestClient client = connect(machine(replica), Line.FAST.local());
    assertEquals("+OK", client.ask("AUTH " + password));
    assertEquals("+OK", client.ask("ACL SETUSER default " + rules));
  }

  private void assertOnly(String... valid) {
    for (int replica = 1; replica <= 3; replica++) {
      for (String password : List.of("old", "new")) {
        boolean isAccepted = askAt(replica, "AUTH " + password).equals("+OK");
        assertEquals(List.of(valid).contains(password), isAccepted, password + " at " + replica);
      }
    }
  }

  @ParameterizedTest(name = "at replica {0}")
  @ValueSource(ints = {2, 3})
  void anAddedPasswordWorksBesideItUntilItIsRemoved(int replica) {
    restartWith("old", "SET card 4111");

    change(replica, "old", ">new");
    assertOnly("old", "new");

    restart(Optional.of("new"));
    assertOnly("old", "new");

    change(replica, "new", "<old");
    assertOnly("new");

    restart(Optional.of("old"));
    assertOnly("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"resetpass >new", ">new <old", "<old >new", "nopass >new"})
  void oneCommandCanReplaceIt(String rules) {
    restartWith("old", "ACL SETUSER default " + rules);

    assertOnly("new");
  }

  @Test
  void aRotationCanBeUndoneAfterTheSettingHasChanged() {
    restartWith("old", "ACL SETUSER default >new");
    restart(Optional.of("new"));

    change(2, "old", "<new");

    assertOnly("old");
  }

  @Test
  void itStaysBesideAnAddedPasswordEvenWithoutARecord() {
    restartWith("old", "ACL SETUSER default nopass");

    change(2, "old", ">new");

    assertOnly("old", "new");
  }

  @Test
  void aRemovalEndsEachHashOfThePassword() {
    restartWith("old", "SET card 4111");
    TestClient client = connectLocally();
    client.ask("AUTH old");
    String shown = client.ask("ACL LIST").replaceAll(".*(#\\S+).*", "$1");

    change(3, "old", shown + " >new");
    change(3, "new", "<old");

    assertOnly("new");
  }

  @Test
  void theStateNeverHasItsCheapHash() {
    restartWith("old", "ACL SETUSER default >new");

    assertFalse(replica.state().users().get("default").utf8().contains("#1:"));
  }

  @Test
  void nopassRemovesItOnPurpose() {
    restartWith("first", "ACL SETUSER default nopass");
    pass(3_000);

    restart(Optional.empty());

    assertEquals("+OK", connectLocally().ask("SET card 4111"));
  }

  /** The last release would take the record for a password of {@code ACL SETUSER}. */
  @Test
  void theRecordWaitsForTheEndOfAnUpgrade() {
    startAtLevel(Level.RECORDED_PASSWORD - 1);
    restartWith("first", "SET card 4111");
    pass(3_000);
    assertEquals(Map.of(), replica.state().users());

    world.versions().endMixture();
    for (int id = 1; id <= 3; id++) {
      machine(id).kill("it is upgraded");
      machine(id).start();
    }
    replica = machine.process().orElseThrow().service();
    tap = new Tap(replica, this::onLoop);
    lead(1);
    restartWith("first", "SYNOD UPGRADE FINISH");

    await("it is recorded", () -> !replica.state().users().isEmpty());
  }
}
