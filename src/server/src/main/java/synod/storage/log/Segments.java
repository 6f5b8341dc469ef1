package synod.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.OpenFile;
import synod.system.PrivateFiles;

/**
 * The files of the {@link Log}, with consecutive numbers. Groups are appended to the last file. A
 * group lies in one file. A file that is no longer needed becomes the next one, since overwriting
 * existing blocks is faster than allocating new ones. Not thread-safe.
 */
public final class Segments implements AutoCloseable {
  private final Path directory;
  private final int segmentBytes;
  private final long secret;
  private final Deque<Segment> inUse;
  private final SegmentWatch watch;
  private Optional<Segment> spare = Optional.empty();

  /**
   * Continues after the segments in use, of which there is at least one.
   *
   * @param segmentBytes the size of a segment; a segment with a larger group is larger
   * @param secret see {@link RecordGroup#tag}
   */
  Segments(Path directory, int segmentBytes, long secret, Deque<Segment> inUse) {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    this.secret = secret;
    this.inUse = new ArrayDeque<>(inUse);
    this.watch = new SegmentWatch(directory, System::nanoTime);
  }

  /**
   * Writes the group and returns its size. It is durable after the next {@link #sync}. With {@code
   * parts}, most of a large group is synced here.
   */
  int append(RecordGroup group, long number, LogState state, Optional<SyncSplitter> parts) {
    int size = group.finish(state);
    Segment last = inUse.getLast();
    watch.requireInPlace(last.name);
    if (last.end() > 0 && last.end() + size > segmentBytes) {
      last = spare.orElseGet(() -> create(inUse.getLast().number() + 1));
      spare = Optional.empty();
      inUse.add(last);
    }
    long tag = RecordGroup.tag(secret, last.number(), number);
    group.written(last, last.append(group.encode(tag), group.highest(), segmentBytes, parts));
    return size;
  }

  private Segment create(long number) {
    Segment segment = Segment.open(directory, number);
    DurableFiles.syncNames(directory);
    return segment;
  }

  void sync() {
    inUse.getLast().sync();
  }

  /** The number of the first segment that is needed if all slots up to this one are not. */
  long oldestNeeded(long slot) {
    for (Segment segment : inUse) {
      if (segment.highest() > slot || segment == inUse.getLast()) {
        return segment.number();
      }
    }
    throw new IllegalStateException("a log without a segment");
  }

  /** The bytes of the segments that hold slots above this one. */
  long bytesAbove(long slot) {
    return inUse.stream().filter(segment -> segment.highest() > slot).mapToLong(Segment::end).sum();
  }

  /**
   * Releases segments before this one, oldest first, until so many bytes are released.
   *
   * @return whether some are left
   */
  boolean releaseBefore(long number, long bytes) {
    long released = 0;
    while (inUse.getFirst().number() < number && released < bytes) {
      Segment old = inUse.removeFirst();
      released += old.size();
      if (spare.isEmpty() && old.size() <= segmentBytes && !old.mayHaveLargePages) {
        spare = Optional.of(old.renumber(inUse.getLast().number() + 1));
      } else {
        old.delete();
      }
    }
    return inUse.getFirst().number() < number;
  }

  @Override
  public void close() {
    try (CloseStack closing = new CloseStack()) {
      inUse.forEach(closing::push);
      spare.ifPresent(closing::push);
    }
  }

  /**
   * One file of the log. The segment writes zeros ahead of small groups. Syncing a group that
   * overwrites zeros takes about two thirds of the time, since the length of the file stays.
   *
   * <p>The file grows page by page. Since Linux 6.16, ext4 keeps a larger write together in the
   * page cache, and each later sync of a few bytes there would write all of it again: 1 MiB for a
   * group of 100 bytes. Only large groups extend the file in one write each, and nothing overwrites
   * them: such a file is not used again.
   */
  public static final class Segment implements AutoCloseable {
    private static final int ZEROS = 1 << 20;

    private static final int PAGE = 4096;

    /** From this usual size on, groups cost less without the zeros. */
    private static final int LARGE_GROUP = 16 << 10;

    /** The usual size follows about so many groups. */
    private static final int RECENT_GROUPS = 8;

    private final long number;
    private final Path path;
    private final OpenFile name;
    private final FileChannel file;
    private long end;
    private long length;
    private long highest;

    /** A moving average. One small group among large ones must not have them written twice. */
    private long usualGroup;

    private boolean mayHaveLargePages;
    private boolean isReopened;
    private volatile boolean released;

    private Segment(long number, Path path, FileChannel file, long length) {
      this.number = number;
      this.path = path;
      this.name = OpenFile.at(path);
      this.file = file;
      this.length = length;
    }

    /** Opens the file, and creates it if there is none. */
    static Segment open(Path directory, long number) {
      return open(directory, number, true);
    }

