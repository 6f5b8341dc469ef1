package synod.storage.disk;

import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/** A file of a {@link SimulatedDisk}: its pages in the cache, and those on the disk. */
final class SimulatedFile {
  private static final int PAGE = 4096;

  private final boolean isDirectory;
  private final BitSet changed = new BitSet();
  private byte[] cache = new byte[0];
  private byte[] disk = new byte[0];
  private boolean isLocked;

  /** The table of the JVM, which differs from what the system knows. */
  private boolean isLockedInJvm;

  SimulatedFile(boolean isDirectory) {
    this.isDirectory = isDirectory;
  }

  boolean isDirectory() {
    return isDirectory;
  }

  synchronized int size() {
    return cache.length;
  }

  /** Returns the number of bytes, or -1 at the end. */
  synchronized int read(boolean direct, long from, byte[] to) {
    byte[] source = direct ? Arrays.copyOf(disk, cache.length) : cache;
    int count = (int) Math.min(to.length, source.length - from);
    if (count <= 0) {
      return -1;
    }
    System.arraycopy(source, (int) from, to, 0, count);
    return count;
  }

  synchronized void write(long at, byte[] bytes) {
    if (bytes.length > 0) {
      int end = (int) at + bytes.length;
      cache = end > cache.length ? Arrays.copyOf(cache, end) : cache;
      System.arraycopy(bytes, 0, cache, (int) at, bytes.length);
      changed.set((int) at / PAGE, (end - 1) / PAGE + 1);
    }
  }

  synchronized void truncate(long size) {
    if (size < cache.length) {
      cache = Arrays.copyOf(cache, (int) size);
      changed.set((int) size / PAGE);
    }
  }

  /** Writes the changed pages to the disk. */
  synchronized void sync() {
    disk = Arrays.copyOf(disk, cache.length);
    changed.stream().forEach(this::writePage);
    changed.clear();
  }

  private void writePage(int page) {
    int from = page * PAGE;
    int count = Math.min(PAGE, Math.min(cache.length, disk.length) - from);
    if (count > 0) {
      System.arraycopy(cache, from, disk, from, count);
    }
  }

  /** The changed pages are taken for written. */
  synchronized void failToSync() {
    disk = Arrays.copyOf(disk, cache.length);
    changed.clear();
  }

  synchronized void rot() {
    if (disk.length > 0) {
      disk[disk.length / 2] ^= 1;
    }
  }

  /** The disk has some of the changed pages. The cache is empty. */
  synchronized void losePages(RandomGenerator random) {
    if (random.nextBoolean()) {
      disk = Arrays.copyOf(disk, Math.max(disk.length, cache.length));
    }
    changed.stream().filter(page -> random.nextBoolean()).forEach(this::writePage);
    cache = disk.clone();
    changed.clear();
  }

  // ---------------------------------------------------------------- locks

  synchronized boolean isLocked() {
    return isLocked;
  }

  /** Returns false if the JVM knows of a lock already. */
  synchronized boolean lock() {
    boolean isFree = !isLockedInJvm;
    isLockedInJvm = true;
    isLocked |= isFree;
    return isFree;
  }

  synchronized void releaseInJvm() {
    isLockedInJvm = false;
  }

  /** Some channel to the file was closed, or the process died. */
  synchronized void dropLock() {
    isLocked = false;
  }

  synchronized void unlock() {
    isLocked = false;
    isLockedInJvm = false;
  }
}
