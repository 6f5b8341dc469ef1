package synod.tools.offline.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;

/**
 * Looks through the logs of a RocksDB database before RocksDB does. Version 10.10 reads for ever
 * when a record is damaged so that its type is that of a recycled file. These databases had none.
 *
 * <p>A log consists of blocks of 32 KiB. A record has a checksum (4 bytes), a length (2 bytes,
 * little-endian), a type (1 byte) and its content. No record crosses the end of a block.
 */
final class WriteAheadLogs {
  private static final int BLOCK = 32 << 10;
  private static final int HEADER = 7;
  private static final int PADDING = 0;
  private static final int LAST_TYPE = 4;

  private WriteAheadLogs() {}

  /**
   * Checks the type of every record.
   *
   * @throws StoreException if one is unknown
   */
  static void check(Path database) {
    try {
      for (Path log : logs(database)) {
        check(log, database);
      }
    } catch (IOException e) {
      throw DurableFiles.failure("read", database, e);
    }
  }

  private static List<Path> logs(Path database) throws IOException {
    try (Stream<Path> files = Files.list(database)) {
      return files.filter(file -> file.toString().endsWith(".log")).toList();
    }
  }

  private static void check(Path log, Path database) throws IOException {
    try (InputStream from = Files.newInputStream(log)) {
      for (byte[] block = from.readNBytes(BLOCK);
          block.length > 0;
          block = from.readNBytes(BLOCK)) {
        if (!isSound(ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN))) {
          throw new StoreException(database + " is damaged: " + log.getFileName());
        }
      }
    }
  }

  private static boolean isSound(ByteBuffer block) {
    int at = 0;
    int type = LAST_TYPE;
    while (type != PADDING && at + HEADER <= block.limit()) {
      type = Byte.toUnsignedInt(block.get(at + HEADER - 1));
      if (type > LAST_TYPE) {
        return false;
      }
      at += HEADER + Short.toUnsignedInt(block.getShort(at + Integer.BYTES));
    }
    return true;
  }
}
