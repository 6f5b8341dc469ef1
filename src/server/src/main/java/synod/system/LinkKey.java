package synod.system;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;

/**
 * The secret of one process, in a private file of its data directory. A peer that can read the file
 * could read the data too, so it may have them. Each start makes a new key, and therefore no copy
 * of a directory has a valid one.
 */
public final class LinkKey implements AutoCloseable {
  public static final String FILE = "link-key";

  private static final int BYTES = 32;

  private final Path file;
  private final byte[] secret = new byte[BYTES];

  private LinkKey(Path file) {
    this.file = file;
    new SecureRandom().nextBytes(secret);
  }

  /** Writes a new key. The caller must have locked the directory. */
  public static LinkKey create(Path directory) throws IOException {
    LinkKey key = new LinkKey(directory.toAbsolutePath().resolve(FILE));
    // Another user may have opened the old file while its mode allowed that.
    Files.deleteIfExists(key.file);
    try (var out = Channels.newOutputStream(PrivateFiles.create(key.file))) {
      out.write(key.secret);
    }
    return key;
  }

  public byte[] secret() {
    return secret.clone();
  }

  /** The file as a URI, which does not depend on the charset of a process. */
  public String location() {
    return file.toUri().toASCIIString();
  }

  /**
   * Reads the key of another process. May wait for the disk.
   *
   * @param location its {@link #location}, which may come from anybody
   * @return empty if no key is there, or this user may not read it
   */
  public Optional<byte[]> readOther(String location) {
    try {
      Path other = location.startsWith("file:") ? Path.of(URI.create(location)) : Path.of("");
      if (!other.endsWith(FILE) || isOnOtherServer(other) || !Files.isRegularFile(other)) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(other)) {
        return Optional.of(in.readNBytes(BYTES + 1)).filter(key -> key.length == BYTES);
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** Windows would log in at any server that a path names. */
  private boolean isOnOtherServer(Path other) {
    return other.toString().startsWith("\\\\") && !Objects.equals(other.getRoot(), file.getRoot());
  }

  /** Deletes the file. One that stays is worthless. */
  @Override
  public void close() {
    var _ = file.toFile().delete();
  }
}
