package synod.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.fixtures.Awkward;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.encoding.ByteReader;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.sessions.SessionFixture;

/** The description of a batch for people. */
class CommandTextTest {
  private static final CommandId TICKET =
      new CommandId(new SessionId(new ReplicaId(3), 7).value(), 1, 1);

  private static Bytes batch(Command command) {
    return CommandCodec.encode(TICKET, command);
  }

  private static Command request(SessionRequest request) {
    return request;
  }

  @Test
  void describesEveryKindOfCommand() {
    SessionRequest.Limits limits = new SessionRequest.Limits(60_000, 4);
    TreeMap<String, Command> texts = new TreeMap<>();
    texts.put("set k v PX 50", StateMachineFixture.command("SET k v PX 50"));
    texts.put(
        "getdel k", CommandCodec.decodeFields(7, ByteReader.of(Bytes.of(new byte[] {1, 'k'}))));
    texts.put(
        "multi [set k v] [get k]",
        new Command.Transaction(
            List.of(),
            List.of(
                StateMachineFixture.argumentsOf("set k v"),
                StateMachineFixture.argumentsOf("get k")),
            CallLimits.NONE));
    texts.put(
        "user bob", new Command.ChangeUser(bytes("bob"), Optional.empty(), Optional.of(bytes(""))));
    texts.put("session open", request(new SessionRequest.Open(limits)));
    texts.put("give up", request(new SessionRequest.GiveUp(limits)));
    texts.put("session 5 resume", request(new SessionRequest.Resume(5)));
    texts.put("session 5 close", request(new SessionRequest.Close(5)));
    texts.put("session 5 outcome 8", request(new SessionRequest.GetOutcome(5, 8)));
    texts.put(
        "session 5 do 8: incrby n 2",
        SessionFixture.execute(new CommandId(5, 8, 8), StateMachineFixture.increment("n", 2)));

    for (String text : texts.keySet()) {
      Command command = Objects.requireNonNull(texts.get(text));
      assertEquals(text, CommandCodec.describe(batch(command), 80));
    }
  }

  private static Bytes bytes(String text) {
    return Bytes.utf8(text);
  }

  @ParameterizedTest
  @ValueSource(ints = {23, 24, 25})
  void truncatesLongArguments(int length) {
    String key = "x".repeat(length);

    String text = CommandCodec.describe(batch(Command.Call.of("take", key)), 80);

    assertEquals(length <= 24 ? "take " + key : "take " + "x".repeat(24) + "…", text);
  }

  /** The log, explanations, traces and diagrams show commands in this form. */
  @Test
  void escapesWhatCannotBeShown() {
    for (String name : Awkward.TEXTS) {
      String text = CommandCodec.describe(batch(Command.Call.of("take", name)), 80);

      Awkward.assertHarmless(text);
      assertEquals(1, text.lines().count(), text);
    }
    assertEquals("take a\\n", CommandCodec.describe(batch(Command.Call.of("take", "a\n")), 80));
  }

  /** Widths around the length of the line: one less, equal, one more. */
  @Test
  void anIncompleteLineEndsInAnEllipsis() {
    Bytes batch = batch(Command.Call.of("delete", "a", "b"));
    List<String> lines = new ArrayList<>();
    for (int width = 7; width <= 11; width++) {
      lines.add(CommandCodec.describe(batch, width));
    }

    assertEquals(List.of("delete …", "delete a…", "delete a …", "delete a b", "delete a b"), lines);
  }

  /** A batch may contain thousands of commands. Decoding them all would be wasted. */
  @Test
  void decodesOnlyTheCommandsThatTheLineShows() {
    byte[] first = batch(Command.Call.of("take", "k")).array();
    Bytes brokenBehind = Bytes.of(Arrays.copyOf(first, first.length + 1));

    assertEquals("take…", CommandCodec.describe(brokenBehind, 4));
  }
}
