package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Expiry;
import synod.server.TestClient;
import synod.store.events.ChangeHistory;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;

/** The option {@code SKIP RENEWALS} of {@code SYNOD WATCH} and {@code SYNOD CHANGES}. */
final class SkippedRenewalsTest extends WatchFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SYNOD RENEW p a PX 9000",
        "SYNOD LOCK p a PX 9000",
        "SYNOD ACQUIRE p a PX 9000",
        "PEXPIRE p 9000"
      })
  void aRenewalSendsNothingAndEndsNoWait(String renewal) {
    run("SYNOD LOCK p a PX 9000");
    long start = nextVersion();
    TestClient ofKey = watching("p SKIP RENEWALS");
    TestClient ofPrefix = watching("PREFIX p SKIP RENEWALS MARKS");
    TestClient ofAll = watching("p");
    TestClient blocked = blocked("SYNOD CHANGES PREFIX p FROM $ SKIP RENEWALS BLOCK 0");

    run(renewal);

    assertReceives(ofKey);
    assertReceives(ofPrefix);
    assertReceives(watching("p FROM " + start + " SKIP RENEWALS"));
    assertFalse(blocked.hasReply());
    assertReceives(ofAll, "set p a");
    assertEquals("set p a", changes(run("SYNOD CHANGES p FROM " + start)));
  }

  @Test
  void allOtherChangesAreReported() {
    long start = nextVersion();
    TestClient client = watching("PREFIX p SKIP RENEWALS");

    run("SYNOD LOCK p a PX 9000");
    run("SYNOD LOCK p b PX 9000 WAIT");
    run("SYNOD UNLOCK p a");
    connect().send("MULTI\r\nSET p c PX 500\r\nSYNOD RENEW p c PX 500\r\nEXEC\r\n");
    pass(20);
    run("SET p1 d");
    run("PEXPIRE p1 9000");
    pass(1000);

    String[] all = {"set p a", "gone p", "set p b", "set p c", "set p1 d", "set p1 d", "gone p"};
    assertReceives(client, all);
    assertEquals(
        String.join(" ", all),
        changes(run("SYNOD CHANGES PREFIX p FROM " + start + " SKIP RENEWALS")));
  }

  @Test
  void aRenewalIsReportedIfALargeSlotHasLeftOutTheValue() {
    ChangeHistory history = new ChangeHistory(1);

    history.add(List.of(ofLock(2).superseded(), ofLock(3)), 4);
    history.add(List.of(ofLock(4)), 5);

    assertFalse(history.isRenewal(ofLock(3)));
    assertTrue(history.isRenewal(ofLock(4)));
  }

  /** A change of a lock that was taken at the version 2. */
  private static KeyChange ofLock(long version) {
    Bytes record = StoredValue.lock(version, Expiry.inLog(9000), 2, Bytes.utf8("a"));
    return new KeyChange(version, "synod lock", 0, Bytes.utf8("p"), KeyRecord.of(record));
  }

  @Test
  void aCopyGetsAMarkAfterARenewalThatAnotherWatchWants() {
    run("SYNOD LOCK p a PX 9000");
    TestClient client = watching("PREFIX p SKIP RENEWALS MARKS");
    client.ask("SYNOD WATCH p");

    run("SYNOD RENEW p a PX 9000");

    assertReceives(client, "set p a", "mark");
  }

  @Test
  void nothingElseCanBeSkipped() {
    for (String wrong :
        List.of(
            "WATCH p SKIP",
            "WATCH p SKIP ALL",
            "WATCH p OWNER a SKIP RENEWALS",
            "CHANGES p FROM $ SKIP ALL")) {
      assertTrue(run("SYNOD " + wrong).startsWith("-ERR SYNOD "), wrong);
    }
  }
}
