package synod.tools.offline.migrate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;

/**
 * A data directory of commit d908e0a. It is locked, so that no replica can start on it meanwhile.
 *
 * <pre>
 *   DATA/identity, lock, fence.1, fence.2
 *   DATA/journal    the log:  default    "promised", "own": ballot; "truncated", "syncs": 8 bytes;
 *                                        "met" and a replica (4): directory (8), incarnation (8)
 *                             accepted   slot (8): ballot, time (8), commands
 *   DATA/state/N    the state; only the one with the highest number counts
 *   a ballot        round (8), replica (4)
 * </pre>
 */
final class OldDirectory {
  private static final List<String> LOG_TABLES = List.of("default", "accepted");
  static final List<String> STATE_TABLES =
      List.of("default", "state", "data", "expiry", "sessions", "clients", "answers");

  private final Path path;
  private final OldIdentity identity;
  private final OldDatabase.Opener databases;

  /** The lock lasts as long as this is reachable. */
  @SuppressWarnings("UnusedVariable")
  private final Optional<FileChannel> lock;

  /**
   * What the log says of itself.
   *
   * @param truncated the last slot whose batch is gone
   * @param met the last process of each other replica that this one has heard
   */
  record Log(OldBounds.Position position, long truncated, Map<ReplicaId, Incarnation> met) {}

  private OldDirectory(Path path, OldDatabase.Opener databases, Optional<FileChannel> lock) {
    this.path = path;
    this.identity = OldIdentity.read(path);
    this.databases = databases;
    this.lock = lock;
  }

  /**
   * Locks the directory and reads its identity.
   *
   * @throws StoreException if a replica runs on it, or if it is not of commit d908e0a
   */
  static OldDirectory open(Path path, OldDatabase.Opener databases) {
    return new OldDirectory(path, databases, lock(path.resolve("lock")));
  }

  /** A shared lock needs no right to write. The operating system releases it with the process. */
  private static Optional<FileChannel> lock(Path file) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      FileChannel channel = FileChannel.open(file);
      if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
        channel.close();
        throw new StoreException("a replica runs on " + file.getParent() + ": stop it first");
      }
      return Optional.of(channel);
    } catch (IOException e) {
      throw new StoreException("cannot lock " + file + ": " + e.getMessage(), e);
    }
  }

  OldIdentity identity() {
    return identity;
  }

  /** Opens the newest state. */
  OldDatabase openState() {
    try (Stream<Path> states = Files.list(path.resolve("state"))) {
      Path newest =
          states
              .filter(state -> state.getFileName().toString().matches("\\d{1,9}"))
              .max(Comparator.comparingInt(s -> Integer.parseInt(s.getFileName().toString())))
              .orElseThrow(() -> new StoreException(path + " has no state"));
      return open(newest, STATE_TABLES);
    } catch (IOException e) {
      throw new StoreException(path + " has no state", e);
    }
  }

  Log log() {
    try (OldDatabase database = openLog()) {
      Map<String, ByteBuffer> values = new TreeMap<>();
      Map<ReplicaId, Incarnation> met = new TreeMap<>();
      database.scan(
          "default",
          Bytes.EMPTY,
          (key, value) -> {
            ByteBuffer content = ByteBuffer.wrap(value.array());
            if (key.utf8().startsWith("met")) {
              ReplicaId replica =
                  new ReplicaId(ByteBuffer.wrap(key.array()).getInt("met".length()));
              met.put(replica, new Incarnation(content.getLong(), content.getLong()));
            } else {
              values.put(key.utf8(), content);
            }
            return true;
          });
      long truncated = number(values, "truncated");
      long[] highest = {truncated};
      accepted(database, truncated, accepted -> highest[0] = accepted.slot());
      return new Log(
          new OldBounds.Position(
              number(values, "syncs"),
              ballot(values, "promised"),
              ballot(values, "own"),
              highest[0]),
          truncated,
          met);
    }
  }

  private static long number(Map<String, ByteBuffer> values, String name) {
    return Optional.ofNullable(values.get(name)).map(ByteBuffer::getLong).orElse(0L);
  }

  private static Ballot ballot(Map<String, ByteBuffer> values, String name) {
    return Optional.ofNullable(values.get(name)).map(OldBounds::ballot).orElse(Ballot.NONE);
  }

  private OldDatabase openLog() {
    return open(path.resolve("journal"), LOG_TABLES);
  }

  private OldDatabase open(Path database, List<String> tables) {
    WriteAheadLogs.check(database);
    return databases.open(database, tables);
  }

  /** Reads all that the acceptor has accepted after a slot. */
  void accepted(long after, Consumer<ChosenSlots.Accepted> reader) {
    try (OldDatabase database = openLog()) {
      accepted(database, after, reader);
    }
  }

  private static void accepted(OldDatabase log, long after, Consumer<ChosenSlots.Accepted> reader) {
    Bytes from = Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(after + 1).array());
    log.scan(
        "accepted",
        from,
        (slot, value) -> {
          reader.accept(accepted(slot, value));
          return true;
        });
  }

  private static ChosenSlots.Accepted accepted(Bytes slot, Bytes value) {
    ByteBuffer from = ByteBuffer.wrap(value.array());
    Ballot ballot = OldBounds.ballot(from);
    long time = from.getLong();
    byte[] commands = new byte[from.remaining()];
    from.get(commands);
    return new ChosenSlots.Accepted(
        ByteBuffer.wrap(slot.array()).getLong(),
        ballot,
        ChosenSlots.batch(time, Bytes.of(commands)));
  }

  /**
   * Returns why the acceptor may have said more than its log holds. Such a log still helps, but
   * does not count for a quorum.
   */
  Optional<String> doubt(Log log) {
    Optional<OldBounds> bounds = OldBounds.read(path);
    if (bounds.isEmpty() || bounds.get().directory() != identity.last().directory()) {
      return Optional.of("it has no bounds of its own");
    }
    if (!bounds.get().isOfVoter()) {
      return Optional.of("it was quarantined, or has never voted");
    }
    return log.position().isBehind(bounds.get().floor())
        ? Optional.of("its disk has lost some of the log")
        : Optional.empty();
  }

  /** Whether the other log knows a later process of this replica: then this is an old copy. */
  boolean isOlderThan(Log other) {
    return Optional.ofNullable(other.met().get(identity.replica()))
        .filter(met ->
            met.directory() != identity.last().directory()
                || met.number() > identity.last().number())
        .isPresent();
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
