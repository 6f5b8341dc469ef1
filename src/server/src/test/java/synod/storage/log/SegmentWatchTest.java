package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.storage.files.OpenFile;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be replaced")
class SegmentWatchTest {
  private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

  @TempDir private Path directory;
  private OpenFile segment;
  private SegmentWatch watch;
  private long now;

  @BeforeEach
  void replaceAWatchedSegment() throws IOException {
    segment = OpenFile.at(Files.createFile(directory.resolve("1")));
    Files.setLastModifiedTime(directory, LONG_AGO);
    watch = new SegmentWatch(directory, () -> now);
    watch.requireInPlace(segment);

    Path copy = Files.createFile(directory.resolve("copy"));
    Files.move(copy, segment.path(), StandardCopyOption.ATOMIC_MOVE);
  }

  @Test
  void noticesAReplacementAtOnce() {
    assertThrows(StoreException.class, () -> watch.requireInPlace(segment));
  }

  @Test
  void trustsTheTimeOfTheDirectoryOnlyForAMoment() throws IOException {
    Files.setLastModifiedTime(directory, LONG_AGO);
    assertDoesNotThrow(() -> watch.requireInPlace(segment));

    now += SegmentWatch.TRUST_NANOS;

    assertThrows(StoreException.class, () -> watch.requireInPlace(segment));
  }
}
