package synod.storage.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import synod.system.DirectIo;

/**
 * A disk in memory, with a page cache in front of it. A process sees the cache. A power cut leaves
 * what the disk has.
 *
 * <ol>
 *   <li>A sync writes the changed pages of a file to the disk, or the names in a directory.
 *   <li>After a failed sync the cache shows the pages as before, takes them for written, and the
 *       disk does not have them. Linux does the same.
 *   <li>A process loses its lock on a file when it closes any channel to that file, as POSIX says.
 * </ol>
 */
public final class SimulatedDisk extends FileSystemProvider {
  private final SimulatedPath.Files files = new SimulatedPath.Files(this);
  private final RandomGenerator random;
  private TreeMap<Path, SimulatedFile> names = new TreeMap<>();
  private final TreeMap<Path, SimulatedFile> namesOnDisk = new TreeMap<>();
  private final List<Fault> faults = new ArrayList<>();
  private int process = 1;
  private boolean isRunning = true;
  private boolean hadFault;
  private boolean opensDirectories = true;

  /** A fault that happens once, to the first file whose path contains the text. */
  public record Fault(Kind kind, String path) {
    public enum Kind {
      SYNC_FAILS,
      WRITE_FAILS,
      DISK_IS_FULL,
      /** The disk stores other bytes than it was given. */
      DISK_ROTS
    }
  }

  public SimulatedDisk(RandomGenerator random) {
    this.random = random;
    Path root = Path.of("/");
    names.put(root, new SimulatedFile(true));
    namesOnDisk.putAll(names);
  }

  public Path path(String path) {
    return files.getPath(path);
  }

  // ---------------------------------------------------------------- faults

  public synchronized void inject(Fault.Kind kind, String path) {
    faults.add(new Fault(kind, path));
  }

  synchronized boolean hits(Fault.Kind kind, Path path) {
    boolean hits =
        faults.removeIf(
            f -> f.kind() == kind && path.toString().replace('\\', '/').contains(f.path()));
    hadFault |= hits;
    return hits;
  }

  /** Whether the running process has met a fault. */
  public synchronized boolean hadFault() {
    return hadFault;
  }

  /** The number of the process. Channels of earlier ones are dead. */
  synchronized int process() {
    return process;
  }

  /** The process dies. The cache stays. Every call fails until the next process {@link #start}s. */
  public synchronized void kill() {
    isRunning = false;
    process++;
    names.values().forEach(SimulatedFile::unlock);
  }

  public synchronized void start() {
    isRunning = true;
    hadFault = false;
    faults.clear();
  }

  /** From now on it opens no directory, as Windows does. */
  public synchronized void refuseDirectories() {
    opensDirectories = false;
  }

  private void requireRunning() throws IOException {
    if (!isRunning) {
      throw new IOException("the process is dead");
    }
  }

  /** The disk has some of the pages that were not synced. */
  public synchronized void cutPower() {
    kill();
    names = new TreeMap<>(namesOnDisk);
    names.values().forEach(file -> file.losePages(random));
  }

  /** Whether this process keeps others out by a lock on the file. */
  public synchronized boolean isLocked(Path path) {
    return file(path).map(SimulatedFile::isLocked).orElse(false);
  }

  // ---------------------------------------------------------------- names

  private static Path key(Path path) {
    return ((SimulatedPath) path).plain().toAbsolutePath().normalize();
  }

  private Optional<SimulatedFile> file(Path path) {
    return Optional.ofNullable(names.get(key(path)));
  }

  private SimulatedFile existing(Path path) throws NoSuchFileException {
    return file(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
  }

  private static boolean isIn(Path directory, Path name) {
    return directory.equals(name.getParent());
  }

  synchronized void syncNames(Path directory) {
    Path key = key(directory);
    namesOnDisk.keySet().removeIf(name -> isIn(key, name));
    names.forEach((name, file) -> {
      if (isIn(key, name)) {
        namesOnDisk.put(name, file);
      }
    });
  }

  @Override
  public synchronized FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    requireRunning();
    boolean creates = options.contains(StandardOpenOption.CREATE);
    if (options.contains(StandardOpenOption.CREATE_NEW) && file(path).isPresent()) {
      throw new FileAlreadyExistsException(path.toString());
    }
    if (file(path).isEmpty() && (creates || options.contains(StandardOpenOption.CREATE_NEW))) {
      names.put(key(path), new SimulatedFile(false));
    }
    SimulatedFile file = existing(path);
    if (file.isDirectory() && !opensDirectories) {
      throw new AccessDeniedException(path.toString());
    }
    if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      file.truncate(0);
    }
    return new SimulatedChannel(this, path, file, options.contains(DirectIo.DIRECT));
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public synchronized DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) {
    List<Path> found = new ArrayList<>();
    for (Path name : names.keySet()) {
      if (isIn(key(directory), name)) {
        found.add(directory.resolve(name.getFileName().toString()));
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return found.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public synchronized void createDirectory(Path directory, FileAttribute<?>... attributes)
      throws IOException {
    requireRunning();
    if (names.putIfAbsent(key(directory), new SimulatedFile(true)) != null) {
      throw new FileAlreadyExistsException(directory.toString());
    }
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    requireRunning();
    existing(path);
    if (names.keySet().stream().anyMatch(name -> isIn(key(path), name))) {
      throw new DirectoryNotEmptyException(path.toString());
    }
    names.remove(key(path));
  }

  @Override
  public synchronized void move(Path from, Path to, CopyOption... options) throws IOException {
    requireRunning();
    SimulatedFile file = existing(from);
    names.remove(key(from));
    names.put(key(to), file);
  }

  @Override
  public synchronized void checkAccess(Path path, AccessMode... modes) throws IOException {
    existing(path);
  }

  @Override
  public synchronized <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return type.cast(new Attributes(existing(path)));
  }

  private record Attributes(SimulatedFile file) implements BasicFileAttributes {
    @Override
    public FileTime lastModifiedTime() {
      return FileTime.fromMillis(0);
    }

    @Override
    public FileTime lastAccessTime() {
      return FileTime.fromMillis(0);
    }

    @Override
    public FileTime creationTime() {
      return FileTime.fromMillis(0);
    }

    @Override
    public boolean isRegularFile() {
      return !file.isDirectory();
    }

    @Override
    public boolean isDirectory() {
      return file.isDirectory();
    }

    @Override
    public boolean isSymbolicLink() {
      return false;
    }

    @Override
    public boolean isOther() {
      return false;
    }

    @Override
    public long size() {
      return file.size();
    }

    @Override
    public Object fileKey() {
      return file;
    }
  }

  // ---------------------------------------------------------------- not needed

  @Override
  public String getScheme() {
    return "simulated";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return files;
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isSameFile(Path one, Path other) {
    return key(one).equals(key(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options) {
    throw new UnsupportedOperationException();
  }
}
