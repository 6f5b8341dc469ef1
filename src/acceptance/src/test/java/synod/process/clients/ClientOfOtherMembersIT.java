package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.process.Await;
import synod.process.Processes;
import synod.process.Threads;

/** A Java client outlives all replicas that it was given. */
@Tag("full")
@Tag("libraries")
final class ClientOfOtherMembersIT {
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final List<Integer> GIVEN = List.of(1, 2, 3);
  private static final List<Integer> NEWCOMERS = List.of(4, 5);
  private static final long ENOUGH = 50;

  private final Processes processes = new Processes();
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final AtomicLong added = new AtomicLong();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

  @Test
  void keepsALockAndWritesWhileAllItsReplicasAreReplaced(@TempDir Path directory) {
    try (processes) {
      processes.startOnly(directory, GIVEN);
      try (SynodClient client = client()) {
        HeldLock lock = client.lock("lock", LEASE).acquire().join();
        lock.onLost(() -> failures.add("the lock was lost"));
        Thread writer = new Thread(() -> add(client));
        writer.start();
        awaitWrites();

        Path all = processes.configure("all", Processes.ALL, "");
        List<String> add = new ArrayList<>(List.of("ADD"));
        for (int newcomer : NEWCOMERS) {
          processes.join(newcomer, all);
          add.add("" + newcomer);
          add.addAll(processes.address(newcomer));
        }
        awaitChange(1, add);
        processes.awaitSettled(Processes.ALL);
        awaitChange(4, List.of("REMOVE", "1", "2", "3"));
        GIVEN.forEach(id -> processes.process(id).kill());
        processes.awaitSettled(NEWCOMERS);
        awaitWrites();

        isEnding.set(true);
        Threads.join(List.of(writer));
        assertEquals(List.of(), failures);
        assertEquals(Long.toString(added.get()), client.get("sum").join().orElseThrow().text());
        assertTrue(lock.isHeld());
        assertTrue(lock.release().join());
      }
    }
  }

  /** It knows no others. */
  private SynodClient client() {
    Stream<String> addresses = GIVEN.stream().map(id -> "127.0.0.1:" + processes.clientPort(id));
    return SynodClient.connect(addresses.toArray(String[]::new));
  }

  private void add(SynodClient client) {
    try {
      while (!isEnding.get()) {
        client.increment("sum", 1).join();
        added.incrementAndGet();
        processes.yieldToStarts();
      }
    } catch (CompletionException e) {
      failures.add(e.toString());
    }
  }

  private void awaitWrites() {
    long before = added.get();
    Await.until(
        "writes go on",
        () -> added.get() > before + ENOUGH || !failures.isEmpty(),
        () -> failures + "\n" + processes.lastLines());
  }

  /** Newcomers have to catch up before. */
  private void awaitChange(int at, List<String> arguments) {
    Await.until(
        "the members change",
        () -> processes.changes(at, arguments.toArray(String[]::new)),
        processes::lastLines);
  }
}
