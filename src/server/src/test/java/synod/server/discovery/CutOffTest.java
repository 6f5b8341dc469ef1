package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.diagnostics.Contact;
import synod.server.RawClient;
import synod.server.WaitingFixture;

/** What the clients of a cut-off replica see. {@code FollowTheLeaderIT} has real libraries. */
final class CutOffTest extends WaitingFixture {
  @Test
  void thoseWhoWaitForTheOtherReplicasLeaveAndAnIdleClientStays() throws Exception {
    try (RawClient worker = waiting("BRPOP", "jobs", "0");
        RawClient subscriber = connect();
        RawClient writer = connect();
        RawClient idle = connect()) {
      subscriber.call("SUBSCRIBE", "news").reply();
      replica.hold();
      writer.call("SET", "a", "1");
      awaitUntil("the write has begun", () -> ask("CLIENT", "LIST").contains("cmd=set"));

      replica.setContact(Contact.CUT_OFF);

      assertTrue(worker.isClosedByServer());
      assertTrue(subscriber.isClosedByServer());
      assertTrue(writer.isClosedByServer(), "an error would deny a write that may be done");
      assertEquals("+PONG", idle.call("PING").reply());
      replica.setContact(Contact.IN_TOUCH);
      replica.releaseAll();
      assertEquals(":0", ask("EXISTS", "a"), "the write must not land after the cut");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET a", "SET a 1", "MULTI", "SUBSCRIBE a", "HELLO 3", "BRPOP a 0.01"})
  void aRequestOfAProgramClosesItsConnectionUntilTheCutEnds(String request) throws IOException {
    replica.setContact(Contact.CUT_OFF);
    try (RawClient client = connect()) {
      assertTrue(client.call(request.split(" ", -1)).isClosedByServer());
    }

    replica.setContact(Contact.IN_TOUCH);

    assertEquals(":0", ask("DBSIZE"));
    assertFalse(ask(request.split(" ", -1)).startsWith("-"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"INFO", "SYNOD STATUS", "SYNOD HEAL", "SYNOD STALE GET a", "CONFIG SET timeout 0"})
  void anOperatorIsServed(String request) throws IOException {
    replica.setContact(Contact.CUT_OFF);

    assertFalse(ask(request.split(" ", -1)).startsWith("-"));
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_TOUCH", "CUT_OFF"})
  void theAddressOfTheMasterWaitsUntilADoubtHasEnded(Contact then) throws Exception {
    String master = ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod");
    replica.setContact(Contact.IN_DOUBT);
    try (RawClient client = connect()) {
      client.call("CLIENT", "SETNAME", "asking").reply();
      client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod");
      awaitUntil(
          "it has asked", () -> ask("CLIENT", "LIST").matches("(?s).*asking[^\n]*cmd=sentinel.*"));

      replica.setContact(then);

      assertEquals(then == Contact.IN_TOUCH ? master : "nil array", client.reply());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_DOUBT", "CUT_OFF"})
  void itNamesNoMasterAndCallsNoOtherSentinelDown(Contact contact) throws IOException {
    replica.setContact(contact);

    assertTrue(ask("SENTINEL", "MASTERS").contains("o_down"));
    assertFalse(ask("SENTINEL", "SENTINELS", "synod").contains("s_down"));
    assertTrue(ask("CLUSTER", "SLOTS").matches("-MASTERDOWN .*MASTERDOWN.*"));
    assertTrue(ask("CLUSTER", "NODES").startsWith("-MASTERDOWN "));
    assertTrue(ask("CLUSTER", "INFO").startsWith("cluster_state:fail"));
  }

  @Test
  void aReplicaThatHearsNobodyCallsNobodyDownAlsoBeforeItIsInDoubt() throws IOException {
    assertTrue(ask("CLUSTER", "NODES").contains("fail"), "replica 3 is down");

    replica.hearNobody();

    assertFalse(ask("CLUSTER", "NODES").contains("fail"));
    assertFalse(ask("SENTINEL", "SENTINELS", "synod").contains("s_down"));
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_TOUCH", "CUT_OFF"})
  void aClientThatGreetsAsRedissonWaitsOutADoubtAndIsToldWhatIsNotDone(Contact then)
      throws IOException {
    replica.setContact(Contact.IN_DOUBT);
    try (RawClient client = connect()) {
      client.send("PING\r\nINCR a\r\n").reply();
      assertEquals(":0", ask("EXISTS", "a"));

      replica.setContact(then);

      assertTrue(client.reply().startsWith(then == Contact.IN_TOUCH ? ":1" : "-LOADING "));
      assertTrue(then == Contact.IN_TOUCH || client.isClosedByServer());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BRPOP jobs 0", "BLMOVE jobs b LEFT LEFT 0", "XREAD BLOCK 0 STREAMS s $"})
  void suchAClientGetsAnErrorForAWaitThatBeginsBeforeOrDuringTheCut(String request)
      throws Exception {
    try (RawClient before = connect();
        RawClient during = connect()) {
      before.call("PING").reply();
      during.call("PING").reply();
      await(before, request.split(" ", -1));

      replica.setContact(Contact.CUT_OFF);
      during.call(request.split(" ", -1));

      for (RawClient worker : List.of(before, during)) {
        assertTrue(worker.reply().startsWith("-LOADING "));
        assertTrue(worker.isClosedByServer());
      }
    }
  }

  @Test
  void suchAClientIsNotToldThatNothingWasDoneWhileItsPopIsOnItsWay() throws Exception {
    ask("RPUSH", "jobs", "first");
    try (RawClient worker = connect()) {
      worker.call("PING").reply();
      replica.hold();
      worker.call("BRPOP", "jobs", "0");
      replica.awaitHeld(1);

      replica.setContact(Contact.CUT_OFF);

      assertTrue(ask("CLIENT", "LIST").contains(" flags=b "), "it waits for the outcome");
    }
  }

  @Test
  void suchAClientGetsNoErrorForAWriteThatMayBeDone() throws Exception {
    try (RawClient client = connect()) {
      client.call("PING").reply();
      client.call("GET", "a").reply();
      replica.hold();
      client.call("INCR", "a");
      replica.awaitHeld(1);

      replica.setContact(Contact.CUT_OFF);

      assertTrue(client.isClosedByServer());
    }
  }
}
