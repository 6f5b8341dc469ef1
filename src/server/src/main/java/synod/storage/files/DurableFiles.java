package synod.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.system.DirectIo;
import synod.system.Disks;
import synod.system.FileSync;
import synod.system.PrivateFiles;

/**
 * File operations that survive a power cut. A file is durable when its content and the entry in its
 * directory are.
 */
public final class DurableFiles {
  /** The end of a message about damage that names a better remedy first. */
  public static final String START_EMPTY =
      "; or move the directory aside and start on an empty one: the replica then copies the state,"
          + " and votes again after 'member replace N' in the console";

  /** The end of a message about a damaged file that cannot be replaced by itself. */
  public static final String REPLACE_DIRECTORY =
      ". Check the disk. Put back an exact copy of the whole data directory, never an older one"
          + START_EMPTY;

  private static final int PIECE = 1 << 20;

  private DurableFiles() {}

  /** Closes resources in reverse order. A resource that fails does not keep the others open. */
  public static final class CloseStack implements AutoCloseable {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    public synchronized <T extends AutoCloseable> T push(T resource) {
      open.push(resource);
      return resource;
    }

    @Override
    public synchronized void close() {
      @Nullable StoreException first = null;
      while (!open.isEmpty()) {
        try {
          open.pop().close();
        } catch (Exception e) {
          first =
              first == null ? new StoreException("cannot close a store: " + e.getMessage()) : first;
          first.addSuppressed(e);
        }
      }
      if (first != null) {
        throw first;
      }
    }

    /** Closes everything. A failure to close does not hide the exception that caused it. */
    public void closeAfter(RuntimeException cause) {
      try {
        close();
      } catch (StoreException e) {
        cause.addSuppressed(e);
      }
    }
  }

  public static void writeAll(FileChannel to, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      to.write(bytes);
    }
  }

  /** Renames atomically. The new name is durable when this returns. */
  public static void rename(Path from, Path to) {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      FileSync.sync(parent(to));
      FileSync.sync(parent(from));
    } catch (IOException e) {
      throw failure("rename " + from + " to", to, e);
    }
  }

  /** Creates the directory if there is none. Its name is durable when this returns. */
  public static void create(Path directory) {
    try {
      PrivateFiles.createDirectories(directory);
      FileSync.sync(parent(directory));
    } catch (IOException e) {
      throw failure("make the directory", directory, e);
    }
  }

  /**
   * Writes so many bytes of the file again as they are, and syncs it. A failed sync leaves pages in
   * the cache that the disk never got, and marks them as written. No later sync would write them
   * (Rebello et al., Can Applications Recover from fsync Failures?). So what an earlier process has
   * written, and may not have synced, is durable only after this.
   */
  public static void writeAgain(FileChannel file, long length) throws IOException {
    ByteBuffer piece = ByteBuffer.allocate(PIECE);
    long at = 0;
    while (at < length && file.read(piece, at) > 0) {
      piece.flip();
      while (piece.hasRemaining()) {
        at += file.write(piece, at);
      }
      piece.clear();
    }
    file.force(true);
  }

  public static long size(Path path) {
    try {
      return Files.size(path);
    } catch (IOException e) {
      throw failure("read", path, e);
    }
  }

  public static Instant modified(Path path) {
    try {
      return Files.getLastModifiedTime(path).toInstant();
    } catch (IOException e) {
      throw failure("read", path, e);
    }
  }

  /** Where to read from: the page cache may have what the disk has not. */
  public enum From {
    CACHE,
    DISK
  }

  /** Reads the whole file piece by piece, until it is cancelled. */
  public static void read(Path path, From from, Consumer<Bytes> to, Job job) {
    int most = (int) Math.min(PIECE, (size(path) / DirectIo.BLOCK + 1) * DirectIo.BLOCK);
    ByteBuffer piece = DirectIo.allocate(most);
    try (FileChannel file =
        from == From.DISK
            ? DirectIo.openIfSupported(path, piece)
            : FileChannel.open(path, StandardOpenOption.READ)) {
      while (!job.isCancelled() && file.position() < file.size() && file.read(piece) > 0) {
        byte[] bytes = new byte[piece.flip().remaining()];
        piece.get(bytes).clear().limit(most);
        to.accept(Bytes.of(bytes));
        job.passed(bytes.length);
      }
    } catch (IOException e) {
      throw failure("read", path, e);
    }
  }

  public static void syncNames(Path directory) {
    try {
      FileSync.sync(directory);
    } catch (IOException e) {
      throw failure("sync", directory, e);
    }
  }

  /** The entries of the directory in the order of their names; nothing if there is none. */
  public static List<Path> list(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.sorted().toList();
    } catch (IOException e) {
      throw failure("list", directory, e);
    }
  }

  /** Deletes the file, or the directory with its content. Does nothing if it does not exist. */
  public static void delete(Path path) {
    list(path).forEach(DurableFiles::delete);
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw failure("delete", path, e);
    }
  }

  private static Path parent(Path path) {
    return path.resolveSibling(".");
  }

  /** An exception that names the operation, the file and the reason. */
  public static StoreException failure(String operation, Path path, Throwable cause) {
    String message = "cannot " + operation + " " + path + ": " + reason(cause);
    if (cause instanceof AccessDeniedException denied && denied.getFile() != null) {
      message += path.toString().equals(denied.getFile()) ? "" : " at " + denied.getFile();
      message += OtherOwner.advice(Path.of(denied.getFile()), OtherOwner.THIS_PROCESS);
    }
    return new StoreException(message, cause);
  }

  /**
   * The message of a {@link FileSystemException} repeats the path. Its reason does not, but some of
   * these exceptions say it only by their type.
   */
  public static String reason(Throwable cause) {
    if (!(cause instanceof FileSystemException e)) {
      return String.valueOf(cause.getMessage());
    }
    if (e.getReason() != null) {
      return e.getReason();
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (e instanceof NoSuchFileException) {
      return "it does not exist";
    }
    return e instanceof FileAlreadyExistsException ? "a file of this name exists" : e.toString();
  }

  /** Whether the operation failed because the disk is full. */
  public static boolean isDiskFull(StoreException failure) {
    return failure.getCause() instanceof IOException cause && Disks.meansFull(reason(cause));
  }

  /** The prefix with the lowest number from 1 on that no file in the directory has. */
  public static Path firstFree(Path data, String prefix) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> data.resolve(prefix + number))
        .filter(path -> !Files.exists(path))
        .findFirst()
        .orElseThrow();
  }
}
