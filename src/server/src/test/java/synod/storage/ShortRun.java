package synod.storage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Journal;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.Snapshots.Stage;
import synod.store.KvStateMachine;
import synod.store.Transfers;

/**
 * A short incarnation of a replica on its data directory: it votes, applies, makes a snapshot,
 * truncates, installs the snapshot of a peer and votes again. It reports each step when it is
 * durable, as an acceptor does. It continues with the directory of an earlier run.
 */
final class ShortRun {
  private static final int VOTES = 3;
  private static final long CLUSTER_ID = 7;

  private final Journal journal;
  private final Backups backups;
  private final KvStateMachine machine;
  private final Offer offer;
  private final Consumer<String> report;

  /**
   * A snapshot that another replica offers. It lies in two files, so that a new process can read
   * it.
   */
  record Offer(Snapshot name, Path bytes) {
    static final long SLOT = 300;

    private static final int PIECE = 16 << 10;

    /** Makes a snapshot in the directory of another replica. */
    static void make(Path directory) {
      try (DataDirectory maker =
          DataDirectory.open(directory.resolve("maker"), Directories.OWNER)) {
        Directories.fill(maker, SLOT);
        Snapshots snapshots = maker.machine().snapshots();
        snapshots.make();
        maker.backups().await();
        Snapshot made = snapshots.newest().orElseThrow();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (all.size() < made.bytes()) {
          all.writeBytes(snapshots.read(made, all.size(), PIECE).orElseThrow().array());
        }
        String name = made.slot() + " " + made.id() + " " + made.bytes();
        Files.writeString(directory.resolve("name"), name);
        Files.write(directory.resolve("bytes"), all.toByteArray());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    static Offer in(Path directory) {
      try {
        List<Long> name =
            Arrays.stream(Files.readString(directory.resolve("name")).split(" ", -1))
                .map(Long::valueOf)
                .toList();
        return new Offer(
            new Snapshot(name.get(0), name.get(1), name.get(2)), directory.resolve("bytes"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Sends the missing pieces. {@code await} returns when the sent pieces are written. */
    void sendTo(Snapshots to, Runnable await) {
      if (!to.incoming().filter(name::equals).isPresent()) {
        to.receive(name);
      }
      byte[] all = read();
      while (to.stage() == Stage.RECEIVING) {
        int from = (int) to.received();
        to.append(Bytes.of(Arrays.copyOfRange(all, from, Math.min(from + PIECE, all.length))));
        await.run();
      }
    }

    private byte[] read() {
      try {
        return Files.readAllBytes(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private ShortRun(DataDirectory data, Offer offer, Consumer<String> report) {
    this.journal = data.journal();
    this.backups = data.backups();
    this.machine = data.machine();
    this.offer = offer;
    this.report = report;
  }

  /** Runs once. The arguments are a data directory and the directory of an offer. */
  public static void main(String[] arguments) {
    DataDirectory.Options options = new DataDirectory.Options(true, 1, ShortRun::exit);
    Path path = Path.of(arguments[0]);
    try {
      DataDirectory data = DataDirectory.open(path, Directories.OWNER, options);
      Runtime.getRuntime().addShutdownHook(new Thread(data::close));
      run(data, Offer.in(Path.of(arguments[1])), System.out::println);
      data.close();
    } catch (StoreException e) {
      exit(String.valueOf(e.getMessage()));
    }
  }

  private static void exit(String why) {
    System.out.println("ended " + why);
    new Thread(() -> System.exit(1)).start();
  }

  static void run(DataDirectory data, Offer offer, Consumer<String> report) {
    report.accept("incarnation " + data.incarnation().number());
    data.setClusterId(CLUSTER_ID);
    new ShortRun(data, offer, report).run();
    report.accept("done 1");
  }

  private void run() {
    journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    report.accept("voting 1");
    vote();
    machine.snapshots().make();
    truncate();
    if (machine.applied() < Offer.SLOT) {
      installOffer();
    }
    vote();
  }

  private void vote() {
    Ballot ballot = journal.promised().next(Directories.OWNER.replica());
    journal.promise(ballot);
    journal.makeBallot(ballot);
    journal.sync();
    report.accept("promised " + ballot.round());
    long last = Math.max(journal.highest(), machine.applied()) + VOTES;
    for (long slot = machine.applied() + 1; slot <= last; slot++) {
      journal.accept(new Acceptance(slot, ballot, batch(slot)));
      journal.sync();
      report.accept("accepted " + slot);
      journal.apply(slot);
      machine.apply(slot, batch(slot));
    }
  }

  static Batch batch(long slot) {
    return Transfers.put(slot, "key" + slot % 3);
  }

  private void truncate() {
    backups.await();
    journal.truncate(machine.applied());
    journal.sync();
    report.accept("truncated " + journal.truncated());
  }

  private void installOffer() {
    Snapshots snapshots = machine.snapshots();
    offer.sendTo(snapshots, backups::await);
    Invariant.check(snapshots.stage() == Stage.SOUND, "%s", snapshots.stage());
    machine.install();
    journal.install(machine.applied());
    report.accept("installed " + machine.applied());
    truncate();
  }
}
