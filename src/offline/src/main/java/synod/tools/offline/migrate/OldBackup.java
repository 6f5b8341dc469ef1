package synod.tools.offline.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import synod.base.StoreException;

/**
 * A backup of commit d908e0a: the state at one slot, as a RocksDB database. The file {@code header}
 * has the size and the CRC32C of each of its files, and one of itself in the last line.
 */
final class OldBackup {
  private static final Pattern FILE =
      Pattern.compile("(?m)^file=([A-Za-z0-9][A-Za-z0-9._-]{0,200}) (\\d{1,14}) ([0-9a-f]{8})$");
  private static final Pattern END = Pattern.compile("checksum=([0-9a-f]{8})\n$");

  private OldBackup() {}

  static boolean isAt(Path path) {
    return Files.isRegularFile(path.resolve("header"));
  }

  /**
   * Checks and reads the backup.
   *
   * @throws StoreException if it is not whole
   */
  static StateImport read(Path path, OldDatabase.Opener databases) {
    try {
      check(path);
    } catch (IOException e) {
      throw new StoreException("cannot read the backup " + path + ": " + e.getMessage(), e);
    }
    try (OldDatabase state = databases.open(path.resolve("state"), OldDirectory.STATE_TABLES)) {
      return StateImport.read(state);
    }
  }

  private static void check(Path path) throws IOException {
    String text = Files.readString(path.resolve("header"), StandardCharsets.ISO_8859_1);
    Matcher end = END.matcher(text);
    boolean isWhole =
        end.find()
            && end.group(1)
                .equals(hex(text.substring(0, end.start()).getBytes(StandardCharsets.ISO_8859_1)));
    Matcher file = FILE.matcher(text);
    while (isWhole && file.find()) {
      Path part = path.resolve("state").resolve(file.group(1));
      isWhole =
          Files.isRegularFile(part)
              && Files.size(part) == Long.parseLong(file.group(2))
              && checksum(part).equals(file.group(3));
    }
    if (!isWhole) {
      throw new StoreException("the backup " + path + " is damaged: take another one");
    }
  }

  private static String hex(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length);
    return hex(crc);
  }

  private static String hex(CRC32C crc) {
    return String.format(Locale.ROOT, "%08x", crc.getValue());
  }

  private static String checksum(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] piece = new byte[1 << 20];
    try (InputStream from = Files.newInputStream(file)) {
      for (int length = from.read(piece); length > 0; length = from.read(piece)) {
        crc.update(piece, 0, length);
      }
    }
    return hex(crc);
  }
}
