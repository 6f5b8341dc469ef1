package synod.store.recorded;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Run;
import synod.store.tables.Hash64;
import synod.store.tables.StateSummary;

/**
 * A log from its first slot on, with the results that a released version has computed for it. A
 * file of {@link #DIRECTORY} holds all logs that end at one level.
 */
public record RecordedLog(String name, List<Slot> slots) {
  public static final Path DIRECTORY = Path.of("src/state/src/test/resources/recorded");

  /**
   * @param checksum the lower half of {@link StateSummary#checksum} after the slot
   */
  public record Slot(Batch batch, List<Result> results, int checksum) {
    public static Slot of(Batch batch, List<CommandResult> results, StateSummary after) {
      return new Slot(batch, results.stream().map(Result::of).toList(), (int) after.checksum());
    }
  }

  /**
   * @param answer a hash of the id of a command and its answer. The checksum covers the answer too
   * @param work see {@link CommandResult#work}
   */
  public record Result(short answer, long work) {
    static Result of(CommandResult result) {
      long id = Hash64.mix(result.session(), result.number());
      return new Result((short) Hash64.mix(id, result.answer()), result.work());
    }
  }

  public static Path fileOf(int level) {
    return DIRECTORY.resolve("level-" + level + ".gz");
  }

  public static List<RecordedLog> read(Path file) {
    try (var from =
        new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file))))) {
      List<RecordedLog> logs = new ArrayList<>();
      for (int left = from.readInt(); left > 0; left--) {
        RecordedLog log = new RecordedLog(from.readUTF(), new ArrayList<>());
        for (int slots = from.readInt(); slots > 0; slots--) {
          log.slots.add(readSlot(from));
        }
        logs.add(log);
      }
      return logs;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Slot readSlot(DataInputStream from) throws IOException {
    int level = from.readByte();
    Batch batch =
        new Batch(
            level,
            from.readLong(),
            from.readLong(),
            Run.decode(level, ByteBuffer.wrap(from.readNBytes(Run.size(level)))),
            Bytes.of(from.readNBytes(from.readInt())));
    List<Result> results = new ArrayList<>();
    for (int left = from.readInt(); left > 0; left--) {
      results.add(new Result(from.readShort(), from.readLong()));
    }
    return new Slot(batch, results, from.readInt());
  }

  public static void write(List<RecordedLog> logs, Path file) throws IOException {
    try (var to =
        new DataOutputStream(
            new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file))))) {
      to.writeInt(logs.size());
      for (RecordedLog log : logs) {
        to.writeUTF(log.name);
        to.writeInt(log.slots.size());
        for (Slot slot : log.slots) {
          write(slot, to);
        }
      }
    }
    if (!read(file).equals(logs)) {
      throw new IllegalStateException("a batch has a field that the recording lacks");
    }
  }

  private static void write(Slot slot, DataOutputStream to) throws IOException {
    to.writeByte(slot.batch.level());
    to.writeLong(slot.batch.time());
    to.writeLong(slot.batch.timeOfDay());
    to.write(slot.batch.run().encode(slot.batch.level()).array());
    to.writeInt(slot.batch.commands().size());
    to.write(slot.batch.commands().array());
    to.writeInt(slot.results.size());
    for (Result result : slot.results) {
      to.writeShort(result.answer);
      to.writeLong(result.work);
    }
    to.writeInt(slot.checksum);
  }
}
