package synod.storage.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.storage.files.OpenFile;

/**
 * Notices that the open segment of the log was replaced, as by {@code rsync}.
 *
 * <p>It avoids asking for the attributes of the segment. Since Linux 6.13 the next write then gets
 * a new timestamp ("Multigrain Timestamps" in the kernel's documentation), and its sync can take
 * half as long again. A replacement changes the time of the directory, which is cheap to ask for.
 */
final class SegmentWatch {
  /** The time of a directory may be coarse, or be set back. So it is trusted only for this long. */
  static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Path directory;
  private final LongSupplier nanos;
  private @Nullable FileTime modified;
  private long checkedAt;

  SegmentWatch(Path directory, LongSupplier nanos) {
    this.directory = directory;
    this.nanos = nanos;
  }

  /** See {@link OpenFile#requireInPlace}. */
  void requireInPlace(OpenFile segment) {
    FileTime found = timeOfDirectory();
    long now = nanos.getAsLong();
    if (found == null || !found.equals(modified) || now - checkedAt >= TRUST_NANOS) {
      segment.requireInPlace();
      modified = found;
      checkedAt = now;
    }
  }

  private @Nullable FileTime timeOfDirectory() {
    try {
      return Files.getLastModifiedTime(directory);
    } catch (IOException explainedByTheSegment) {
      return null;
    }
  }
}
