package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.ChildJvm;
import synod.memory.state.MemoryState;
import synod.paxos.Acceptance;
import synod.paxos.Journal;
import synod.store.KvStateMachine;

/** Kills a {@link BusyRun} again and again. Whatever it has reported must still hold. */
@Tag("full")
class KilledWhileBusyTest {
  private static final int KILLS = 4;

  /** The last slot and the highest round that were reported as durable. */
  private record Durable(long slot, long round) {}

  @ParameterizedTest
  @ValueSource(longs = {7})
  void keepsWhatIsDurableAndAppliesEachSlotOnce(long seed, @TempDir Path directory)
      throws IOException {
    Random random = new Random(seed);
    for (int kill = 0; kill < KILLS; kill++) {
      Durable durable = runAndKill(directory, random.nextLong(), 1 + random.nextInt(200));
      check(directory, durable);
    }
  }

  /** Kills the process after so many reports. */
  private static Durable runAndKill(Path directory, long seed, int reports) throws IOException {
    Process process =
        ChildJvm.start(
            List.of("-Xmx200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
            BusyRun.class,
            directory,
            seed);
    List<String> lines = new ArrayList<>();
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        lines.add(line);
        if (lines.size() == reports) {
          process.toHandle().destroyForcibly(); // leaves the output open
        }
      }
    }
    return last(lines);
  }

  /** The kill may have cut the last line. */
  private static Durable last(List<String> lines) {
    Durable last = new Durable(0, 0);
    for (String line : lines) {
      assertTrue("durable ".startsWith(line) || line.startsWith("durable "), line);
      if (line.endsWith(".")) {
        String[] words = line.substring(0, line.length() - 1).split(" ", -1);
        last = new Durable(Long.parseLong(words[1]), Long.parseLong(words[2]));
      }
    }
    return last;
  }

  private static void check(Path directory, Durable durable) {
    try (DataDirectory data = DataDirectory.open(directory, Directories.OWNER)) {
      assertEquals(List.of(), data.notes());
      Journal journal = data.journal();
      assertTrue(journal.promised().round() >= durable.round());
      for (long slot = journal.truncated() + 1; slot <= durable.slot(); slot++) {
        assertEquals(
            Optional.of(BusyRun.accepted(slot)), journal.accepted(slot).map(Acceptance::batch));
      }
      KvStateMachine machine = data.machine();
      assertEquals(journal.applied(), machine.applied());
      assertTrue(machine.audit().isConsistent());
      assertEquals(expected(machine.applied()).summary(), machine.summary());
    }
  }

  private static KvStateMachine expected(long applied) {
    KvStateMachine expected = KvStateMachine.open(new MemoryState());
    for (long slot = 1; slot <= applied; slot++) {
      expected.apply(slot, BusyRun.chosen(slot));
    }
    return expected;
  }
}
