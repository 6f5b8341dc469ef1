package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.bytes;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.acl.Denial;
import synod.base.Bytes;
import synod.paxos.ReplicaId;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.log.Answer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.RestoreOffset;
import synod.store.tables.Tables;

/** The users in the replicated state. */
final class StoredUsersTest {
  private final StateMachineFixture store = new StateMachineFixture();

  private static Command change(String name, String before, String after) {
    return new Command.ChangeUser(bytes(name), rules(before), rules(after));
  }

  private static Optional<Bytes> rules(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(bytes(text));
  }

  private String users() {
    return shown(store.machine().users());
  }

  private static String shown(Map<String, Bytes> users) {
    List<String> all = new ArrayList<>();
    users.forEach((name, rules) -> all.add(name + ", " + rules.utf8()));
    return String.join(", ", all);
  }

  @Test
  void ofTwoChangesAtOnceOneIsDone() {
    List<Answer> answers =
        store.apply(change("bob", "", "on"), change("bob", "", "off"), change("bob", "on", "off"));

    assertEquals(List.of(Answers.integer(1), Answers.integer(0), Answers.integer(1)), answers);
    assertEquals("bob, off", users());
    store.apply(change("bob", "off", ""));
    assertEquals("", users());
  }

  @Test
  void areNoKeysAndSurviveThem() {
    store.apply(change("bob", "", "on"));
    store.call("FLUSHALL");

    assertEquals("bob, on", users());
    assertEquals("Int[value=0]", store.call("DBSIZE").toString());
  }

  @Test
  void areInTheDigestTheSnapshotAndARestoredStore() {
    long before = store.machine().summary().wholeDigest();
    store.apply(change("bob", "", "on"));
    assertTrue(store.machine().summary().wholeDigest() != before);
    assertTrue(store.machine().audit().isConsistent());

    Tables restored = new Tables();
    SnapshotReader reader = SnapshotReader.into(restored);
    try (SnapshotWriter writer = new SnapshotWriter(store.store.tables())) {
      for (var piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        reader.accept(piece.get());
      }
    }
    StateRepair.startEpoch(new RestoreOffset(0), restored);

    assertEquals("bob, on", shown(StoredUsers.all(restored)));
  }

  @Test
  void aScriptOfADeletedUserIsRefused() {
    CallLimits limits = new CallLimits(1000, 1000, true, bytes("bob"));
    Command script =
        new Command.Call(
            StateMachineFixture.argumentsOf("EVAL return(redis.call('set','a','1')) 0"), limits);

    assertTrue(store.applyOne(script).toString().contains(Denial.NO_USER));
    store.apply(change("bob", "", "on ~a +set +eval"));
    assertTrue(store.applyOne(script).toString().contains("OK"));
  }

  @Test
  void aCommandMeetsTheRulesAtItsPlaceInTheSlot() {
    Command set = ofUser("bob", "SET a 1");

    List<Answer> answers =
        store.apply(
            change("bob", "", "on ~* +set"),
            set,
            change("bob", "on ~* +set", "on ~b +set"),
            set,
            change("bob", "on ~b +set", "on ~* +set unknown-rule"),
            set);

    assertTrue(answers.get(1).toString().contains("OK"));
    assertTrue(answers.get(3).toString().contains("NOPERM No permissions to access a key"));
    assertTrue(answers.get(5).toString().contains(Denial.NO_USER));
  }

  @Test
  void theUserDefaultMayDoEverythingUntilItHasARecord() {
    Command set = ofUser("default", "SET a 1");

    assertTrue(store.applyOne(set).toString().contains("OK"));
    store.apply(change("default", "", "off ~* +@all"));
    assertTrue(store.applyOne(set).toString().contains(Denial.NO_USER));
  }

  private static Command ofUser(String name, String request) {
    return new Command.Call(
        StateMachineFixture.argumentsOf(request), new CallLimits(1000, 1000, true, bytes(name)));
  }

  /** Logs and requests that were written before there were users. */
  @Test
  void commandsWithoutAUserHaveTheOldEncoding() {
    Command call = new Command.Call(List.of(bytes("x")), new CallLimits(5, 6, true));
    CommandId id = new CommandId(new SessionId(new ReplicaId(1), 1).value(), 1, 1);

    String hex = HexFormat.of().formatHex(CommandCodec.encode(id, call).array());

    assertTrue(hex.endsWith("050601" + "010178"), hex);
  }
}
