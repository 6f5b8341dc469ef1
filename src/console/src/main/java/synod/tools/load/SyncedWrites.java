package synod.tools.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Measures a disk in the way in which a replica uses it: small appends, each of them synced. */
public final class SyncedWrites {
  /** As long as the log's entry for a put of 100 bytes. */
  private static final int BYTES = 150;

  private static final int COUNT = 1_000;
  private static final long LIMIT_NS = 3_000_000_000L;

  /** The log's files are filled before they are used, so a sync need not write their new length. */
  private static final ByteBuffer FILL = ByteBuffer.allocate(BYTES * COUNT);

  private SyncedWrites() {}

  /** The median time of a write, in nanoseconds. {@code directory}: on the disk to measure. */
  public static long medianNs(Path directory) throws IOException {
    Path file = Files.createTempFile(Files.createDirectories(directory), "bench", ".tmp");
    long[] times = new long[COUNT];
    int done = 0;
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
      channel.write(FILL.duplicate(), 0);
      channel.force(true);
      long began = System.nanoTime();
      long last = began;
      while (done < COUNT && last - began < LIMIT_NS) {
        channel.write(ByteBuffer.allocate(BYTES), (long) done * BYTES);
        channel.force(false);
        long now = System.nanoTime();
        times[done++] = now - last;
        last = now;
      }
    }
    Arrays.sort(times, 0, done);
    return times[done / 2];
  }
}
