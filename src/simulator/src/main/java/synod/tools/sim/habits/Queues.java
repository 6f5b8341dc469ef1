package synod.tools.sim.habits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;

/** Workers that wait for jobs. */
final class Queues {
  /** In microseconds: longer than the server needs to take the machine of a worker for silent. */
  private static final long SILENT = 4_500_000;

  /** Long enough for a request to arrive, and for the replica to confirm its state. */
  private static final long SETTLED = 300_000;

  private Queues() {}

  /**
   * Workers take large jobs at the same moment. The jobs fill half of the memory for clients at
   * most: a slot may give out 2 MiB, which is all of it in the smallest simulated heap.
   */
  static void largeJobs(Program program) {
    String queue = program.key("jobs");
    List<BlockingClient> workers = program.connect(program.between(5, 30));
    String job = Program.value(1, Math.min(200_000, 2 * program.volume() / workers.size()));
    BlockingClient producer = program.connectElsewhere();
    workers.forEach(worker -> producer.call("RPUSH", queue, job));
    for (BlockingClient worker : workers) {
      worker.send("BLPOP", queue, "0");
      worker.readInBackground();
    }
    workers.forEach(worker -> worker.expectItems(queue, job));
  }

  /**
   * The jobs are there when a pause releases all workers at once, and a client of any replica takes
   * some meanwhile. The workers that get none time out.
   */
  static void fewerJobsThanWorkers(Program program) {
    String queue = program.key("jobs");
    int count = program.between(0, 3) == 0 ? program.between(2, 10) : program.between(140, 200);
    List<String> jobs = IntStream.range(1, count).mapToObj(i -> "job" + i).sorted().toList();
    BlockingClient rival = program.connectElsewhere();
    List<BlockingClient> workers = program.connect(count);
    rival.call(Stream.concat(Stream.of("RPUSH", queue), jobs.stream()).toArray(String[]::new));
    BlockingClient operator = program.connect();
    operator.ok("CLIENT", "PAUSE", "10000", "WRITE");
    workers.forEach(worker -> worker.send("BLPOP", queue, "0.2"));
    program.pass(SETTLED);
    // If the rival is first in the log, the pops that wait for their attempt find their jobs gone.
    boolean isRivalFirst = program.between(0, 3) > 0;
    if (!isRivalFirst) {
      operator.ok("CLIENT", "UNPAUSE");
    }
    rival.send("LPOP", queue, "" + count / 2);
    if (isRivalFirst) {
      rival.flush();
      operator.ok("CLIENT", "UNPAUSE");
    }
    List<String> taken = new ArrayList<>();
    Reply.itemsOf(rival.reply()).forEach(job -> taken.add(Replies.text(job)));
    workers.forEach(worker -> taken.add(Replies.text(worker.reply(), 1)));
    taken.removeIf(String::isEmpty);
    Collections.sort(taken);
    Invariant.check(
        taken.equals(jobs), "I37: the workers get %s of %s jobs", taken.size(), jobs.size());
  }

  /** Consumers of a group go right after their requests. The next entry is for one that stays. */
  static void goneConsumer(Program program) {
    String stream = program.key("stream");
    BlockingClient producer = program.connect();
    producer.ok("XGROUP", "CREATE", stream, "group", "$", "MKSTREAM");
    for (BlockingClient gone : program.connect(3)) {
      gone.send("XREADGROUP", "GROUP", "group", "gone", "BLOCK", "0", "STREAMS", stream, ">");
      gone.flush();
      gone.close();
    }
    program.pass(SETTLED);
    producer.send("XINFO", "CONSUMERS", stream, "group");
    producer.expectItems();
    producer.call("XADD", stream, "1-1", "job", "first");
    Reply read =
        program
            .connect()
            .call("XREADGROUP", "GROUP", "group", "present", "BLOCK", "0", "STREAMS", stream, ">");
    Invariant.check(
        Replies.show(read).contains("first"), "I37: a consumer gets %s", Replies.show(read));
  }

  /** The machine of the first worker vanishes, which closes no connection. */
  static void vanishedWorker(Program program) {
    String queue = program.key("jobs");
    BlockingClient vanished = program.connect();
    vanished.send("BRPOP", queue, "0");
    program.pass(SETTLED);
    vanished.wire().setSilent(true);
    BlockingClient present = program.connect();
    present.send("BRPOP", queue, "0");
    program.pass(SILENT);
    program.connectElsewhere().call("LPUSH", queue, "job");
    present.expectItems(queue, "job");
  }
}
