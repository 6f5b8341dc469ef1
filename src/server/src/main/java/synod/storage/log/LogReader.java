package synod.storage.log;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.StoreException;
import synod.paxos.Batch;
import synod.paxos.learner.StateMachine;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.Progress;
import synod.storage.log.RecordGroup.BatchLocation;
import synod.storage.log.RecordGroup.Header;
import synod.storage.log.Segments.Segment;
import synod.store.HeapTooSmall;

/**
 * Reads the log when a process starts, and applies its applied slots to the state machine.
 *
 * <p>The log ends at the first group that is not whole. If a later group is whole, the bytes
 * between were synced once and are damaged now, and the reader refuses the log. Otherwise the last
 * process died while it wrote the group. {@link LogBounds} detects whether synced groups were lost.
 */
public final class LogReader {
  /** No log reaches this number, which would take centuries of syncs. */
  private static final long MAX_GROUPS = 1L << 44;

  private final Path directory;
  private final StateMachine machine;
  private final long secret;
  private final Deque<Segment> segments = new ArrayDeque<>();
  private final TreeMap<Long, BatchLocation> accepted = new TreeMap<>();
  private final TreeMap<Long, BatchLocation> learned = new TreeMap<>();
  private LogState state = LogState.NONE;
  private long groups;
  private long firstSegment;

  /** Once a slot does not fit into the heap, the later ones are only counted. */
  private Optional<HeapTooSmall> tooSmall = Optional.empty();

  private long lastCounted;

  /**
   * How a log is opened.
   *
   * @param machine has the state of the newest snapshot
   */
  public record Start(int segmentBytes, StateMachine machine, Progress progress) {}

  private LogReader(Path directory, StateMachine machine, long secret) {
    this.directory = directory;
    this.machine = machine;
    this.secret = secret;
  }

  /**
   * Reads the log, and creates it if there is none.
   *
   * @param secret see {@link RecordGroup#tag}
   */
  static Log.Content read(Path directory, Start start, long secret) {
    DurableFiles.create(directory);
    LogReader reader = new LogReader(directory, start.machine(), secret);
    try {
      reader.read(start.progress());
    } catch (RuntimeException e) {
      reader.segments.forEach(Segment::close);
      throw e;
    }
    return new Log.Content(
        new Segments(directory, start.segmentBytes(), secret, reader.segments),
        reader.state,
        reader.groups,
        reader.accepted,
        reader.learned);
  }

  /**
   * What {@link #inspect} has found. The batches can be read until the segments are closed.
   *
   * @param isDamaged whether a replica would refuse the log. The rest describes the part before the
   *     damage then
   */
  public record Inspected(
      LogState state,
      long groups,
      TreeMap<Long, BatchLocation> accepted,
      TreeMap<Long, BatchLocation> learned,
      boolean isDamaged) {}

  /**
   * Reads the log as far as it is whole, and writes nothing.
   *
   * @param closing receives the open files
   */
  public static Inspected inspect(
      Path directory, StateMachine machine, long secret, CloseStack closing) {
    LogReader reader = new LogReader(directory, machine, secret);
    reader.segmentNumbers().stream()
        .map(number -> closing.push(Segment.openToRead(directory, number)))
        .forEach(reader.segments::add);
    boolean isDamaged = false;
    try {
      reader.readSegments(Progress.unseen());
      reader.requireAllSlots();
    } catch (StoreException e) {
      isDamaged = true;
    }
    reader.requireHeap();
    return new Inspected(reader.state, reader.groups, reader.accepted, reader.learned, isDamaged);
  }

  private void read(Progress progress) {
    openSegments();
    readSegments(progress);
    cutBehindLastGroup();
    requireHeap();
    requireAllSlots();
  }

  private void requireHeap() {
    if (tooSmall.isPresent()) {
      applyUpTo(Long.MAX_VALUE);
      throw tooSmall.get();
    }
  }

  private void requireAllSlots() {
    if (groups > 0 && firstSegment > state.oldest()) {
      throw damaged(Segment.path(directory, state.oldest()) + " is missing or empty");
    }
    if (machine.applied() < state.applied()) {
      throw damaged(
          String.format(
              Locale.ROOT,
              "%s holds no batch of slot %d, and the newest snapshot is older",
              directory,
              machine.applied() + 1));
    }
  }

  private List<Long> segmentNumbers() {
    return DurableFiles.list(directory).stream()
        .map(path -> String.valueOf(path.getFileName()))
        .filter(Segment::isName)
        .map(Long::valueOf)
        .sorted()
        .toList();
  }

  private void openSegments() {
    List<Long> numbers = segmentNumbers();
    long expected = numbers.isEmpty() ? 1 : numbers.get(0);
    for (long number : numbers) {
      if (number != expected) {
        throw damaged(Segment.path(directory, expected) + " is missing");
      }
      segments.add(Segment.open(directory, number));
      expected++;
    }
    if (segments.isEmpty()) {
      segments.add(Segment.open(directory, 1));
      DurableFiles.syncNames(directory);
    }
  }

