package synod.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Journal;
import synod.storage.disk.SimulatedDisk;
import synod.storage.disk.SimulatedDisk.Fault;
import synod.storage.files.DurableFiles;
import synod.store.Transfers;
import synod.store.tables.StateSummary;

/**
 * Several short incarnations of one data directory on a {@link SimulatedDisk}. Processes are
 * killed, lose power, have another locale, are started twice, and meet faults of the disk. The seed
 * decides. A run returns nothing, or the name and the text of its failure:
 *
 * <ul>
 *   <li>{@code opens}: each process can open the directory.
 *   <li>{@code keeps}: it finds everything that an earlier one has reported, or answered from.
 *   <li>{@code locks}: a refused second start leaves the lock alone.
 *   <li>{@code ends}: an error of the disk ends the process, and a full disk at a snapshot does
 *       not.
 * </ul>
 */
public final class StorageRun implements LongFunction<List<String>> {
  private static final int PROCESSES = 12;
  private static final int STEPS = 12;
  private static final int SEGMENT = 16 << 10;
  private static final Locale IRAN = Locale.of("fa", "IR");

  @Override
  public List<String> apply(long seed) {
    Locale before = Locale.getDefault();
    try {
      new Lives(seed).run();
      return List.of();
    } catch (Broken e) {
      return List.of(e.invariant, String.valueOf(e.getMessage()));
    } finally {
      Locale.setDefault(before);
    }
  }

  private static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String invariant;

