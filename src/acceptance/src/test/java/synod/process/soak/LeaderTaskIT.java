package synod.process.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.process.soak.Competitor.TERM;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.examples.FencedStorage;
import synod.examples.FencedStorage.Write;
import synod.fixtures.Seed;
import synod.process.Await;
import synod.process.Processes;

/**
 * Five processes compete for the task of a leader, through one fault after the other. The
 * <em>owner</em> is the process that runs the task. {@code -Dtask.seconds=3600} makes an hour of
 * it.
 */
@Tag("soak")
final class LeaderTaskIT {
  private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("task.seconds", 600));

  /** Longer than the default timeout of the client. */
  private static final long OUTAGE_MS = 35_000;

  private final Random random = new Random(Seed.ofThisRun().value());
  private final Processes replicas = new Processes();
  private final Map<String, Competitor> competitors = new TreeMap<>();
  private final LeaderWrites writes = new LeaderWrites();
  private final FencedStorage storage = new FencedStorage(writes::add);
  private final List<String> violations = new ArrayList<>();

  private enum Fault {
    KILL_OWNER,
    PAUSE_OWNER,
    PAUSE_ALL_COMPETITORS,
    DISCONNECT_OWNER,
    DELAY_REQUESTS_OF_OWNER,
    KILL_REPLICA_OF_OWNER,
    PAUSE_REPLICA_OF_OWNER,
    CUT_OFF_REPLICA_OF_OWNER,
    PAUSE_LEADING_REPLICA,
    KILL_ALL_REPLICAS
  }

  LeaderTaskIT() throws IOException {}

  @AfterEach
  void end() throws IOException {
    for (Competitor competitor : competitors.values()) {
      competitor.close();
    }
    replicas.close();
    storage.close();
  }

  @Test
  void ownersNeverInterleaveAndOneLeadsWithinTwoTermsOfEachFault(@TempDir Path directory)
      throws IOException, InterruptedException {
    System.out.println("task: " + LENGTH.toSeconds() + " s; " + Seed.ofThisRun().howToRepeat());
    replicas.startIn(directory);
    for (String name : List.of("a", "b", "c", "d", "e")) {
      competitors.put(name, new Competitor(name, replicas, storage.address()));
    }
    awaitRecovery(System.nanoTime());

    List<Fault> round = new ArrayList<>();
    long began = System.nanoTime();
    while (System.nanoTime() - began < LENGTH.toNanos()) {
      if (round.isEmpty()) {
        Collections.addAll(round, Fault.values());
      }
      check(round.remove(random.nextInt(round.size())));
    }

    assertEquals(List.of(), violations);
    List<Write> owners = writes.owners();
    assertTrue(owners.size() > 1, "no fault has changed the owner");
    assertEquals(
        owners.size(), owners.stream().map(Write::token).distinct().count(), owners::toString);
  }

  private void check(Fault fault) throws InterruptedException {
    Write before = writes.last();
    int refusedBefore = storage.refusals();
    long began = System.nanoTime();
    inject(fault, competitors.get(before.text()));
    long ended = System.nanoTime();
    Duration recovery = awaitRecovery(ended);
    int refused = storage.refusals() - refusedBefore;

    String result =
        String.format(
            Locale.ROOT,
            "%s for %d ms: %s owner after %d ms, longest gap %d ms, %d writes refused",
            fault,
            Duration.ofNanos(ended - began).toMillis(),
            writes.last().equals(before) ? "same" : "new",
            recovery.toMillis(),
            writes.longestGap(began).toMillis(),
            refused);
    System.out.println("task: " + result);
    // A pause can fall between the check of the leadership and one write.
    int maxRefused = fault == Fault.PAUSE_OWNER || fault == Fault.PAUSE_ALL_COMPETITORS ? 1 : 0;
    if (refused > maxRefused || recovery.compareTo(TERM.multipliedBy(2)) > 0) {
      violations.add(result);
    }
  }

  /** Returns when the fault has ended. */
  private void inject(Fault fault, Competitor owner) throws InterruptedException {
    int used = owner.replicaInUse();
    switch (fault) {
      case KILL_OWNER -> {
        owner.program().close();
        owner.start();
      }
      case PAUSE_OWNER -> forAWhile(owner.program()::pause, owner.program()::resume);
      case PAUSE_ALL_COMPETITORS ->
          forAWhile(
              () -> competitors.values().forEach(one -> one.program().pause()),
              () -> competitors.values().forEach(one -> one.program().resume()));
      case DISCONNECT_OWNER -> forAWhile(owner::disconnect, owner::heal);
      case DELAY_REQUESTS_OF_OWNER -> forAWhile(owner::delayRequests, owner::heal);
      case KILL_REPLICA_OF_OWNER ->
          forAWhile(replicas.process(used)::kill, () -> replicas.start(used));
      case PAUSE_REPLICA_OF_OWNER -> pauseReplica(used);
      case CUT_OFF_REPLICA_OF_OWNER ->
          forAWhile(() -> replicas.cutOff(used), () -> replicas.synod(used, "HEAL"));
      case PAUSE_LEADING_REPLICA -> pauseReplica(replicas.awaitLeader(Processes.ALL));
      case KILL_ALL_REPLICAS -> outage();
    }
  }

  private void pauseReplica(int id) throws InterruptedException {
    forAWhile(replicas.process(id)::pause, replicas.process(id)::resume);
  }

  /** From half a term to two terms. */
  private void forAWhile(Runnable fault, Runnable repair) throws InterruptedException {
    fault.run();
    Thread.sleep(random.nextLong(TERM.toMillis() / 2, TERM.toMillis() * 2));
    repair.run();
  }

  /** It ends when the first replica answers a read. */
  private void outage() throws InterruptedException {
    replicas.killAllAtOnce();
    Thread.sleep(OUTAGE_MS);
    Processes.ALL.forEach(replicas::start);
    Await.until(
        "the store serves",
        () ->
            Processes.ALL.stream()
                .anyMatch(id -> replicas.serves(id) && replicas.statusAfterARead(id).isPresent()),
        replicas::lastLines);
  }

  /** Waits until one process leads and all others campaign. Returns how long the first took. */
  private Duration awaitRecovery(long since) {
    Duration[] time = new Duration[1];
    Await.until(
        "a process leads for a term",
        () -> writes.timeToStableLeader(since).map(found -> time[0] = found).isPresent(),
        this::lastLines);
    try (Jedis jedis = replicas.connect(replicas.awaitSettled(Processes.ALL))) {
      String waiters = "lock_waiters:" + (competitors.size() - 1);
      Await.until(
          "all others campaign",
          () -> jedis.info("clients").lines().anyMatch(waiters::equals),
          this::lastLines);
    }
    return time[0];
  }

  private String lastLines() {
    return competitors.values().stream()
        .map(one -> one.program().lastLines())
        .collect(Collectors.joining("\n", "", "\n" + replicas.lastLines()));
  }
}