  private void readSegments(Progress progress) {
    long size = segments.stream().mapToLong(Segment::size).sum();
    try (Progress.Task task = progress.begin("starts, and replays its log", size)) {
      boolean more = true;
      for (Segment segment : segments) {
        ByteBuffer bytes = segment.read(0, Math.toIntExact(segment.size()));
        int end = more ? readGroups(segment, bytes) : 0;
        more = end > 0 || groups == 0;
        requireNoGroupBehind(segment, bytes, end);
        task.advance(segment.size());
      }
    }
  }

  /**
   * Segments after the last group are empty or hold bytes of an earlier use. They are deleted only
   * after all segments were checked, so that a refused start changes nothing.
   */
  private void cutBehindLastGroup() {
    Segment last = lastWithGroups();
    while (segments.getLast() != last) {
      segments.removeLast().delete();
    }
    // The last process may have died between a write and its sync, or by a failed sync. What this
    // process has read must be durable before it answers from it.
    last.writeAgain();
  }

  /** Returns the offset of the first group that is not whole. */
  private int readGroups(Segment segment, ByteBuffer bytes) {
    int offset = 0;
    long number = number(segment, bytes, offset);
    while (isNext(number) && isWhole(bytes, offset)) {
      int end = offset + RecordGroup.HEADER + bytes.getInt(offset);
      firstSegment = groups == 0 ? segment.number() : firstSegment;
      readGroup(segment, bytes.duplicate().limit(end).position(offset + RecordGroup.HEADER));
      groups = number;
      offset = align(end);
      segment.extend(offset, 0);
      number = number(segment, bytes, offset);
    }
    return offset;
  }

  /** The first number is unknown if segments were released. */
  private boolean isNext(long number) {
    return groups == 0 ? number > 0 && number < MAX_GROUPS : number == groups + 1;
  }

  private static int align(int offset) {
    return Math.addExact(offset, RecordGroup.ALIGNMENT - 1) & -RecordGroup.ALIGNMENT;
  }

  private long number(Segment segment, ByteBuffer bytes, int offset) {
    return offset + RecordGroup.HEADER <= bytes.limit()
        ? RecordGroup.tag(secret, segment.number(), bytes.getLong(offset + 2 * Integer.BYTES))
        : 0;
  }

  private static boolean isWhole(ByteBuffer bytes, int offset) {
    if (offset + RecordGroup.HEADER > bytes.limit()) {
      return false;
    }
    int length = bytes.getInt(offset);
    int end = offset + RecordGroup.HEADER + length;
    return length > 0
        && end > 0
        && end <= bytes.limit()
        && RecordGroup.checksum(bytes, offset + 2 * Integer.BYTES, end)
            == bytes.getInt(offset + Integer.BYTES);
  }

  private void requireNoGroupBehind(Segment segment, ByteBuffer bytes, int end) {
    for (int offset = end;
        offset + RecordGroup.HEADER <= bytes.limit();
        offset += RecordGroup.ALIGNMENT) {
      long number = number(segment, bytes, offset);
      if (number > groups && number < MAX_GROUPS && isWhole(bytes, offset)) {
        Segment last = lastWithGroups();
        throw damaged(
            String.format(Locale.ROOT, "%s is damaged after byte %d", last.path(), last.end()));
      }
    }
  }

  private Segment lastWithGroups() {
    return segments.stream()
        .filter(segment -> segment.end() > 0)
        .reduce((earlier, later) -> later)
        .orElseGet(segments::getFirst);
  }

  private static StoreException damaged(String reason) {
    return new StoreException("cannot open the log: " + reason + DurableFiles.REPLACE_DIRECTORY);
  }

  private void readGroup(Segment segment, ByteBuffer records) {
    for (byte kind = records.get(); kind != RecordGroup.STATE; kind = records.get()) {
      Header header = Header.get(kind, records);
      BatchLocation location = BatchLocation.onDisk(header, segment, records);
      segment.extend(segment.end(), header.slot());
      if (header.slot() > state.truncated()) {
        (header.isAccepted() ? accepted : learned).put(header.slot(), location);
      }
    }
    state = LogState.get(records);
    apply();
  }

  /** Applies the applied slots whose batches were read, then drops the truncated ones. */
  private void apply() {
    applyUpTo(state.applied());
    accepted.headMap(state.truncated(), true).clear();
    learned.headMap(state.truncated(), true).clear();
  }

  private void applyUpTo(long last) {
    for (long slot = Math.max(machine.applied(), lastCounted) + 1; slot <= last; slot++) {
      Optional<Batch> batch = batch(slot);
      if (batch.isEmpty()) {
        return;
      }
      apply(slot, batch.get());
    }
  }

  private void apply(long slot, Batch batch) {
    lastCounted = slot;
    try {
      tooSmall.ifPresentOrElse(end -> end.add(batch), () -> machine.apply(slot, batch));
    } catch (HeapTooSmall end) {
      tooSmall = Optional.of(end);
    }
  }

  private Optional<Batch> batch(long slot) {
    return Optional.ofNullable(learned.get(slot))
        .or(() -> Optional.ofNullable(accepted.get(slot)))
        .flatMap(BatchLocation::read);
  }
}
