package synod.storage.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.system.FileSync;
import synod.system.PrivateFiles;

/**
 * A new private file that gets its name when it is complete and on disk. Until then it is a part
 * with a random name, so that the part of a killed process is in nobody's way.
 */
public final class WholeFile implements AutoCloseable {
  private final Path file;
  private final Path part;
  private final FileChannel channel;
  private final OutputStream out;

  /** {@code file} is an absolute path. */
  public WholeFile(Path file) throws IOException {
    String mark = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    this.file = file;
    this.part = Path.of(file + "." + mark + ".part");
    // Ctrl-C and SIGTERM end the JVM without a call of close.
    part.toFile().deleteOnExit();
    this.channel = PrivateFiles.create(part);
    this.out = new BufferedOutputStream(Channels.newOutputStream(channel));
  }

  public OutputStream out() {
    return out;
  }

  /** Puts all that was written on disk, and returns the part for reading it back. */
  public Path sync() throws IOException {
    out.flush();
    channel.force(true);
    return part;
  }

  /** Fails if the name is taken. */
  public void complete() throws IOException {
    sync();
    channel.close();
    Files.move(part, file);
    syncName();
    deleteOtherParts();
  }

  /** Without it, a power cut could take the new name away. */
  private void syncName() throws IOException {
    Path directory = file.resolveSibling("");
    if (Files.isReadable(directory)) {
      FileSync.sync(directory);
    }
  }

  /** None of them can get the name any more, even if its process still runs. */
  private void deleteOtherParts() {
    Pattern parts = Pattern.compile(Pattern.quote(file.toString()) + "\\.[0-9a-f]{16}\\.part");
    try (Stream<Path> siblings = Files.list(file.resolveSibling(""))) {
      for (Path other : siblings.filter(one -> parts.matcher(one.toString()).matches()).toList()) {
        Files.deleteIfExists(other);
      }
    } catch (IOException e) {
      // They may belong to another user. The file is complete all the same.
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(part);
  }
}
