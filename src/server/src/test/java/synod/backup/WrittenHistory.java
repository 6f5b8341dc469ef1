package synod.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/** A store that writes its history to a backup directory: one slot a second, one file a slot. */
public final class WrittenHistory {
  /** The time of slot 0, unless a history is given another one. */
  public static final Instant START = Instant.parse("2026-01-02T12:00:00Z");

  private final Path folder;
  private final Tables tables;
  private final KvStateMachine machine;
  private final long session;
  private final Map<Long, StateSummary> states = new TreeMap<>();
  private final Map<Long, Path> logs = new TreeMap<>();
  private Instant now;
  private int level = Level.NEWEST;
  private long number;
  private boolean knowsTimeOfDay = true;
  private long checksumError;

  /** An empty store, without a snapshot yet. */
  public WrittenHistory(Path directory, long clusterId, Instant start) throws IOException {
    this(directory, clusterId, start, new Tables());
  }

  /** A store that continues with these tables, and changes them. */
  public WrittenHistory(Path directory, long clusterId, Instant start, Tables tables)
      throws IOException {
    this.folder = Files.createDirectories(BackupFiles.history(directory, clusterId));
    this.tables = tables;
    this.machine = KvStateMachine.open(new MemoryState(tables));
    this.session =
        new SessionId(new ReplicaId(1), start.toEpochMilli() - RestoreOffset.START_OF_2026).value();
    this.now = start;
  }

  /** Writes the snapshot with which a restored cluster begins. It has the time of the old state. */
  public void snapshotOf(Instant restored) throws IOException {
    Instant own = now;
    now = restored;
    snapshot();
    now = own;
  }

  public Path folder() {
    return folder;
  }

  public Path log(long slot) {
    return Optional.ofNullable(logs.get(slot)).orElseThrow();
  }

  public StateSummary stateAt(long slot) {
    return Optional.ofNullable(states.get(slot)).orElseThrow();
  }

  /** The next slots have this level, unless the state has a higher one. */
  public WrittenHistory atLevel(int other) {
    level = other;
    return this;
  }

  /** The next slots have no time of day, as while the clocks disagree. */
  public void loseTimeOfDay() {
    knowsTimeOfDay = false;
  }

  /** The next slots get the checksum of another state. */
  public void diverge() {
    checksumError = 1;
  }

  /** Applies and writes one slot with these requests, and returns its number. */
  public long slot(String... requests) throws IOException {
    return slotOf(Stream.of(requests).map(StateMachineFixture::command).toArray(Command[]::new));
  }

  public long slotOf(Command... commands) throws IOException {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (Command command : commands) {
      payload.writeBytes(CommandCodec.encode(new CommandId(session, ++number, 1), command).array());
    }
    now = now.plusSeconds(1);
    long ms = now.toEpochMilli();
    Batch batch = new Batch(level, ms, knowsTimeOfDay ? ms : 0, Bytes.of(payload.toByteArray()));
    StateSummary before = machine.summary();
    long slot = before.applied() + 1;
    machine.apply(slot, batch);
    states.put(slot, machine.summary());
    OptionalLong checksum = OptionalLong.of(machine.summary().checksum() + checksumError);
    try (LogWriter log = LogWriter.create(folder, slot, "test")) {
      log.append(LogBlock.of(before.chain(), List.of(new ChosenSlot(slot, now, batch, checksum))));
      logs.put(slot, log.file().path());
    }
    return slot;
  }

  /** Writes a snapshot of the present state, and returns its file. */
  public Path snapshot() throws IOException {
    Path file = BackupFiles.snapshot(folder, new RestorePoint(machine.applied(), now));
    try (SnapshotWriter writer = new SnapshotWriter(tables);
        OutputStream out = Files.newOutputStream(file)) {
      for (Optional<Bytes> next = writer.next(); next.isPresent(); next = writer.next()) {
        out.write(next.get().array());
      }
    }
    new Receipt(file, Files.size(file)).write();
    return file;
  }

  /** Records the name of the cluster, as versions after 0.2.0 do. */
  public void name(String cluster) throws IOException {
    BackupFiles.nameHistory(folder, cluster);
  }

  /** Flips a bit of the byte at this offset; a negative one counts from the end. */
  public static void damage(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[Math.floorMod(offset, bytes.length)] ^= 1;
    Files.write(file, bytes);
  }
}