    Broken(String invariant, String message) {
      super(message);
      this.invariant = invariant;
    }
  }

  private static void check(boolean holds, String invariant, Object text) {
    if (!holds) {
      throw new Broken(invariant, text.toString());
    }
  }

  private static final class Lives {
    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private final Path path;
    private final TreeMap<Long, Batch> accepted = new TreeMap<>();
    private final Map<Long, StateSummary> states = new TreeMap<>();
    private Ballot promised = Ballot.NONE;

    Lives(long seed) {
      this.random = new SplittableRandom(seed);
      this.disk = new SimulatedDisk(random);
      this.path = disk.path("/workspace");
    }

    void run() {
      for (int process = 1; process <= PROCESSES; process++) {
        disk.start();
        Locale.setDefault(random.nextBoolean() ? IRAN : Locale.ROOT);
        if (random.nextInt(4) == 0) {
          numberAsInIran();
        }
        live();
      }
    }

    /** Earlier versions used the digits of the locale. */
    private void numberAsInIran() {
      for (String directory : List.of("log", "snapshots", "incoming")) {
        for (Path file : DurableFiles.list(path.resolve(directory))) {
          String[] parts = file.getFileName().toString().split("-", 2);
          String number = parts[0].chars().allMatch(Character::isDigit) ? inPersian(parts[0]) : "";
          if (!number.isEmpty()) {
            String rest = parts.length > 1 ? "-" + parts[1] : "";
            DurableFiles.rename(file, file.resolveSibling(number + rest));
          }
        }
      }
    }

    private static String inPersian(String number) {
      StringBuilder digits = new StringBuilder();
      number.chars().forEach(digit -> digits.append((char) ('۰' + Character.digit(digit, 10))));
      return digits.toString();
    }

    private void live() {
      List<String> fatal = new CopyOnWriteArrayList<>();
      DataDirectory data = open(fatal);
      try {
        new RunningProcess(data, fatal).live();
        if (random.nextInt(4) == 0) {
          data.close();
        }
      } catch (StoreException e) {
        check(!fatal.isEmpty() || disk.hadFault(), "ends", "without a fault: " + e);
      }
      end(data);
    }

    private DataDirectory open(List<String> fatal) {
      try {
        return DataDirectory.open(
            path, Directories.OWNER, new DataDirectory.Options(true, 0, fatal::add), SEGMENT);
      } catch (StoreException e) {
        throw new Broken("opens", String.valueOf(e.getMessage()));
      }
    }

    private void end(DataDirectory data) {
      if (random.nextBoolean()) {
        disk.cutPower();
      } else {
        disk.kill();
      }
      try {
        data.close();
      } catch (StoreException e) {
        // A dead process writes nothing.
        return;
      }
    }

    /** One process on the directory. */
    private final class RunningProcess {
      private final DataDirectory data;
      private final Journal journal;
      private final List<String> fatal;

      RunningProcess(DataDirectory data, List<String> fatal) {
        this.data = data;
        this.journal = data.journal();
        this.fatal = fatal;
      }

      void live() {
        checkWhatIsThere();
        journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
        promise();
        int steps = random.nextInt(STEPS);
        for (int step = 0; step < steps && fatal.isEmpty(); step++) {
          switch (random.nextInt(8)) {
            case 0 -> promise();
            case 1 -> startTwice();
            case 2 -> disk.inject(Fault.Kind.SYNC_FAILS, "/log/");
            case 3 -> snapshot(Optional.empty());
            case 4 -> snapshot(Optional.of(faultOfSnapshot()));
            default -> accept();
          }
        }
      }

      private Fault.Kind faultOfSnapshot() {
        return List.of(Fault.Kind.WRITE_FAILS, Fault.Kind.DISK_IS_FULL, Fault.Kind.DISK_ROTS)
            .get(random.nextInt(3));
      }

      private void checkWhatIsThere() {
        check(data.notes().isEmpty(), "keeps", data.notes());
        check(!journal.promised().isBelow(promised), "keeps", "promised " + journal.promised());
        accepted.tailMap(journal.truncated(), false).forEach(this::checkAccepted);
        StateSummary state = data.machine().summary();
        StateSummary before = states.getOrDefault(state.applied(), state);
        check(state.equals(before), "keeps", state + " and not " + before);
        check(state.equals(data.machine().audit().counted()), "keeps", "checksums of " + state);
        check(state.applied() >= journal.truncated(), "keeps", "applied " + state.applied());
        // The replica answers from what it has found.
        promised = journal.promised();
        journal.accepted(1, Integer.MAX_VALUE).forEach(a -> accepted.put(a.slot(), a.batch()));
      }

      private void checkAccepted(long slot, Batch batch) {
        Optional<Batch> found = journal.accepted(slot).map(Acceptance::batch);
        check(found.equals(Optional.of(batch)), "keeps", "slot " + slot + " is " + found);
      }

      private void promise() {
        Ballot next = journal.promised().next(Directories.OWNER.replica());
        journal.promise(next);
        journal.sync();
        promised = next;
      }

      private void accept() {
        for (int count = random.nextInt(6); count >= 0; count--) {
          long slot = data.machine().applied() + 1;
          Batch batch =
              Transfers.put(slot, "value ".repeat((int) (slot * 37 % 200)), "k" + slot % 9);
          journal.accept(new Acceptance(slot, journal.promised(), batch));
          journal.sync();
          accepted.put(slot, batch);
          journal.apply(slot);
          data.machine().apply(slot, batch);
          states.put(slot, data.machine().summary());
        }
      }

      private void snapshot(Optional<Fault.Kind> fault) {
        fault.ifPresent(kind -> disk.inject(kind, "making.tmp"));
        data.backups().snapshot(result -> {});
        data.backups().await();
        boolean mustEnd = fault.equals(Optional.of(Fault.Kind.WRITE_FAILS));
        check(fatal.isEmpty() != mustEnd, "ends", fault + " of a snapshot: " + fatal);
        if (!mustEnd) {
          journal.truncate(data.machine().applied());
          journal.sync();
        }
      }

      private void startTwice() {
        try {
          DataDirectory.open(path, Directories.OWNER).close();
          throw new Broken("locks", "two processes have the directory");
        } catch (StoreException refused) {
          check(disk.isLocked(path.resolve("lock")), "locks", "the lock is gone: " + refused);
        }
      }
    }
  }
}
