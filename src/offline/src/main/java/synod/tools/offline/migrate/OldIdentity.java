package synod.tools.offline.migrate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import synod.base.StoreException;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;

/**
 * The file {@code identity} of format 3.
 *
 * @param clusterId 0 if the directory has never been part of a cluster
 * @param last the last process on the directory
 */
record OldIdentity(String cluster, long clusterId, ReplicaId replica, Incarnation last) {
  private static final Pattern LINES =
      Pattern.compile(
          """
          [^\n]*
          format=3
          cluster=(?<cluster>[^\n]{1,200})
          cluster-id=(?<clusterId>[0-9a-f]{16})
          replica=(?<replica>\\d{1,9})
          directory=(?<directory>[0-9a-f]{16})
          earlier=[\\d ]*
          incarnation=(?<incarnation>\\d{1,18})
          """);
  private static final Pattern CHECKSUM = Pattern.compile("checksum=([0-9a-f]{8})\n$");

  /** Whether a data directory is of commit d908e0a. */
  static boolean isAt(Path data) {
    Path file = data.resolve("identity");
    return Files.exists(file) && text(file).contains("\nformat=3\n");
  }

  static OldIdentity read(Path data) {
    Path file = data.resolve("identity");
    String text = text(file);
    Matcher end = CHECKSUM.matcher(text);
    String lines = end.find() ? text.substring(0, end.start()) : "";
    Matcher fields = LINES.matcher(lines);
    if (!fields.matches() || !checksum(lines).equals(end.group(1))) {
      throw new StoreException(file + " is damaged, or not of commit d908e0a");
    }
    return new OldIdentity(
        fields.group("cluster"),
        Long.parseUnsignedLong(fields.group("clusterId"), 16),
        new ReplicaId(Integer.parseInt(fields.group("replica"))),
        new Incarnation(
            Long.parseUnsignedLong(fields.group("directory"), 16),
            Long.parseLong(fields.group("incarnation"))));
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new StoreException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static String checksum(String lines) {
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    return String.format(Locale.ROOT, "%08x", crc.getValue());
  }
}
