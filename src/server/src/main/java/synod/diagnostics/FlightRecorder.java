package synod.diagnostics;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

/**
 * Remembers the recent past of this process, so that a person can ask later why something happened:
 * the last {@link #SLOTS} slots, the last event of each rare type, slow syncs, and the last hour.
 *
 * <ol>
 *   <li>It takes about 2.5 MiB at most.
 *   <li>It is cheap. Each column is written by the thread of one role. A slot costs four
 *       uncontended locks and four reads of the clock, and creates no object. A sync costs a
 *       comparison.
 * </ol>
 */
public final class FlightRecorder implements Consumer<Event>, Events.DiskListener {
  /** The number of slots that it remembers. */
  static final int SLOTS = 16_384;

  /** The number of slots with adoptions and retransmissions, which are rare. */
  static final int RARE_SLOTS = 1024;

  private final SlotColumn adopted = new SlotColumn(RARE_SLOTS);
  private final SlotColumn proposed = new SlotColumn(SLOTS);
  private final SlotColumn resent = new SlotColumn(RARE_SLOTS);
  private final SlotColumn accepted = new SlotColumn(SLOTS);
  private final SlotColumn counted = new SlotColumn(SLOTS);
  private final SlotColumn applied = new SlotColumn(SLOTS);
  private final History history = new History();
  private final Map<Class<?>, HistoryEntry> last = new ConcurrentHashMap<>();

  private final LatencySpikes slowSyncs = new LatencySpikes();
  private final Durations syncs = new Durations();
  private final LongAdder elections = new LongAdder();
  private final LongSupplier micros;
  private volatile long slowMicros;

  private volatile long syncBegan;
  private volatile Supplier<Duration> backgroundWait = () -> Duration.ZERO;
  private volatile long syncTook;
  private volatile long startedAt = -1;

  /** The id of the replica for each bit of a quorum. Only the learner appends to it. */
  private volatile int[] replicas;

