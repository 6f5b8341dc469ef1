package synod.links;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The disk of one server, as {@code disk.c} simulates it. A sync takes 1 ms at first, plus the time
 * for its bytes. It does not work for programs that bypass the C library, such as those written in
 * Go.
 */
public final class Disk {
  // The fields of "struct control" in disk.c.
  private static final int SYNC_US = 0;
  private static final int BYTES_PER_S = 1;
  private static final int SYNCED = 2;
  private static final int FIELDS = 3;

  private final LongBuffer control;
  private final Map<String, String> environment;

  Disk(Path directory, int host) throws IOException, InterruptedException {
    Path library = Programs.compile("disk", directory, "-shared", "-fPIC", "-ldl");
    Path file = directory.resolve("disk-" + host);
    control = Programs.sharedNumbers(file, FIELDS).put(SYNC_US, 1_000);
    environment = Map.of("LD_PRELOAD", library.toString(), "DISK_CONTROL", file.toString());
  }

  /** The variables that put a process on this disk. */
  Map<String, String> environment() {
    return environment;
  }

  public void setLatency(Duration sync) {
    control.put(SYNC_US, MICROSECONDS.convert(sync));
  }

  public void limitTo(long bytesPerSecond) {
    control.put(BYTES_PER_S, bytesPerSecond);
  }

  /** The bytes of all syncs that have begun. */
  public long synced() {
    return control.get(SYNCED);
  }
}