    static Segment openToRead(Path directory, long number) {
      return open(directory, number, false);
    }

    private static Segment open(Path directory, long number, boolean writes) {
      Path path = path(directory, number);
      try {
        FileChannel file =
            writes
                ? PrivateFiles.open(path, StandardOpenOption.READ)
                : FileChannel.open(path, StandardOpenOption.READ);
        Segment segment = new Segment(number, path, file, file.size());
        segment.isReopened = true;
        segment.mayHaveLargePages = segment.length > 0; // the page cache outlives a process
        return segment;
      } catch (IOException e) {
        throw DurableFiles.failure("open", path, e);
      }
    }

    static Path path(Path directory, long number) {
      return directory.resolve(String.format(Locale.ROOT, "%016d", number));
    }

    public static boolean isName(String name) {
      return name.matches("\\d{16}");
    }

    /** Gives the file a new number. Its old content is ignored from then on. */
    private Segment renumber(long next) {
      released = true;
      Path to = path(path.resolveSibling("."), next).normalize();
      DurableFiles.rename(path, to);
      return new Segment(next, to, file, length);
    }

    long number() {
      return number;
    }

    Path path() {
      return path;
    }

    /** The offset of the next group. */
    long end() {
      return end;
    }

    /** The highest slot of any batch in the segment. */
    long highest() {
      return highest;
    }

    /** Records that the segment holds groups up to this offset, and a batch of this slot. */
    void extend(long newEnd, long slot) {
      end = newEnd;
      highest = Math.max(highest, slot);
    }

    /** Writes the group, and returns its offset. */
    private long append(
        ByteBuffer group, long slot, int segmentBytes, Optional<SyncSplitter> parts) {
      long offset = end;
      int size = group.remaining();
      usualGroup = usualGroup == 0 ? size : usualGroup + (size - usualGroup) / RECENT_GROUPS;
      try {
        if (isReopened) {
          cutTail();
        }
        int begin = group.position();
        if (parts.isPresent()) {
          parts
              .get()
              .syncAllButTheLast(group, part -> syncPart(part, offset + group.position() - begin));
        }
        extend(write(group, offset + group.position() - begin), slot);
        if (end > length) {
          long zeros = hasSmallGroups() ? Math.min(ZEROS, segmentBytes - end) : 0;
          length = zeros > 0 ? write(ByteBuffer.allocate((int) zeros), end) : end;
        }
        return offset;
      } catch (IOException e) {
        throw DurableFiles.failure("write to", path, e);
      }
    }

    private boolean hasSmallGroups() {
      return usualGroup < LARGE_GROUP;
    }

    /** A crash after a part leaves a torn group, as a crash during any write may. */
    private void syncPart(ByteBuffer part, long offset) throws IOException {
      write(part, offset);
      sync();
    }

    /** Reading the log at the start has cached its tail in large pieces too. */
    private void cutTail() throws IOException {
      file.truncate(end);
      length = end;
      isReopened = false;
    }

    /** Returns the offset after the bytes. */
    private long write(ByteBuffer bytes, long offset) throws IOException {
      int limit = bytes.limit();
      long next = offset;
      while (bytes.position() < limit) {
        mayHaveLargePages |= next >= length && !hasSmallGroups();
        long growth = hasSmallGroups() ? PAGE - next % PAGE : limit;
        long atOnce = next < length ? length - next : growth;
        bytes.limit((int) Math.min(limit, bytes.position() + atOnce));
        next += file.write(bytes, next);
      }
      return next;
    }

    /** Makes the groups durable that an earlier process has written. */
    void writeAgain() {
      try {
        DurableFiles.writeAgain(file, end);
      } catch (IOException e) {
        throw DurableFiles.failure("write to", path, e);
      }
    }

    void sync() {
      try {
        file.force(false);
      } catch (IOException e) {
        throw DurableFiles.failure("sync", path, e);
      }
    }

    /**
     * Reads so many bytes, and zeros after the end of the file. The result is useless if the
     * segment {@link #isReleased} afterwards.
     */
    ByteBuffer read(long offset, int count) {
      ByteBuffer bytes = ByteBuffer.allocate(count);
      try {
        while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) > 0) {
          // The loop condition reads.
        }
      } catch (IOException e) {
        if (!released) {
          throw DurableFiles.failure("read", path, e);
        }
      }
      return bytes.clear();
    }

    long size() {
      return length;
    }

    boolean isReleased() {
      return released;
    }

    void delete() {
      released = true;
      close();
      DurableFiles.delete(path);
    }

    @Override
    public void close() {
      try {
        file.close();
      } catch (IOException e) {
        throw DurableFiles.failure("close", path, e);
      }
    }
  }
}
