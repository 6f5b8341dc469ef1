package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.paxos.Epoch;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome;

final class LeaseCommandsTest extends SimulatedFixture {
  @Test
  void turningLeasesOnAndOffKeepsTheMembers() {
    Epoch before = replica.members();

    assertEquals("+OK", connect().ask("SYNOD LEASES on"));
    assertTrue(replica.members().leases());
    assertEquals("+OK", connect().ask("SYNOD LEASES OFF"));

    assertFalse(replica.members().leases());
    assertEquals(before.voters(), replica.members().voters());
    assertEquals(before.quorums(), replica.members().quorums());
  }

  @Test
  void aRepeatedChoiceChangesNothing() {
    connect().ask("SYNOD LEASES ON");
    Epoch once = replica.members();

    assertEquals("+OK", connect().ask("SYNOD LEASES ON"));

    assertEquals(once, replica.members());
  }

  /** Its epoch may be old, and the cluster may have turned leases on since. */
  @Test
  void aReplicaWithoutAQuorumDoesNotSayThatLeasesAreOff() {
    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_QUORUM));

    assertTrue(connect().ask("SYNOD LEASES OFF").startsWith("-"));
  }

  @Test
  void onlyAnOperatorMayChoose() {
    assertEquals("+OK", connect().ask("ACL SETUSER app on nopass ~* +@all -@operator"));
    try (TestClient client = connect()) {
      assertEquals("+OK", client.call("AUTH", "app", "any").reply());

      assertHas("-NOPERM", client.call("SYNOD", "LEASES", "ON").reply());
    }
    assertFalse(replica.members().leases());
  }

  @Test
  void infoAndTheMetricsShowTheChoice() {
    assertHas("leases:off", connect().ask("INFO paxos"));

    connect().ask("SYNOD LEASES ON");

    assertHas("leases:on", connect().ask("INFO paxos"));
    assertHas("lease_reads", connect().ask("SYNOD STATUS"));
    assertTrue(
        connect()
            .ask("SYNOD METRICS")
            .lines()
            .anyMatch(line -> line.matches("synod_leases\\{.* 1")));
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
