package synod.tools.transfer.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.copy.BackupKeys;

/** Copies a stream that is in use, or whose server has another clock. */
final class StreamPiecesTest {
  private static final int JOBS = 40;

  private final StateMachineFixture source = new StateMachineFixture();
  private final StateMachineFixture copy = new StateMachineFixture();

  private void fill() {
    source.call("del s");
    IntStream.rangeClosed(1, JOBS).forEach(i -> source.call("xadd s " + i + " f v"));
    source.call("xgroup create s g 0");
    source.call("xreadgroup group g c count 1 streams s >");
  }

  /** {@code meanwhile} runs before each request. */
  private void copy(long clockShift, Runnable meanwhile) throws ConsoleCommand.Failed {
    CommandSender server =
        commands -> {
          meanwhile.run();
          return new BackupKeys(source.machine()).call(commands);
        };
    copy.call("del s");
    new StreamPieces(server, "s", clockShift).copyTo(new StreamWrites("s", this::write));
  }

  private void write(List<String> arguments) {
    Reply reply =
        copy.call(arguments.stream().map(argument -> Bytes.of(RawText.toBytes(argument))).toList());
    assertFalse(reply instanceof Reply.Failure, () -> arguments + ": " + reply);
  }

  @Test
  void losesNoEntryThatIsDeliveredMeanwhileAndEndsWhileOthersAreAdded()
      throws ConsoleCommand.Failed {
    fill();

    copy(
        0,
        () -> {
          source.call("xreadgroup group g c count 3 streams s >");
          source.call("xadd s * f v");
        });

    copy.call("xreadgroup group g c streams s >");
    for (int i = 1; i <= JOBS; i++) {
      assertEquals("1", shown(copy.call("xack s g " + i)));
    }
  }

  @Test
  void writesValidCommandsWheneverAPartIsRemoved() throws ConsoleCommand.Failed {
    for (String removal : List.of("del s", "xgroup destroy s g", "xtrim s maxlen 0")) {
      for (int before = 0; before < 9; before++) {
        fill();
        int[] left = {before};

        copy(0, () -> source.call(left[0]-- == 0 ? removal : "xlen s"));

        assertTrue(left[0] < 0, "the copy ended before " + removal);
      }
    }
  }

  @Test
  void keepsIdleTimesWhenTheClocksDiffer() throws ConsoleCommand.Failed {
    fill();
    source.advance(3_600_000).noOp();
    copy.advance(36_000_000).noOp();
    long shift = 36_000_000 - 3_600_000;
    List<String> idle = new ArrayList<>();

    copy(shift, () -> {});
    idle.add(shown(copy.call("xpending s g - + 9")));
    write(dump(source).shifted(shift).restored());
    idle.add(shown(copy.call("xpending s g - + 9")));

    assertEquals(List.of("[[1-0 c 3600000 1]]", "[[1-0 c 3600000 1]]"), idle);
    assertTrue(dump(source).shifted(shift + 3).isSameAs(dump(copy)));
    assertFalse(dump(source).isSameAs(dump(copy)));
  }

  private static KeyDump dump(StateMachineFixture state) {
    Bytes payload = ((Reply.Bulk) state.call("dump s")).bytes();
    return new KeyDump(
        new KeyReader.Entry("s", "stream", 0), 0, RawText.fromBytes(payload.array()));
  }
}
