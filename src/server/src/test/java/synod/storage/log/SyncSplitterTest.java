package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB, and the rates of the disk in MiB per second. */
class SyncSplitterTest {
  private static final int MIB = 1 << 20;

  private long nanos;
  private final SyncSplitter parts = new SyncSplitter(() -> nanos);

  /** Returns the sizes of the parts of a group, without the last one. */
  private List<Integer> sync(int size, int rate) throws IOException {
    List<Integer> sizes = new ArrayList<>();
    parts.syncAllButTheLast(
        ByteBuffer.allocate(size * MIB),
        part -> {
          sizes.add(part.remaining() / MIB);
          nanos += TimeUnit.SECONDS.toNanos(part.remaining()) / ((long) rate * MIB);
        });
    return sizes;
  }

  @Test
  void aSmallGroupIsOnePartOnAnyDisk() throws IOException {
    assertEquals(List.of(), sync(1, 1));
    assertEquals(0, parts.slowParts());
  }

  @Test
  void thePartsAndTheRestAreTheGroup() throws IOException {
    byte[] bytes = new byte[4 * MIB + 17];
    new SplittableRandom(1).nextBytes(bytes);
    ByteBuffer group = ByteBuffer.wrap(bytes, 5, bytes.length - 5);
    ByteBuffer disk = ByteBuffer.allocate(bytes.length).put(bytes, 0, 5);

    parts.syncAllButTheLast(group, disk::put);

    assertEquals(MIB + 12, group.remaining());
    assertArrayEquals(bytes, disk.put(group).array());
  }

  @Test
  void onAFastDiskPartsDoubleUpToTheirBoundAndNoneIsReported() throws IOException {
    assertEquals(List.of(1, 2, 4, 8, 16, 16), sync(48, 1_000));
    assertEquals(List.of(), sync(16, 1_000));
    assertEquals(0, parts.slowParts());
  }

  @Test
  void onASlowDiskPartsStopGrowingAtAQuarterOfASecond() throws IOException {
    assertEquals(List.of(1, 2, 4, 4, 4), sync(16, 10));
  }

  @Test
  void partsGrowOnADiskWhoseSyncsAreSlowWhateverTheirSize() throws IOException {
    List<Integer> sizes = new ArrayList<>();

    parts.syncAllButTheLast(
        ByteBuffer.allocate(16 * MIB),
        part -> {
          sizes.add(part.remaining() / MIB);
          nanos += TimeUnit.MILLISECONDS.toNanos(270);
        });

    assertEquals(List.of(1, 2, 4, 8), sizes);
  }

  @Test
  void eachPartIsReportedOnceTheGroupHasTakenAQuarterOfASecond() throws IOException {
    sync(16, 10);

    assertEquals(4, parts.slowParts());
  }

  @Test
  void partsShrinkAtOnceWhenTheDiskSlowsDown() throws IOException {
    sync(16, 1_000);

    assertEquals(List.of(16, 2, 2), sync(21, 8));
    assertEquals(List.of(2, 1, 1), sync(5, 1));
  }

  @Test
  void aPartThatFailsIsNoProgress() {
    SyncSplitter.Part failing =
        part -> {
          nanos += TimeUnit.SECONDS.toNanos(5);
          throw new IOException("no space left");
        };

    assertThrows(
        IOException.class, () -> parts.syncAllButTheLast(ByteBuffer.allocate(2 * MIB), failing));

    assertEquals(0, parts.slowParts());
  }
}
