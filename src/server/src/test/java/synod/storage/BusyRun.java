package synod.storage;

import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Semaphore;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Journal;
import synod.store.KvStateMachine;
import synod.store.Transfers;

/**
 * A replica that accepts, applies, truncates, makes snapshots and serves its log at once, until it
 * is killed. It continues with the directory of an earlier run, and reports what is durable.
 */
final class BusyRun {
  static final int SEGMENT_BYTES = 16 << 10;

  /** How far the acceptor may be ahead of the learner. */
  private static final int WINDOW = 200;

  private static final int PAGE_BYTES = 4_000;

  private final Journal journal;
  private final KvStateMachine machine;
  private final long seed;
  private final Semaphore room;
  private final Semaphore accepted;

  private BusyRun(DataDirectory data, long seed) {
    this.journal = data.journal();
    this.machine = data.machine();
    this.seed = seed;
    int open = Math.toIntExact(Math.max(0, journal.highest() - machine.applied()));
    this.room = new Semaphore(WINDOW - open);
    this.accepted = new Semaphore(open);
  }

  static Batch chosen(long slot) {
    return Transfers.put(slot, "key" + slot % 500);
  }

  /** In some slots the batch of a leader was accepted that was replaced before it was chosen. */
  static Batch accepted(long slot) {
    return wasReplaced(slot) ? Transfers.put(slot, "another") : chosen(slot);
  }

  private static boolean wasReplaced(long slot) {
    return slot % 10 == 3;
  }

  /** The arguments are a data directory and a seed. */
  public static void main(String[] arguments) {
    var options = new DataDirectory.Options(true, 0, BusyRun::fail);
    Path path = Path.of(arguments[0]);
    DataDirectory data = DataDirectory.open(path, Directories.OWNER, options, SEGMENT_BYTES);
    new BusyRun(data, Long.parseLong(arguments[1])).start();
  }

  private static void fail(String why) {
    System.out.println("wrong: " + why);
    Runtime.getRuntime().halt(1);
  }

  private interface Step {
    void run(Random random) throws InterruptedException;
  }

  private void start() {
    loop(this::accept);
    loop(this::apply);
    loop(this::read);
  }

  private void loop(Step step) {
    Random random = new Random(seed);
    Thread thread =
        new Thread(() -> {
          while (true) {
            try {
              step.run(random);
            } catch (InterruptedException | RuntimeException e) {
              fail(e.toString());
            }
          }
        });
    thread.start();
  }

  /** Some slots with one sync, sometimes at a higher ballot. */
  private void accept(Random random) throws InterruptedException {
    int slots = 1 + random.nextInt(6);
    room.acquire(slots);
    Ballot ballot = journal.promised();
    if (ballot.equals(Ballot.NONE) || random.nextInt(20) == 0) {
      ballot = ballot.next(Directories.OWNER.replica());
      journal.promise(ballot);
    }
    long last = Math.max(journal.highest(), journal.applied()) + slots;
    for (long slot = last - slots + 1; slot <= last; slot++) {
      journal.accept(new Acceptance(slot, ballot, accepted(slot)));
    }
    journal.sync();
    accepted.release(slots);
    System.out.println("durable " + last + " " + ballot.round() + ".");
  }

  private void apply(Random random) throws InterruptedException {
    accepted.acquire();
    long slot = machine.applied() + 1;
    if (wasReplaced(slot) || random.nextInt(4) == 0) {
      journal.learn(slot, chosen(slot));
    }
    journal.apply(slot);
    machine.apply(slot, chosen(slot));
    room.release();
    if (random.nextInt(300) == 0) {
      machine.snapshots().make();
    }
    if (random.nextInt(50) == 0) {
      journal.truncate(Math.max(journal.truncated(), slot - random.nextInt(400)));
    }
  }

  private void read(Random random) {
    long slot = journal.truncated() + 1 + random.nextInt(100);
    for (Batch batch : journal.applied(slot, PAGE_BYTES)) {
      if (!batch.equals(chosen(slot))) {
        fail("the log has " + batch + " in slot " + slot);
      }
      slot++;
    }
  }
}
