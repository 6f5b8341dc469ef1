package synod.backup.writer;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import synod.system.Disks;

/** The backup directory, and the rules for writing there. A refusal is an {@link IOException}. */
final class Destination {
  private static final long MEBIBYTE = 1 << 20;

  private final Path directory;
  private final SourceReplica source;
  private boolean sharesDisk;

  Destination(Path directory, SourceReplica source) {
    this.directory = directory;
    this.source = source;
  }

  Path directory() {
    return directory;
  }

  /** Runs in each pass, since a disk can be mounted at any time. */
  void requireUsable() throws IOException {
    try {
      if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
        throw new IOException("it is not a directory");
      }
    } catch (NoSuchFileException e) {
      throw new IOException("it does not exist: mount its disk, or make the directory", e);
    }
    if (directory.toRealPath().startsWith(source.data().toRealPath())) {
      throw new IOException("it lies within the data directory, and would be lost with it");
    }
    sharesDisk = Disks.of(directory).equals(Disks.of(source.data()));
  }

  /** Backups must not take the space that the store needs, if both are on one disk. */
  void requireRoom(long bytes) throws IOException {
    if (sharesDisk && bytes > source.spareBytes()) {
      throw new IOException(
          "it shares its disk with the data directory, which needs the space that is left");
    }
    File disk = directory.toFile();
    // Some network file systems report no sizes.
    if (bytes > disk.getUsableSpace() && disk.getTotalSpace() > 0) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "its disk is full: it needs %d MiB more",
              Math.max(0, bytes - disk.getUsableSpace()) / MEBIBYTE + 1));
    }
  }

  /** The part of a file's name that no other writer uses. */
  String newName() {
    return String.format(
        Locale.ROOT, "%d-%08x", source.replica(), ThreadLocalRandom.current().nextInt());
  }
}
