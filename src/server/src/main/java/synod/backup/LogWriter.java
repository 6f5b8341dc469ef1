package synod.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import synod.system.FileSync;

/** Appends blocks to a new {@link LogFile}. After an error the caller must {@link #abandon} it. */
public final class LogWriter implements AutoCloseable {
  private final LogFile file;
  private final FileChannel channel;
  private final OutputStream buffer;
  private long written;
  private long synced;

  /** The receipts for the blocks that are written, and synced, and the one that is on disk. */
  private Optional<Receipt> forWritten = Optional.empty();

  private Optional<Receipt> forSynced = Optional.empty();
  private Optional<Receipt> issued = Optional.empty();

  private LogWriter(LogFile file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
    this.buffer =
        new BufferedOutputStream(Channels.newOutputStream(channel), LogFile.BYTES_PER_CALL);
  }

  /**
   * Makes the file, and the folder of the history if there is none.
   *
   * @param writer small letters, digits and hyphens that no other file with this first slot has
   */
  public static LogWriter create(Path history, long first, String writer) throws IOException {
    BackupFiles.createHistory(history);
    LogFile file = new LogFile(first, BackupFiles.log(history, first, writer));
    LogWriter log = new LogWriter(file, Permissions.createFile(file.path()));
    log.write(LogFile.TITLE);
    return log;
  }

  public LogFile file() {
    return file;
  }

  public long bytes() {
    return written;
  }

  /** Compresses the block if that saves space. It is durable after the next {@link #sync}. */
  public void append(LogBlock block) throws IOException {
    int bytes = block.header().body().bytes();
    if (bytes <= Compression.MAX_BODY_BYTES) {
      byte[] compressed = Compression.compress(LogBlock.body(block.slots()), bytes);
      if (compressed.length < bytes) {
        append(block.header().withCompressed(compressed), List.of(compressed));
        return;
      }
    }
    appendPlain(block);
  }

  /** As {@link #append}, without the time that compression takes. */
  public void appendPlain(LogBlock block) throws IOException {
    append(block.header(), LogBlock.body(block.slots()));
  }

  private void append(BlockHeader header, List<byte[]> body) throws IOException {
    write(header.encode());
    for (byte[] piece : body) {
      write(piece);
    }
    forWritten = Optional.of(new Receipt(file.path(), header.last().slot()));
  }

  private void write(byte[] bytes) throws IOException {
    for (int at = 0; at < bytes.length; at += LogFile.BYTES_PER_CALL) {
      buffer.write(bytes, at, Math.min(LogFile.BYTES_PER_CALL, bytes.length - at));
    }
    written += bytes.length;
  }

  public void sync() throws IOException {
    if (written > synced) {
      buffer.flush();
      channel.force(false);
      if (synced == 0) {
        FileSync.sync(file.path().resolveSibling("."));
      }
      synced = written;
      forSynced = forWritten;
      if (issued.isEmpty() && forSynced.isPresent()) {
        forSynced.get().write();
        issued = forSynced;
      }
    }
  }

  /**
   * Removes all that was not synced: after a failed sync the page cache may show blocks that the
   * disk does not have, and the next writer would continue after them.
   */
  public void abandon() throws IOException {
    try (channel) {
      if (synced == 0) {
        Files.deleteIfExists(file.path());
      } else {
        channel.truncate(synced);
        extendReceipt();
      }
    }
  }

  /** Syncs and closes the file. It stays open if the sync fails. */
  @Override
  public void close() throws IOException {
    sync();
    extendReceipt();
    channel.close();
  }

  /** Runs only when the file ends: a name that changes each second would disturb each copy. */
  private void extendReceipt() throws IOException {
    if (issued.isPresent() && !issued.equals(forSynced)) {
      try {
        Files.move(
            issued.get().path(), forSynced.orElseThrow().path(), StandardCopyOption.ATOMIC_MOVE);
        issued = forSynced;
      } catch (NoSuchFileException removedWithTheFile) {
        return;
      }
    }
  }
}
