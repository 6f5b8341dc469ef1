package synod.replica.figures;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.platform.Disk;
import synod.replica.platform.Links;
import synod.replica.platform.ReplicaStorage;
import synod.storage.files.Syncs;
import synod.transport.EventLoop;

/**
 * Renews the {@link Figures} of a replica once a second. Any thread may read them. All other
 * methods run on the event loop.
 */
public final class Gauges {
  private static final long SECOND = SECONDS.toNanos(1);

  /** A young process loads classes and compiles them, and others start beside it. */
  private static final long YOUNG = SECONDS.toNanos(10);

  /** The median of fewer seconds with a sync says nothing. An idle cluster syncs every 5 s. */
  private static final int MIN_SYNC_SAMPLES = 3;

  private final EventLoop loop;
  private final ReplicaStorage storage;
  private final Disk disk;
  private final Samples syncMicros = new Samples();
  private final Samples slotRates = new Samples();
  private final Map<ReplicaId, LinkGauge> peers = new TreeMap<>();
  private LoopGauge ticks = new LoopGauge(0, 0);
  private Links links = Links.NONE;
  private long startedAt;

  // As of the end of the last second.
  private long measuredAt;
  private Syncs syncs = Syncs.NONE;
  private long applied;

  private volatile Figures figures = Figures.NONE;

  /** What the rest of the replica knows. */
  public interface View {
    /** The other members. */
    List<ReplicaId> peers();

    boolean reaches(ReplicaId peer);

    /** How long the present sync has been running; 0 if there is none. */
    long waitsForDiskMs();
  }

  public Gauges(EventLoop loop, ReplicaStorage storage) {
    this.loop = loop;
    this.storage = storage;
    this.disk = storage.disk();
  }

  public void start(Links connected) {
    links = connected;
    startedAt = loop.now();
    measuredAt = startedAt;
    ticks = new LoopGauge(startedAt, loop.cpuTime());
    applied = storage.machine().applied();
  }

  public Figures figures() {
    return figures;
  }

  public void ponged(ReplicaId peer, Message.Pong pong) {
    LinkGauge link = peers.get(peer);
    if (link != null) {
      link.ponged(Math.max(0, storage.clock().source().elapsed() - pong.at()));
    }
  }

  public void appliesLongSlot() {
    ticks.appliesLongSlot();
  }

  /**
   * Records a tick, and returns whether the figures are new.
   *
   * @param interval the time after the last tick at which this one was due
   */
  public boolean tick(Duration interval, View view) {
    long now = loop.now();
    ticks.tick(now, loop.cpuTime(), interval.toNanos());
    peers.values().forEach(LinkGauge::tick);
    if (now - measuredAt < SECOND) {
      return false;
    }
    long elapsed = now - measuredAt;
    measuredAt = now;
    boolean isOrdinary = disk.progress().isEmpty();
    long sync = measureSyncs(isOrdinary, view);
    figures =
        new Figures(
            now - startedAt >= YOUNG && syncMicros.count() >= MIN_SYNC_SAMPLES,
            sync,
            ticks.endSecond(elapsed, isOrdinary),
            measureSlots(elapsed),
            measureLinks(elapsed, view));
    return true;
  }

  /** A sync that has been running for a whole second counts at once: it may never end. */
  private long measureSyncs(boolean isOrdinary, View view) {
    Syncs before = syncs;
    syncs = disk.syncs();
    long count = syncs.count() - before.count();
    if (count > 0 && isOrdinary) {
      syncMicros.add(NANOSECONDS.toMicros(syncs.nanos() - before.nanos()) / count);
    }
    long waits = 1_000 * view.waitsForDiskMs();
    boolean hangs = isOrdinary && waits >= NANOSECONDS.toMicros(SECOND);
    return Math.max(syncMicros.median(), hangs ? waits : 0);
  }

  private long measureSlots(long elapsed) {
    long before = applied;
    applied = storage.machine().applied();
    slotRates.add(1_000 * (applied - before) / NANOSECONDS.toMillis(elapsed));
    return slotRates.sum() / slotRates.count();
  }

  private List<Figures.Peer> measureLinks(long elapsed, View view) {
    List<ReplicaId> members = view.peers();
    peers.keySet().retainAll(members);
    members.forEach(member -> peers.computeIfAbsent(member, LinkGauge::new));
    List<Figures.Peer> reached = new ArrayList<>();
    peers.forEach((peer, link) -> {
      Figures.Peer measured = link.endSecond(links, NANOSECONDS.toMillis(elapsed));
      if (view.reaches(peer)) {
        reached.add(measured);
      }
    });
    return List.copyOf(reached);
  }
}
