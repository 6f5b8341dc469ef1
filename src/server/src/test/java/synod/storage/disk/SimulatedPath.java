package synod.storage.disk;

import java.io.File;
import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path on a {@link SimulatedDisk} or a {@link MortalDisk}. It has the syntax of a path of this
 * machine.
 */
record SimulatedPath(SimulatedPath.Files files, Path plain) implements Path {

  /** The file system that leads from a path to its disk. */
  static final class Files extends FileSystem {
    private final FileSystemProvider disk;

    Files(FileSystemProvider disk) {
      this.disk = disk;
    }

    @Override
    public FileSystemProvider provider() {
      return disk;
    }

    @Override
    public Path getPath(String first, String... more) {
      return new SimulatedPath(this, Path.of(first, more));
    }

    @Override
    public void close() {}

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public boolean isReadOnly() {
      return false;
    }

    @Override
    public String getSeparator() {
      return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
      return List.of();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
      return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
      return Set.of("basic");
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
      throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
      throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
      throw new UnsupportedOperationException();
    }
  }

  private static Path plain(Path path) {
    return path instanceof SimulatedPath simulated ? simulated.plain : path;
  }

  private SimulatedPath with(Path other) {
    return new SimulatedPath(files, other);
  }

  @Override
  public FileSystem getFileSystem() {
    return files;
  }

  @Override
  public boolean isAbsolute() {
    return plain.isAbsolute();
  }

  @Override
  public Path getRoot() {
    return with(plain.getRoot());
  }

  @Override
  public Path getFileName() {
    return with(plain.getFileName());
  }

  @Override
  public @Nullable Path getParent() {
    Path parent = plain.getParent();
    return parent == null ? null : with(parent);
  }

  @Override
  public int getNameCount() {
    return plain.getNameCount();
  }

  @Override
  public Path getName(int index) {
    return with(plain.getName(index));
  }

  @Override
  public Path subpath(int begin, int end) {
    return with(plain.subpath(begin, end));
  }

  @Override
  public boolean startsWith(Path other) {
    return plain.startsWith(plain(other));
  }

  @Override
  public boolean endsWith(Path other) {
    return plain.endsWith(plain(other));
  }

  @Override
  public Path normalize() {
    return with(plain.normalize());
  }

  @Override
  public Path resolve(Path other) {
    return with(plain.resolve(plain(other)));
  }

  @Override
  public Path relativize(Path other) {
    return with(plain.relativize(plain(other)));
  }

  @Override
  public URI toUri() {
    return plain.toUri();
  }

  @Override
  public Path toAbsolutePath() {
    return with(plain.toAbsolutePath());
  }

  @Override
  public Path toRealPath(LinkOption... options) {
    return with(plain.normalize());
  }

  /** A directory of this machine, which has free space. */
  @Override
  public File toFile() {
    return new File(System.getProperty("java.io.tmpdir"));
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int compareTo(Path other) {
    return plain.compareTo(plain(other));
  }

  @Override
  public String toString() {
    return plain.toString();
  }
}
