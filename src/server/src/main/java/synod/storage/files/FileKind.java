package synod.storage.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import synod.base.UserText;

/** The files that operators take for one another, by their first bytes. */
public enum FileKind {
  RDB("REDIS[0-9]{4}|VALKEY[0-9]{3}"),
  BACKUP("Synod snapshot"),
  /** An append-only file of Redis, or what {@code export} writes. */
  COMMANDS("(#TS:[0-9]+\r\n)?[*][0-9]+\r\n[$]"),
  AOF_MANIFEST("file .+ seq [0-9]+ type [bhi]"),
  GZIP("\\x1f\\x8b"),
  /** bzip2, xz, Zstandard, LZ4, zip and tar. */
  ARCHIVE("BZh[1-9]|\\xfd7zXZ|\\x28\\xb5\\x2f\\xfd|\\x04\\x22\\x4d\\x18|PK\\x03\\x04|.{257}ustar"),
  EMPTY("\\z"),
  OTHER("");

  /** So many bytes tell the kind. */
  public static final int HEAD = 512;

  private final String beginning;

  FileKind(String beginning) {
    this.beginning = beginning;
  }

  /** The kind of a file that begins with these bytes. */
  public static FileKind of(byte[] head) {
    String text = new String(head, ISO_8859_1);
    return Arrays.stream(values())
        .filter(kind -> Pattern.compile(kind.beginning, Pattern.DOTALL).matcher(text).lookingAt())
        .findFirst()
        .orElseThrow();
  }

  /** {@link #OTHER} for all but regular files that can be read. */
  public static FileKind of(Path file) {
    if (!Files.isRegularFile(file)) {
      return OTHER;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return of(in.readNBytes(HEAD));
    } catch (IOException e) {
      return OTHER;
    }
  }

  /** The error for an RDB file that is given as a backup; empty for other files. */
  public static Optional<String> refusalAsBackup(Path file) {
    if (of(file) != RDB) {
      return Optional.empty();
    }
    return Optional.of(
        UserText.show(file.toString())
            + " is an RDB file of Redis or Valkey, not a backup of Synod, and nothing was changed."
            + " This command copies its keys into a running cluster: import "
            + UserText.quoteForShell(file.toString()));
  }
}
