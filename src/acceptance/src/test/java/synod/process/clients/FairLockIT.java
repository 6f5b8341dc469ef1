package synod.process.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

/**
 * Fifty Java clients at five replicas wait for one lock. Two of them are killed, two give up, one
 * leader is cut off, and two are killed.
 */
@Tag("full")
@Tag("libraries")
final class FairLockIT {
  private static final String LOCK = "fair";
  private static final int WAITERS = 50;
  private static final int KILLED_IN_THE_QUEUE = 1;
  private static final int KILLED_WITH_THE_LOCK = 2;
  private static final int GIVES_UP_EARLY = 10;
  private static final int GIVES_UP_AT_ITS_HAND_OVER = 20;
  private static final int RELEASE_TO_A_CUT_LEADER = 3;
  private static final List<Integer> RELEASE_TO_A_DYING_LEADER = List.of(5, 30);

  /** A waiter has to outlast an election on a busy machine. */
  private static final Duration LIVING = Duration.ofSeconds(30);

  private static final Duration DYING = Duration.ofSeconds(6);

  private final Processes processes = new Processes();
  private final List<Integer> running = new ArrayList<>(Processes.ALL);
  private final List<SynodClient> clients = new ArrayList<>();
  private final Map<Integer, Program> programs = new TreeMap<>();
  private final TreeMap<Integer, CompletableFuture<HeldLock>> waiting = new TreeMap<>();

  /** Waits for the lock, and keeps it. */
  static final class Waiter {
    public static void main(String[] replicas) throws InterruptedException {
      System.out.println(SynodClient.connect(replicas).lock(LOCK, DYING).acquire().join().token());
      Thread.currentThread().join();
    }
  }

  @AfterEach
  void end() {
    programs.values().forEach(Program::close);
    clients.forEach(SynodClient::close);
    processes.close();
  }

  @Test
  void waitersGetTheLockInTheOrderOfTheirRequests(@TempDir Path directory) throws Exception {
    processes.startIn(directory);
    processes.awaitSettled(Processes.ALL);
    HeldLock held = acquire().get(LIVING.toSeconds(), SECONDS);
    for (int i = 0; i < WAITERS; i++) {
      join(i, directory);
    }
    assertTrue(waiting.remove(GIVES_UP_EARLY).cancel(false));
    programs.get(KILLED_IN_THE_QUEUE).close();

    long token = held.token();
    for (int last = -1; !waiting.isEmpty(); last = waiting.pollFirstEntry().getKey()) {
      assertTrue(held.isHeld());
      waiting.forEach((i, later) -> assertFalse(later.isDone(), i + " has the lock too"));
      int leader = RELEASE_TO_A_DYING_LEADER.contains(last) ? processes.awaitLeader(running) : 0;
      int cut = last == RELEASE_TO_A_CUT_LEADER ? cutOffLeader() : 0;
      held.close();
      if (last == KILLED_IN_THE_QUEUE - 1) {
        token = requireGreater(killHolder(programs.get(KILLED_WITH_THE_LOCK)), token);
      } else if (last == GIVES_UP_AT_ITS_HAND_OVER - 1) {
        assertTrue(waiting.remove(GIVES_UP_AT_ITS_HAND_OVER).cancel(false));
      } else if (leader > 0) {
        processes.process(leader).kill();
        running.remove(Integer.valueOf(leader));
      }
      // A waiter that has given up would hold the next one up for longer.
      held = awaitFirst();
      token = requireGreater(held.token(), token);
      if (cut > 0) {
        processes.synod(cut, "HEAL");
        processes.awaitSettled(Processes.ALL);
      }
    }

    assertEquals(0, queued());
  }

  /** It still takes the release, and proposes a hand-over that no quorum sees. */
  private int cutOffLeader() {
    int leader = processes.awaitLeader(running);
    processes.others(leader).forEach(id -> processes.synod(leader, "CUT", id.toString()));
    return leader;
  }

  private HeldLock awaitFirst() throws InterruptedException, ExecutionException {
    try {
      return waiting.firstEntry().getValue().get(LIVING.toSeconds() / 2, SECONDS);
    } catch (TimeoutException e) {
      List<Integer> done = waiting.keySet().stream().filter(i -> waiting.get(i).isDone()).toList();
      throw new AssertionError(
          waiting.firstKey() + " waits; " + done + " do not\n" + processes.lastLines(), e);
    }
  }

  private static long requireGreater(long token, long before) {
    assertTrue(token > before, token + " follows " + before);
    return token;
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

  private void join(int waiter, Path directory) {
    if (waiter == KILLED_IN_THE_QUEUE || waiter == KILLED_WITH_THE_LOCK) {
      Path output = directory.resolve("waiter-" + waiter);
      programs.put(waiter, Program.start(Waiter.class, output, replicas()));
    } else {
      waiting.put(waiter, acquire());
    }
    Await.closely(waiter + " waits", () -> queued() == waiter + 1, processes::lastLines);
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
