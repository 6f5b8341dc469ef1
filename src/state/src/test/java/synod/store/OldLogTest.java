package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.events.SlotEvents;
import synod.store.tables.Hash64;
import synod.store.tables.StateSummary;

/**
 * Slots of level 1 have the effects and the answers that they had when they were written. Commit
 * 6e82e48 has made the log of random commands, with the class of this name.
 */
class OldLogTest {
  private static final int SLOTS = 1_332;
  private static final String FILE = "/released/log-of-level-1.gz";

  /**
   * What one slot did: the lower bits of each checksum. A difference stays in all later checksums.
   */
  private record Result(short keys, short digest, short sessions, short answers, short events) {
    static Result of(KvStateMachine machine, List<CommandResult> results, long events) {
      long answers = 0;
      for (CommandResult result : results) {
        answers = Hash64.mix(Hash64.mix(answers, result.number()), result.answer());
      }
      StateSummary now = machine.summary();
      return new Result(
          (short) now.keys(),
          (short) now.digest(),
          (short) now.sessions(),
          (short) answers,
          (short) events);
    }

    static Result read(DataInputStream from) throws IOException {
      return new Result(
          from.readShort(), from.readShort(), from.readShort(), from.readShort(), from.readShort());
    }
  }

  /** Hashes what followers hear of a slot. */
  private static final class Events implements KvStateMachine.ApplyListener {
    private long hash;

    @Override
    public void applied(SlotEvents events) {
      String names =
          events.changes().stream()
              .map(change -> change.version() + change.event() + change.key())
              .collect(Collectors.joining(","));
      hash = Hash64.mix(hash, Bytes.utf8(names));
    }

    @Override
    public void skipped() {
      throw new AssertionError("no snapshot was installed");
    }
  }

  @Test
  void hasItsOldEffectsAndAnswers() throws IOException {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    Events events = new Events();
    machine.follow(events);
    try (InputStream file = OldLogTest.class.getResourceAsStream(FILE);
        DataInputStream from = new DataInputStream(new GZIPInputStream(file))) {
      for (int slot = 1; slot <= SLOTS; slot++) {
        Batch batch =
            new Batch(
                from.readByte(),
                from.readLong(),
                from.readLong(),
                Bytes.of(from.readNBytes(from.readInt())));
        List<CommandResult> results = machine.apply(slot, batch);
        assertEquals(Result.read(from), Result.of(machine, results, events.hash), "slot " + slot);
      }
    }
  }
}
