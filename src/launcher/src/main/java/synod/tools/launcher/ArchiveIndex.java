package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import synod.system.PrivateFiles;

/**
 * The file {@code fits} beside the {@link ClassArchives}. Its first line says what they were made
 * for. For each archive, a further line has its name, size and CRC-32.
 *
 * <p>The JVM maps an archive without checking it, and crashes on one that is cut short or changed.
 * {@code run-cluster.sh} must check the launcher's own archive before any Java runs, so two lines
 * have the output of {@code cksum} for that archive and for its jar. {@code
 * -XX:+VerifySharedSpaces} would not do: the JVM then exits on some changed bytes.
 */
record ArchiveIndex(Path directory, List<String> lines) {
  private static final String FILE = "fits";
  private static final int BUFFER_BYTES = 256 << 10;

  /** Empty if there is none. Another start may delete the file at any moment. */
  static ArchiveIndex read(Path directory) {
    try {
      String text = new String(Files.readAllBytes(directory.resolve(FILE)), UTF_8);
      return new ArchiveIndex(directory, text.lines().toList());
    } catch (IOException missingOrUnreadable) {
      return new ArchiveIndex(directory, List.of());
    }
  }

  /** Records the archives as they are now, including the absence of one. */
  static void write(Path directory, List<String> madeFor, List<String> names) throws IOException {
    List<String> lines = new ArrayList<>(madeFor);
    for (String name : names) {
      lines.add(describe(directory, name));
    }
    cksum(directory.resolve(ClassArchives.CONSOLE)).ifPresent(lines::add);
    PrivateFiles.write(directory.resolve(FILE), String.join("\n", lines) + "\n");
  }

  /**
   * Empty without the file, or on a system without that program. The script then uses no archive.
   */
  static Optional<String> cksum(Path file) {
    try {
      Process cksum = new ProcessBuilder("cksum").redirectInput(file.toFile()).start();
      String sum = new String(cksum.getInputStream().readAllBytes(), UTF_8).strip();
      return Optional.of("cksum " + file.getFileName() + " " + sum)
          .filter(line -> cksum.onExit().join().exitValue() == 0);
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  static void delete(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(FILE));
  }

  boolean isMadeFor(String wanted) {
    return lines.indexOf(wanted) == 0;
  }

  /** Whether an archive is as it was recorded. Reads the whole archive. */
  boolean isUnchanged(String name) {
    try {
      return lines.contains(describe(directory, name));
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static String describe(Path directory, String name) throws IOException {
    Path archive = directory.resolve(name);
    if (Files.notExists(archive)) {
      return name + " 0 none";
    }
    CRC32 checksum = new CRC32();
    ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    try (FileChannel file = FileChannel.open(archive)) {
      while (file.read(buffer.clear()) >= 0) {
        checksum.update(buffer.flip());
      }
      return name + " " + file.position() + " " + checksum.getValue();
    }
  }
}
