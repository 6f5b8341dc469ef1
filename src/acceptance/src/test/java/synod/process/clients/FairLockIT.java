package synod.process.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.process.Await;
import synod.process.Processes;
import synod.process.Program;

/** Java clients wait in the queue of one lock, while clients and leaders fail. */
@Tag("full")
@Tag("libraries")
final class FairLockIT {
  private static final String LOCK = "fair";

  /** A waiter has to outlast an election on a busy machine. */
  private static final Duration LIVING = Duration.ofSeconds(30);

  private static final Duration DYING = Duration.ofSeconds(6);

  private final Processes processes = new Processes();
  private final List<Integer> running = new ArrayList<>();
  private final List<SynodClient> clients = new ArrayList<>();
  private final List<Program> programs = new ArrayList<>();
  private final TreeMap<Integer, CompletableFuture<HeldLock>> waiting = new TreeMap<>();
  @TempDir private Path directory;
  private HeldLock held;
  private long token;
  private int joined;

  /** Waits for the lock, and keeps it. */
  static final class Waiter {
    public static void main(String[] replicas) throws InterruptedException {
      System.out.println(SynodClient.connect(replicas).lock(LOCK, DYING).acquire().join().token());
      Thread.currentThread().join();
    }
  }

  @AfterEach
  void end() {
    programs.forEach(Program::close);
    clients.forEach(SynodClient::close);
    processes.close();
  }

  @Test
  void waitersGetTheLockInTheOrderOfTheirRequests() throws Exception {
    processes.startThree(directory);
    takeTheLockBefore(50);

    handOverToAll();
  }

  @Test
  void theLockPassesAKilledWaiterAndOutlivesAKilledHolder() throws Exception {
    processes.startThree(directory);
    takeTheLockBefore(1);
    Program killedInTheQueue = joinAsProgram();
    Program killedWithTheLock = joinAsProgram();
    join(2);
    killedInTheQueue.close();
    handOver();

    handOver(() -> requireGreater(killHolder(killedWithTheLock)));

    handOverToAll();
  }

  @Test
  void aWaiterThatGivesUpHoldsUpNoOther() throws Exception {
    processes.startThree(directory);
    takeTheLockBefore(5);
    giveUp(1);
    handOver();

    // It gives up while the lock is on its way to it.
    handOver(() -> giveUp(2));

    handOverToAll();
  }

  @Test
  void aReleaseAtALeaderThatIsCutOffReachesTheNextWaiter() throws Exception {
    processes.startIn(directory);
    takeTheLockBefore(10);
    int cut = cutOffLeader();

    handOver();

    processes.synod(cut, "HEAL");
    processes.awaitSettled(Processes.ALL);
    handOverToAll();
  }

  @Test
  void theQueueOutlivesTwoLeadersThatDieDuringHandOvers() throws Exception {
    processes.startIn(directory);
    takeTheLockBefore(10);

    for (int i = 0; i < 2; i++) {
      Integer leader = processes.awaitLeader(running);
      handOver(() -> processes.process(leader).kill());
      running.remove(leader);
      handOver();
    }

    handOverToAll();
  }

  private void takeTheLockBefore(int waiters) throws Exception {
    running.addAll(processes.ids());
    held = acquire().get(LIVING.toSeconds(), SECONDS);
    token = held.token();
    join(waiters);
  }

  private void giveUp(int waiter) {
    assertTrue(waiting.remove(waiter).cancel(false));
  }

  private void handOverToAll() throws Exception {
    while (!waiting.isEmpty()) {
      handOver();
    }
    assertEquals(0, queued());
  }

  private void handOver() throws Exception {
    handOver(() -> {});
  }

  /** Releases the lock, and checks that it reaches the first waiter with a greater token. */
  private void handOver(Runnable afterRelease) throws Exception {
    assertTrue(held.isHeld());
    waiting.forEach((i, later) -> assertFalse(later.isDone(), i + " has the lock too"));
    held.close();
    afterRelease.run();
    held = awaitFirst();
    waiting.pollFirstEntry();
    requireGreater(held.token());
  }

  /** It still takes the release, and proposes a hand-over that no quorum sees. */
  private int cutOffLeader() {
    int leader = processes.awaitLeader(running);
    processes.others(leader).forEach(id -> processes.synod(leader, "CUT", id.toString()));
    return leader;
  }

  /** The timeout is shorter than a waiter that has given up could hold up the next one. */
  private HeldLock awaitFirst() throws InterruptedException, ExecutionException {
    try {
      return waiting.firstEntry().getValue().get(LIVING.toSeconds() / 2, SECONDS);
    } catch (TimeoutException e) {
      List<Integer> done = waiting.keySet().stream().filter(i -> waiting.get(i).isDone()).toList();
      throw new AssertionError(
          waiting.firstKey() + " waits; " + done + " do not\n" + processes.lastLines(), e);
    }
  }

  private void requireGreater(long next) {
    assertTrue(next > token, next + " follows " + token);
    token = next;
  }

  /** Each client begins at a random one. */
  private String[] replicas() {
    return processes.addresses().split(",", -1);
  }

  private CompletableFuture<HeldLock> acquire() {
    SynodClient client = SynodClient.connect(replicas());
    clients.add(client);
    return client.lock(LOCK, LIVING).acquire();
  }

  /** Waiters are numbered in the order of the queue, from 0. */
  private void join(int waiters) {
    for (int i = 0; i < waiters; i++) {
      waiting.put(joined, acquire());
      awaitQueued();
    }
  }

  private Program joinAsProgram() {
    Program program =
        Program.start(Waiter.class, directory.resolve("waiter-" + joined), replicas());
    programs.add(program);
    awaitQueued();
    return program;
  }

  private void awaitQueued() {
    joined++;
    Await.closely(joined + " wait", () -> queued() == joined, processes::lastLines);
  }

  private long queued() {
    try (Jedis jedis = processes.connect(running.get(0))) {
      jedis.exists(LOCK); // the replica catches up for a read
      return Long.parseLong(jedis.info("clients").replaceAll("(?s).*lock_waiters:(\\d+).*", "$1"));
    }
  }

  /** Returns its token. */
  private long killHolder(Program holder) {
    Await.closely("it has the lock", () -> !holder.lines().isEmpty(), processes::lastLines);
    assertFalse(waiting.firstEntry().getValue().isDone());
    holder.close();
    return Long.parseLong(holder.lines().get(0));
  }
}
