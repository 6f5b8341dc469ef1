package synod.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.fixtures.ChildJvm;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Journal;

/** Fills a small file system, which only root can mount. */
@Tag("full")
class FullDiskTest {
  private static final Ballot BALLOT = new Ballot(1, Directories.OWNER.replica());
  private static final int TIMEOUT_SECONDS = 60;

  private Path disk;
  private Path path;

  @BeforeEach
  void mount(@TempDir Path fresh) throws IOException, InterruptedException {
    disk = Files.createDirectory(fresh.resolve("disk"));
    path = disk.resolve("data");
    String refused = run("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", disk.toString());
    assumeTrue(refused.isEmpty(), "cannot mount a file system: " + refused);
  }

  @AfterEach
  void unmount() throws IOException, InterruptedException {
    run("umount", "-l", disk.toString());
  }

  /**
   * A process that writes to the log until a write fails. The failure may also be reported by a
   * background thread. Prints the last synced slot and the reason.
   */
  static final class Filling {
    public static void main(String[] arguments) {
      long[] synced = {0};
      CompletableFuture<String> end = new CompletableFuture<>();
      DataDirectory data =
          DataDirectory.open(
              Path.of(arguments[0]),
              Directories.OWNER,
              new DataDirectory.Options(true, 4, end::complete));
      Thread writer = new Thread(() -> end.complete(fill(data.journal(), synced)));
      writer.start();
      String why = end.completeOnTimeout("nothing", TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
      System.out.println(synced[0] + " " + why);
      System.out.flush();
      Runtime.getRuntime().halt(1);
    }

    private static String fill(Journal journal, long[] synced) {
      try {
        for (long slot = 1; slot <= 2_000; slot++) {
          accept(journal, slot);
          synced[0] = slot;
        }
        return "the disk did not fill up";
      } catch (StoreException e) {
        return String.valueOf(e.getMessage());
      }
    }
  }

  @Test
  void endsWithTheReasonAndKeepsAllThatWasSynced() throws IOException, InterruptedException {
    Process filling = ChildJvm.start(List.of(), Filling.class, path);
    String output = new String(filling.getInputStream().readAllBytes(), UTF_8).strip();

    assertTrue(output.contains("No space left on device"), output);
    assertFalse(Files.exists(path.resolve("reserve")), "the reserve is released");
    assertTrue(output.matches("\\d+ .*"), output);
    long synced = Long.parseLong(output.substring(0, output.indexOf(' ')));
    assertTrue(synced > 0, output);

    assertEquals("", run("mount", "-o", "remount,size=160m", disk.toString()));
    try (DataDirectory data =
        DataDirectory.open(
            path, Directories.OWNER, new DataDirectory.Options(true, 4, why -> {}))) {
      for (long slot = 1; slot <= synced; slot++) {
        assertEquals(much(slot), data.journal().accepted(slot).orElseThrow().batch().commands());
      }
      accept(data.journal(), synced + 1);
    }
    assertEquals(4 << 20, Files.size(path.resolve("reserve")), "the reserve is made anew");
  }

  @Test
  void refusesASnapshotWithoutRoomAndKeepsWriting() throws IOException {
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      Directories.fill(data, 100);
      Files.write(disk.resolve("ballast"), new byte[28 << 20]);
      List<Backups.Result> results = new ArrayList<>();
      data.backups().snapshot(results::add);
      data.backups().await();

      assertTrue(results.get(0).toString().contains("has too little space for a snapshot"));
      Directories.fill(data, 200);
      data.journal().sync();
      assertEquals(200, data.machine().applied());
    }
  }

  @Test
  void refusesToStartOnAFullDisk() throws IOException {
    Files.write(disk.resolve("ballast"), new byte[39 << 20]);

    StoreException refused =
        assertThrows(
            StoreException.class,
            () ->
                DataDirectory.open(
                    path, Directories.OWNER, new DataDirectory.Options(true, 4, why -> {})));

    assertEquals(
        "only 1 MiB are free on the disk of "
            + path
            + ", and a start needs 2: free some disk space",
        refused.getMessage());
  }

  private static void accept(Journal journal, long slot) {
    journal.accept(new Acceptance(slot, BALLOT, new Batch(slot, much(slot))));
    journal.sync();
  }

  private static Bytes much(long seed) {
    byte[] bytes = new byte[64 << 10];
    new Random(seed).nextBytes(bytes);
    return Bytes.of(bytes);
  }

  /** Returns the output of a failed command; nothing if it succeeded. */
  private static String run(String... command) throws IOException, InterruptedException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException missing) {
      return String.valueOf(missing.getMessage());
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return process.waitFor() == 0 ? "" : output + " (" + String.join(" ", command) + ")";
  }
}
