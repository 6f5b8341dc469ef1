package synod.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.store.KvStateMachine;
import synod.store.Transfers;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;

/**
 * A closed data directory with at least one file of each kind: several segments of the log, a
 * snapshot, and a snapshot that is half received.
 */
final class FullDirectory {
  static final int SLOTS = 240;

  private static final int SEGMENT = 32 << 10;
  private static final int TRUNCATED = 30;
  private static final int LATER = 300;
  private static final int LARGE = 10;
  private static final Ballot BALLOT = new Ballot(4, new ReplicaId(2));
  private static final Ballot OWN = new Ballot(3, new ReplicaId(3));

  final Path path;
  final Contents contents;

  /** All bytes of the snapshot that is half received. */
  final Bytes incoming;

  private Snapshot announced = new Snapshot(0, 0, 0);

  /** The summary of the state after each slot. */
  final TreeMap<Long, StateSummary> summaries = new TreeMap<>();

  /** Everything that an open data directory returns. */
  record Contents(OfJournal journal, OfState state, Optional<Bytes> snapshot) {
    private static final int PIECE = 100_000;
    private static final ReplicaId MET = new ReplicaId(1);

    /** The part of the log from which the acceptor answers. */
    record OfJournal(
        Ballot promised,
        Ballot own,
        long truncated,
        Optional<Incarnation> met,
        List<Acceptance> accepted) {}

    /** The state from which clients are answered, with its summary and a recount. */
    record OfState(StateSummary summary, StateSummary counted, List<List<Bytes>> records) {}

    static Contents of(DataDirectory data) {
      return new Contents(
          of(data.journal()), of(data.machine(), data.state()), read(data.state().snapshots()));
    }

    static OfJournal of(Journal journal) {
      return new OfJournal(
          journal.promised(),
          journal.ownBallot(),
          journal.truncated(),
          journal.met(MET),
          journal.accepted(1, Integer.MAX_VALUE));
    }

    private static OfState of(KvStateMachine machine, KvStateMachine.Storage state) {
      List<List<Bytes>> records = new ArrayList<>();
      for (Table table : Table.values()) {
        state.tables().scan(table, Bytes.EMPTY, (key, value) -> records.add(List.of(key, value)));
      }
      return new OfState(machine.summary(), machine.audit().counted(), records);
    }

    /** The newest snapshot as a peer receives it; nothing if a piece is missing. */
    static Optional<Bytes> read(Snapshots snapshots) {
      Optional<Snapshot> newest = snapshots.newest();
      if (newest.isEmpty()) {
        return Optional.empty();
      }
      byte[] whole = new byte[Math.toIntExact(newest.get().bytes())];
      for (int at = 0; at < whole.length; ) {
        Optional<Bytes> piece = snapshots.read(newest.get(), at, PIECE);
        if (piece.isEmpty()) {
          return Optional.empty();
        }
        System.arraycopy(piece.get().array(), 0, whole, at, piece.get().size());
        at += piece.get().size();
      }
      return Optional.of(Bytes.of(whole));
    }
  }

  /** Fills the directory. If {@code reopened}, another process then opens and closes it. */
  FullDirectory(Path home, boolean reopened) {
    this.path = home.resolve("full");
    this.incoming = madeElsewhere(home.resolve("other"));
    live(1, SLOTS / 2);
    live(SLOTS / 2 + 1, SLOTS);
    if (reopened) {
      open(path).close();
    }
    Path copy = Directories.copy(path, home.resolve("copy"));
    try (DataDirectory data = open(copy)) {
      this.contents = Contents.of(data);
    }
    Directories.delete(copy);
  }

  /** Opens a directory with a reserve, as the server does. */
  static DataDirectory open(Path path) {
    return DataDirectory.open(path, Directories.OWNER, options());
  }

  private static DataDirectory.Options options() {
    return new DataDirectory.Options(true, 1, why -> {});
  }

  private void live(long from, long to) {
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER, options(), SEGMENT)) {
      KvStateMachine machine = data.machine();
      begin(data.journal());
      for (long slot = from; slot <= to; slot++) {
        data.journal().accept(accepted(slot));
        data.journal().sync();
        if (slot % 50 == 0) {
          data.journal().learn(slot, batch(slot));
        }
        data.journal().apply(slot);
        machine.apply(slot, batch(slot));
        summaries.put(slot, machine.summary());
      }
      if (to < SLOTS) {
        data.backups().snapshot(state -> {});
        data.backups().await();
      } else {
        data.journal().truncate(TRUNCATED);
        data.journal().sync();
        receiveHalf(data.state().snapshots());
        data.backups().await();
      }
    }
  }

  private static void begin(Journal journal) {
    journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    journal.promise(BALLOT);
    journal.makeBallot(OWN);
    journal.meet(new ReplicaId(1), new Incarnation(17, 4));
  }

  static Acceptance accepted(long slot) {
    return new Acceptance(slot, BALLOT, batch(slot));
  }

  /**
   * Puts keys that repeat after some slots, so that the state stays small. Every tenth batch has a
   * large value.
   */
  static Batch batch(long slot) {
    if (slot % LARGE == 0) {
      return Transfers.put(slot, Bytes.utf8("large ".repeat(200) + slot), "large" + slot % 3);
    }
    return Transfers.put(
        slot,
        IntStream.range(0, 16)
            .mapToObj(key -> "a key of some length " + (slot * 7 + key * 31L) % 400)
            .toArray(String[]::new));
  }

  private Bytes madeElsewhere(Path other) {
    try (DataDirectory maker = DataDirectory.open(other, Directories.OWNER)) {
      Directories.fill(maker, LATER);
      maker.machine().snapshots().make();
      maker.backups().await();
      announced = maker.machine().snapshots().newest().orElseThrow();
      return Contents.read(maker.machine().snapshots()).orElseThrow();
    }
  }

  private void receiveHalf(Snapshots to) {
    to.receive(announced);
    to.append(Bytes.of(Arrays.copyOf(incoming.array(), incoming.size() / 2)));
  }

  /** The batches after the applied slot, which the peers have. */
  static List<Batch> after(long applied) {
    return IntStream.rangeClosed((int) applied + 1, SLOTS).mapToObj(FullDirectory::batch).toList();
  }
}
