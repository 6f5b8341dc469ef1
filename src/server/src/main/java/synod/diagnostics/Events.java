package synod.diagnostics;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.diagnostics.Fact.Severity;
import synod.paxos.Ballot;
import synod.paxos.Event;

/**
 * Distributes the events of all roles: to the status board, the flight recorder and the followers,
 * and those about elections and crashes to the log. Any thread may call it.
 */
public final class Events implements Consumer<Event> {
  /** The log names at most this many different reasons for failed elections in a row. */
  private static final int MAX_REASONS = 3;

  /** The log repeats a suspicion of the same leader only after this time. */
  private static final long REPEAT_AFTER_MICROS = TimeUnit.SECONDS.toMicros(60);

  private final StatusBoard board;
  private final FlightRecorder recorder;
  private final List<Consumer<Fact.Happened>> followers = new CopyOnWriteArrayList<>();
  private final List<Runnable> leaderFollowers = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<TakeoverOutcome>> takeovers = new CopyOnWriteArrayList<>();

  /** The last ballot of which the log says that this replica leads. */
  private volatile Ballot ledAt = Ballot.NONE;

  private volatile Ballot suspectedLeader = Ballot.NONE;
  private volatile long suspectedAt;
  private volatile boolean repeatedSuspicion;

  /** The reasons for failed elections that the log has named since the last suspicion. */
  private final Set<String> loggedReasons = ConcurrentHashMap.newKeySet();

  public Events(StatusBoard board, FlightRecorder recorder) {
    this.board = board;
    this.recorder = recorder;
  }

  public StatusBoard board() {
    return board;
  }

  public FlightRecorder recorder() {
    return recorder;
  }

  /** Hears when a role waits for the disk. */
  public DiskListener disk() {
    return recorder;
  }

  @Override
  public void accept(Event event) {
    board.accept(event);
    recorder.accept(event);
    if (event instanceof Event.LeaderChanged) {
      leaderFollowers.forEach(Runnable::run);
    }
    if (event instanceof Event.TakeoverEnded ended) {
      takeovers.forEach(waiting -> waiting.complete(TakeoverOutcome.of(ended)));
    }
    if (!followers.isEmpty() || !EventText.isFrequent(event)) {
      Fact.Happened happened = EventText.happened(event);
      followers.forEach(follower -> follower.accept(happened));
      log(event, happened);
    }
  }

  public Subscription follow(Consumer<Fact.Happened> follower) {
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  /** Runs the follower after each change of {@link StatusBoard#leader}. */
  public Subscription followLeader(Runnable follower) {
    leaderFollowers.add(follower);
    return () -> leaderFollowers.remove(follower);
  }

  /** Completes at the end of the next takeover. The caller may complete it before. */
  public CompletableFuture<TakeoverOutcome> nextTakeover() {
    CompletableFuture<TakeoverOutcome> end = new CompletableFuture<>();
    takeovers.add(end);
    var _ = end.thenRun(() -> takeovers.removeIf(Future::isDone));
    return end;
  }

  // ---------------------------------------------------------------- the log

  /** Each role has its own logger, so its level can be set separately. */
  private void log(Event event, Fact.Happened happened) {
    if (happened.severity().compareTo(Severity.NOTICE) < 0 || isKnown(event)) {
      return;
    }
    Logger log = LoggerFactory.getLogger("synod." + happened.role());
    if (happened.severity() == Severity.WARNING) {
      log.warn(happened.text());
    } else {
      log.info(happened.text());
    }
  }

  /** Whether the log has said it already, or an earlier line implies it. */
  private boolean isKnown(Event event) {
    if (event instanceof Event.Led e) {
      ledAt = e.ballot();
    }
    return (event instanceof Event.ElectionAborted aborted && !isNew(aborted))
        || (event instanceof Event.Suspected suspected && !isNew(suspected))
        || (event instanceof Event.LeaderChanged changed && !isNew(changed));
  }

  private boolean isNew(Event.LeaderChanged event) {
    boolean isSuspected = repeatedSuspicion && event.ballot().equals(suspectedLeader);
    return !isSuspected && !event.ballot().equals(ledAt);
  }

  /** A minority retries its election for ever, so the log names each reason once. */
  private boolean isNew(Event.ElectionAborted event) {
    return loggedReasons.size() < MAX_REASONS && loggedReasons.add(ReasonText.of(event));
  }

  /**
   * A replica whose own disk hangs hears no accept, suspects the leader, learns from the others
   * that it leads, and suspects it again. The log tells that once.
   */
  private boolean isNew(Event.Suspected event) {
    long now = recorder.now();
    repeatedSuspicion =
        event.leader().equals(suspectedLeader) && now - suspectedAt < REPEAT_AFTER_MICROS;
    suspectedLeader = event.leader();
    suspectedAt = now;
    if (!repeatedSuspicion) {
      loggedReasons.clear();
    }
    return !repeatedSuspicion;
  }

  /** Hears when roles wait for the disk. */
  public interface DiskListener {
    /** The role begins to wait. */
    default void begins(RoleName role) {}

    /** A sync has taken this time. */
    default void synced(RoleName role, long nanos) {}

    /** The role has sent the messages that waited for the sync. */
    default void ends(RoleName role) {}
  }
}
