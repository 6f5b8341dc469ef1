package synod.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.StoreException;
import synod.system.PrivateFiles;

/**
 * A file that reserves space for a start on a full disk. A new process writes its identity and to
 * the log before it can truncate anything.
 */
public final class DiskReserve {
  private static final int BLOCK = 1 << 20;
  private static final int PAGE = 4096;

  /** The reserve is created only if this many times its size is free. */
  private static final int FREE_FACTOR = 4;

  private final Path file;
  private final int blocks;

  public DiskReserve(Path data, int mebibytes) {
    this.file = data.resolve("reserve");
    this.blocks = mebibytes;
  }

  private long size() {
    return (long) blocks * BLOCK;
  }

  /**
   * Releases the reserve if less space than its size is free. Call this before anything is opened.
   *
   * @throws StoreException if there is almost no space and no reserve. One of the first writes of
   *     the replica would fail.
   */
  public void makeRoom() {
    long free = free();
    if (free < size() && !release() && free < size() / 2) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "only %d MiB are free on the disk of %s, and a start needs %d: free some disk space",
              free / BLOCK,
              file.getParent(),
              blocks / 2));
    }
  }

  /**
   * Deletes the reserve. Throws nothing, since any thread may call this after a failed write.
   *
   * @return whether there was a reserve
   */
  public boolean release() {
    try {
      return Files.deleteIfExists(file);
    } catch (IOException ignored) {
      // The write that fails next reports the full disk.
      return false;
    }
  }

  /**
   * Creates the reserve if it is missing.
   *
   * @return a message for the operator if there is too little space
   */
  public Optional<String> create() {
    try {
      if (blocks == 0 || (Files.exists(file) && Files.size(file) == size())) {
        return Optional.empty();
      }
      if (free() < FREE_FACTOR * size()) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "only %d MiB are free on the disk of %s, too little to keep %d in reserve:"
                    + " free some disk space",
                free() / BLOCK,
                file,
                blocks));
      }
      write();
    } catch (IOException e) {
      release();
      return Optional.of("cannot keep " + file + ": " + DurableFiles.reason(e));
    }
    return Optional.empty();
  }

  /** Writes random bytes, which no file system can compress, and no page twice. */
  private void write() throws IOException {
    ByteBuffer block = ByteBuffer.allocate(BLOCK);
    SplittableRandom random = new SplittableRandom(1);
    random.nextBytes(block.array());
    try (FileChannel channel = PrivateFiles.overwrite(file)) {
      for (int i = 0; i < blocks; i++) {
        for (int page = 0; page < BLOCK; page += PAGE) {
          block.putLong(page, random.nextLong());
        }
        DurableFiles.writeAll(channel, block.duplicate());
      }
    }
  }

  private long free() {
    return free(file.resolveSibling("."));
  }

  /**
   * The free bytes on the disk of this directory. The call opens no file, so it also works when the
   * process has as many open files as it may have.
   */
  public static long free(Path directory) {
    return directory.toFile().getUsableSpace();
  }
}
