package synod.process.disks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;
import synod.process.Processes;
import synod.storage.Backups;
import synod.storage.DataDirectory;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * Data directories as replicas have them that applied so many slots, one after the other, and
 * truncated them all. The slots are applied once, without a network and without a sync; each
 * replica gets a directory of its own with a copy of the state.
 */
final class LongAgo implements AutoCloseable {
  private static final int VALUE = 100;
  private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();
  private static final Ballot BALLOT = new Ballot(1, new ReplicaId(1));

  private final Path home;
  private final int keys;

  /** Works in {@code home}; the slots put one key after the other, of so many. */
  LongAgo(Path home, int keys) {
    this.home = home;
    this.keys = keys;
  }

  /** Applies all slots up to this one. */
  void apply(long slots) {
    try (DataDirectory directory = open(home, 1)) {
      KvStateMachine machine = directory.machine();
      for (long slot = machine.applied() + 1; slot <= slots; slot++) {
        machine.apply(slot, batch(slot));
      }
      CompletableFuture<Backups.Result> made = new CompletableFuture<>();
      directory.backups().snapshot(made::complete);
      made.join();
    }
  }

  private Batch batch(long slot) {
    Bytes key = Bytes.utf8("key-" + slot % keys);
    Command put =
        new Command.Call(List.of(Bytes.utf8("set"), key, Bytes.of(noise(slot))), CallLimits.NONE);
    return new Batch(slot, CommandCodec.encode(new CommandId(SESSION, slot, slot), put));
  }

  /** What cannot be compressed, so that the state is as large as it looks. */
  private static byte[] noise(long slot) {
    byte[] value = new byte[VALUE];
    new SplittableRandom(slot).nextBytes(value);
    return value;
  }

  /** Makes the directory of a replica that has applied what was applied so far. */
  void give(int id, Path data) {
    try (DataDirectory own = open(data, id)) {
      vote(own.journal());
    }
    copyState(data);
  }

  private static void vote(Journal journal) {
    journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    journal.promise(BALLOT);
    journal.sync();
  }

  /** A state says nothing of whose it is. */
  private void copyState(Path data) {
    try {
      delete(data.resolve("snapshots"));
      Path from = home.resolve("snapshots");
      for (Path path : all(from)) {
        Files.copy(path, data.resolve("snapshots").resolve(from.relativize(path).toString()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static DataDirectory open(Path path, int id) {
    return DataDirectory.open(
        path,
        Processes.owner("synod", id, Processes.THREE),
        new DataDirectory.Options(
            false,
            0,
            why -> {
              throw new AssertionError(why);
            }));
  }

  /** Deletes what it worked in. */
  @Override
  public void close() {
    try {
      delete(home);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> all(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.sorted().toList();
    }
  }

  private static void delete(Path directory) throws IOException {
    for (Path path : all(directory).stream().sorted(Comparator.reverseOrder()).toList()) {
      Files.delete(path);
    }
  }
}
