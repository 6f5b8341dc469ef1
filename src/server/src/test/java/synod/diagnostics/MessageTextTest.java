package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import synod.base.Bytes;
import synod.fixtures.Samples;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

class MessageTextTest {
  private static final Set<String> ROLES =
      Set.of("proposer", "acceptor", "learner", "elector", "gateway", "server");
  private static final Ballot BALLOT = new Ballot(7, new ReplicaId(4));

  /** Each message, by the class of what it is for. */
  private static Map<Class<?>, Class<?>> messages() {
    Map<Class<?>, Class<?>> receivers =
        new TreeMap<>((one, other) -> one.getName().compareTo(other.getName()));
    for (Class<?> receiver : Message.class.getPermittedSubclasses()) {
      for (Class<?> message : receiver.getPermittedSubclasses()) {
        receivers.put(message, receiver);
      }
    }
    receivers.remove(Message.CheckedPing.class);
    return receivers;
  }

  /** It leaves one replica with its checksum, and reaches the elector of the other without. */
  @Test
  void aCheckedPingIsAPingAtBothEndsOfATrace() {
    assertEquals(
        MessageText.of(new Message.Ping(1)), MessageText.of(new Message.CheckedPing(1, 2, 3)));
  }

  @Test
  void anAnswerToAFetchNamesNoSlotIfItCarriesNone() {
    assertEquals(0, MessageText.of(new Message.Learned(31, List.of(), 30)).slot());
  }

  @TestFactory
  Stream<DynamicTest> describesEveryMessageWithItsRoles() {
    return messages().entrySet().stream()
        .map(each ->
            DynamicTest.dynamicTest(
                each.getKey().getSimpleName(),
                () -> {
                  MessageSummary said = MessageText.of(Samples.of(each.getKey()));

                  assertEquals(lower(each.getValue()), "to" + said.to());
                  assertTrue(ROLES.contains(said.from()), said.from());
                  assertEquals(lower(each.getKey()), said.kind().replace("-", ""));
                  assertFalse(said.text().isBlank());
                  assertFalse(said.text().contains("["), "a record's own words: " + said);
                }));
  }

  private static String lower(Class<?> type) {
    return type.getSimpleName().toLowerCase(Locale.ROOT);
  }

  @Test
  void everyMessageHasAKindOfItsOwn() {
    Set<String> kinds = new TreeSet<>();

    messages().keySet().forEach(type -> kinds.add(MessageText.of(Samples.of(type)).kind()));

    assertEquals(messages().size(), kinds.size());
  }

  @Test
  void anAcceptAndItsAnswerHaveABallotAndASlot() {
    MessageSummary accept =
        MessageText.of(new Message.Accept(BALLOT, 12, new Batch(1, Bytes.utf8("abc")), 11));
    MessageSummary accepted = MessageText.of(new Message.Accepted(BALLOT, 12));

    assertEquals(
        new MessageSummary(
            "accept",
            "proposer",
            "acceptor",
            "7.4",
            12,
            "accept slot 12: 3 bytes of commands; chosen up to 11"),
        accept);
    assertEquals(
        new MessageSummary("accepted", "acceptor", "learner", "7.4", 12, "accepted slot 12"),
        accepted);
  }

  @Test
  void aSubmitAndItsAcceptHaveTheSameCommands() {
    long session = new SessionId(new ReplicaId(2), 5).value();
    Bytes commands = CommandCodec.encode(new CommandId(session, 7, 7), Command.Call.of("ping"));

    MessageSummary submit = MessageText.of(new Message.Submit(commands));
    MessageSummary accept =
        MessageText.of(new Message.Accept(BALLOT, 12, new Batch(1, commands), 11));

    assertEquals(List.of(new CommandId.Range(session, 7, 7)), submit.commands());
    assertEquals(submit.commands(), accept.commands());
  }

  @Test
  void describesAMalformedSubmit() {
    assertEquals(List.of(), MessageText.of(new Message.Submit(Bytes.utf8("none"))).commands());
  }

  @Test
  void anEmptySubmitComesFromAnAcceptor() {
    assertEquals("acceptor", MessageText.of(new Message.Submit(Bytes.EMPTY)).from());
    assertEquals("gateway", MessageText.of(new Message.Submit(Bytes.utf8("x"))).from());
  }

  @Test
  void noBallotIsAnEmptyText() {
    assertEquals("", MessageText.of(new Message.Leader(Ballot.NONE)).ballot());
  }
}