  /**
   * @param replicas the members at the start; quorums are remembered for the first 64 replicas
   * @param micros a clock in microseconds since 1970 that never falls
   * @param slow a sync that takes longer is remembered
   */
  public FlightRecorder(List<ReplicaId> replicas, LongSupplier micros, Duration slow) {
    this.replicas = replicas.stream().mapToInt(ReplicaId::number).toArray();
    this.micros = micros;
    this.slowMicros = TimeUnit.NANOSECONDS.toMicros(slow.toNanos());
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.Applied e) {
      applied(e);
    } else if (event instanceof Event.Accepted e) {
      accepted.put(e.slot(), now(), e.ballot(), syncTook);
    } else if (event instanceof Event.Proposed e) {
      proposed.put(e.slot(), now(), e.ballot(), e.bytes());
    } else if (event instanceof Event.SlotChosen e) {
      counted.put(e.slot(), now(), e.ballot(), bits(e.acceptors()));
    } else if (event instanceof Event.Retransmitted e) {
      resent.count(e.slot(), now(), e.ballot());
    } else if (event instanceof Event.Adopted e) {
      adopted.put(e.slot(), now(), e.from(), 0);
    } else if (!EventText.isFrequent(event)) {
      countElection(event);
      long at = now();
      last.put(event.getClass(), new HistoryEntry(at, event, 1, EventText.of(event)));
      history.add(at, event);
    }
  }

  private void countElection(Event event) {
    if (event instanceof Event.LeaderChanged changed && !changed.ballot().equals(Ballot.NONE)) {
      elections.increment();
    }
  }

  /** After a restart the learner reports its last applied slot again, which is ignored here. */
  private void applied(Event.Applied event) {
    if (startedAt < 0) {
      startedAt = event.slot();
    } else if (event.slot() > Math.max(startedAt, applied.last())) {
      applied.put(event.slot(), now(), Ballot.NONE, event.commands());
    }
  }

  @Override
  public void begins(RoleName role) {
    if (role == RoleName.ACCEPTOR) {
      syncBegan = now();
    }
  }

  @Override
  public void synced(RoleName role, long nanos) {
    long took = TimeUnit.NANOSECONDS.toMicros(nanos);
    if (role == RoleName.ACCEPTOR) {
      syncTook = took;
    }
    syncs.add(took);
    if (took > slowMicros) {
      slowSyncs.add(
          new LatencySpikes.Spike(
              TimeUnit.MICROSECONDS.toSeconds(now()), TimeUnit.MICROSECONDS.toMillis(took)));
    }
  }

  @Override
  public void ends(RoleName role) {
    if (role == RoleName.ACCEPTOR) {
      syncBegan = 0;
    }
  }

  private long bits(List<ReplicaId> quorum) {
    long bits = 0;
    for (ReplicaId acceptor : quorum) {
      int place = place(acceptor.number());
      bits |= place >= Long.SIZE ? 0 : 1L << place;
    }
    return bits;
  }

  /** A replica that has joined later gets the next place. */
  private int place(int acceptor) {
    for (int place = 0; place < replicas.length; place++) {
      if (replicas[place] == acceptor) {
        return place;
      }
    }
    replicas = IntStream.concat(IntStream.of(replicas), IntStream.of(acceptor)).toArray();
    return replicas.length - 1;
  }

  private List<ReplicaId> replicas(long bits) {
    return BitSet.valueOf(new long[] {bits}).stream()
        .mapToObj(place -> new ReplicaId(replicas[place]))
        .toList();
  }

  /** The current time, in microseconds since 1970. */
  public long now() {
    return micros.getAsLong();
  }

  /** The events of one slot, as far as they are remembered. */
  public SlotTimeline timeline(long slot) {
    Optional<SlotTimeline.Moment> count = counted.at(slot);
    return new SlotTimeline(
        adopted.at(slot),
        proposed.at(slot),
        resent.at(slot),
        accepted.at(slot),
        count,
        replicas(count.map(SlotTimeline.Moment::amount).orElse(0L)),
        applied.at(slot));
  }

  /** The first slot that is remembered; if there is none yet, the next slot. */
  public long oldest() {
    return applied.oldest() == 0 ? Math.max(0, startedAt) + 1 : applied.oldest();
  }

  /** Whether older slots were overwritten. If not, older slots precede the process. */
  public boolean isFull() {
    return applied.isFull();
  }

  /** {@code waits}: how long a sync has been running that no role waits for. */
  public void watchDisk(Supplier<Duration> waits) {
    backgroundWait = waits;
  }

  /** How long the log has been waiting for its disk, in microseconds; 0 if it does not wait. */
  public long waitsForDisk() {
    long began = syncBegan;
    long inBackground = TimeUnit.MICROSECONDS.convert(backgroundWait.get());
    return Math.max(began == 0 ? 0 : now() - began, inBackground);
  }

  /** From now on, a sync that takes longer is remembered. */
  public void setSlow(Duration slow) {
    slowMicros = TimeUnit.NANOSECONDS.toMicros(slow.toNanos());
  }

  /** The slow syncs of all roles. */
  public LatencySpikes slowSyncs() {
    return slowSyncs;
  }

  /** The syncs of all roles. */
  public Durations syncs() {
    return syncs;
  }

  /** How often this process has heard of a new leader, or of the same one with a new ballot. */
  public long elections() {
    return elections.sum();
  }

  /** The last event of this type. Events of ordinary slots are not remembered here. */
  public Optional<HistoryEntry> last(Class<? extends Event> kind) {
    return Optional.ofNullable(last.get(kind));
  }

  /** The newest entries of the last hour, in order of time. */
  public List<HistoryEntry> history(int count) {
    return history.last(count, now());
  }

  /**
   * A notable event of the last hour.
   *
   * @param at its last occurrence, in microseconds since 1970 by this replica's clock
   * @param times the number of occurrences in a row
   * @param text the description for a person
   */
  public record HistoryEntry(long at, Event event, int times, String text) {}

  /**
   * The events of one slot at one replica. An event is missing if it happened at another replica,
   * before the process started, or too long ago.
   *
   * @param adopted with the ballot at which the batch was accepted before
   * @param proposed the amount is the size of the batch in bytes
   * @param resent the last time; the amount is the number of times
   * @param accepted the amount is the duration of the sync, in microseconds
   * @param counted the learner has counted a quorum
   * @param quorum the acceptors in that quorum
   * @param applied the amount is the number of commands
   */
  public record SlotTimeline(
      Optional<Moment> adopted,
      Optional<Moment> proposed,
      Optional<Moment> resent,
      Optional<Moment> accepted,
      Optional<Moment> counted,
      List<ReplicaId> quorum,
      Optional<Moment> applied) {

    /** {@code at} is in microseconds since 1970 by this replica's clock. */
    public record Moment(long at, Ballot ballot, long amount) {}
  }
}
