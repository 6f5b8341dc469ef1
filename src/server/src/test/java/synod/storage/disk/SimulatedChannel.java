package synod.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import synod.storage.disk.SimulatedDisk.Fault;

/** An open file of a {@link SimulatedDisk}. It fails once its process is dead. */
final class SimulatedChannel extends FileChannel {
  private final SimulatedDisk disk;
  private final Path path;
  private final SimulatedFile file;
  private final boolean direct;
  private final int process;
  private long position;
  private boolean hasLock;

  SimulatedChannel(SimulatedDisk disk, Path path, SimulatedFile file, boolean direct) {
    this.disk = disk;
    this.path = path;
    this.file = file;
    this.direct = direct;
    this.process = disk.process();
  }

  private void requireAlive() throws IOException {
    if (process != disk.process()) {
      throw new IOException("the process is dead");
    }
  }

  private void fail(Fault.Kind kind, String message) throws IOException {
    if (disk.hits(kind, path)) {
      throw new IOException(message);
    }
  }

  @Override
  public int read(ByteBuffer to, long at) throws IOException {
    requireAlive();
    byte[] bytes = new byte[to.remaining()];
    int count = file.read(direct, at, bytes);
    if (count > 0) {
      to.put(bytes, 0, count);
    }
    return count;
  }

  @Override
  public int write(ByteBuffer from, long at) throws IOException {
    requireAlive();
    fail(Fault.Kind.WRITE_FAILS, "Input/output error");
    fail(Fault.Kind.DISK_IS_FULL, "No space left on device");
    byte[] bytes = new byte[from.remaining()];
    from.get(bytes);
    file.write(at, bytes);
    return bytes.length;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    requireAlive();
    if (disk.hits(Fault.Kind.SYNC_FAILS, path)) {
      file.failToSync();
      throw new IOException("Input/output error");
    }
    if (file.isDirectory()) {
      disk.syncNames(path);
    }
    file.sync();
    if (disk.hits(Fault.Kind.DISK_ROTS, path)) {
      file.rot();
    }
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) throws IOException {
    requireAlive();
    if (!file.lock()) {
      throw new OverlappingFileLockException();
    }
    hasLock = true;
    return new FileLock(this, from, size, shared) {
      @Override
      public boolean isValid() {
        return isOpen();
      }

      @Override
      public void release() {}
    };
  }

  /** A dead process has lost its locks already. */
  @Override
  protected void implCloseChannel() {
    if (process == disk.process()) {
      file.dropLock();
      if (hasLock) {
        file.releaseInJvm();
      }
    }
  }

  @Override
  public int read(ByteBuffer to) throws IOException {
    int count = read(to, position);
    position += Math.max(0, count);
    return count;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int count = write(from, position);
    position += count;
    return count;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long next) {
    position = next;
    return this;
  }

  @Override
  public long size() {
    return file.size();
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    requireAlive();
    file.truncate(size);
    return this;
  }

  // ---------------------------------------------------------------- not needed

  @Override
  public long read(ByteBuffer[] to, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long at, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }
}
