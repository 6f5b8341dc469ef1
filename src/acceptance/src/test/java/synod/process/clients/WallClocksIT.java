package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.Tools;
import synod.process.Await;
import synod.process.Processes;

/**
 * Two of five machines have wrong wall clocks. A lock ends when its time has passed, not before and
 * not hours later, whichever replica leads, and while a clock is corrected.
 */
@Tag("full")
@Tag("protocol")
class WallClocksIT {
  private static final long HOUR = 3_600;
  private static final long TEN_YEARS = 315_360_000;
  private static final long LOCK_MS = 700;

  private final Processes processes = new Processes();

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void buildClock() throws IOException, InterruptedException {
    Tools.need("gcc", "gcc");
    Path library = directory.resolve("shifted.so");
    Path source = Path.of("src/acceptance/src/test/resources/clock/shifted.c").toAbsolutePath();
    Process gcc =
        new ProcessBuilder(
                "gcc",
                "-shared",
                "-fPIC",
                "-O1",
                "-o",
                library.toString(),
                source.toString(),
                "-ldl")
            .inheritIO()
            .start();
    assertEquals(0, gcc.waitFor());
    processes.launchWith("env", "LD_PRELOAD=" + library);
  }

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  /**
   * The wall clock of that replica's machine is ahead by so much from now on. The file is mapped,
   * so it must never be shorter.
   */
  private void shift(int id, long seconds) throws IOException {
    byte[] bytes =
        ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(seconds).array();
    Path file = directory.resolve("data-" + id + ".clock");
    Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @Test
  void aLockLivesAsLongAsWasAskedUnderEachLeader() throws IOException {
    shift(1, TEN_YEARS);
    shift(2, -HOUR);
    shift(3, 0);
    processes.startIn(directory);
    set("long", "A", SetParams.setParams().nx().px(600_000));

    for (int leader : List.of(1, 3, 2)) {
      lead(leader);
      locksHold(leader);
    }
    assertTrue(processes.status(1).clock().contains("ahead"), processes.status(1).clock());
    assertTrue(processes.status(2).clock().contains("behind"), processes.status(2).clock());
    assertEquals("right", processes.status(3).clock());

    shift(2, 0);
    shift(3, HOUR);
    locksHold(2);
    lead(3);
    locksHold(3);
    Await.until(
        "replica 2 knows that its clock is right",
        () -> processes.status(2).clock().equals("right"),
        processes::lastLines);

    assertEquals("A", processes.get(4, "long").orElse("gone"));
  }

  private void lead(int id) {
    Await.until(
        "replica " + id + " leads", () -> processes.lead(id).equals("OK"), processes::lastLines);
  }

  private void locksHold(int leader) {
    lockHolds("for" + leader, SetParams.setParams().nx().px(LOCK_MS));
    long end = System.currentTimeMillis() + LOCK_MS;
    lockHolds("until" + leader, SetParams.setParams().nx().pxAt(end));
  }

  /** Counted from before the request is sent. */
  private void lockHolds(String key, SetParams params) {
    long sent = System.nanoTime();
    set(key, "A", params);
    Await.closely("the lock ends", () -> processes.get(5, key).isEmpty(), processes::lastLines);
    long held = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent);
    assertTrue(held >= LOCK_MS - 5, key + " was held for " + held + " ms only");
  }

  private void set(String key, String value, SetParams params) {
    try (Jedis jedis = processes.connect(4)) {
      assertEquals("OK", jedis.set(key, value, params));
    }
  }
}
