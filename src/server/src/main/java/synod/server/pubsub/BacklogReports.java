package synod.server.pubsub;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import synod.heap.Accounts;
import synod.paxos.Message.Backlog;
import synod.replica.api.ReplicatedStore;
import synod.transport.EventLoop;

/**
 * Measures the messages that wait in the {@link FanOut}, and tells the {@link Publishers} of all
 * replicas which writes have to wait.
 *
 * <p>There are four kinds of messages: publications and keyspace notifications, each with few or
 * with many subscribers. A kind is slowed only if its own messages pile up. So a busy channel does
 * not delay the renewal of a lock, even if that has subscribers too.
 */
public final class BacklogReports {
  /** From this number of subscribers on, a message costs their replica more than the log. */
  private static final int MANY = 64;

  /** Some tenths of a second of work. A small heap has a lower limit. */
  private static final long MAX_DELIVERIES = 250_000;

  private static final long MEMORY_PER_DELIVERY = 512;
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  /**
   * A kind stays slowed for this long. Otherwise its publishers would run free whenever the queue
   * is short for a moment.
   */
  private static final long LINGER_NANOS = Duration.ofSeconds(1).toNanos();

  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final Accounts accounts;
  private final Publishers publishers;

  /** Each list has the kind with few subscribers, and then that with many. */
  private final List<Kind> publications = List.of(new Kind(), new Kind());

  private final List<Kind> notifications = List.of(new Kind(), new Kind());
  private Backlog last = new Backlog(0, true, Backlog.NEVER, Backlog.NEVER);
  private OptionalLong oldest = OptionalLong.empty();
  private boolean isBeating;

  private final class Kind {
    private long deliveries;
    private long bytes;
    private OptionalLong fullAt = OptionalLong.empty();

    void add(long moreDeliveries, long moreBytes) {
      boolean wasFull = isFull();
      deliveries += moreDeliveries;
      bytes += moreBytes;
      if (wasFull && !isFull()) {
        fullAt = OptionalLong.of(loop.now());
      }
    }

    private boolean isFull() {
      return deliveries > Math.min(MAX_DELIVERIES, accounts.size() / MEMORY_PER_DELIVERY)
          || bytes > accounts.size() / 8;
    }

    boolean isSlowed() {
      if (fullAt.isPresent() && loop.now() - fullAt.getAsLong() > LINGER_NANOS) {
        fullAt = OptionalLong.empty();
      }
      return fullAt.isPresent() || isFull();
    }
  }

  public BacklogReports(
      ReplicatedStore replica, EventLoop loop, Accounts accounts, Publishers publishers) {
    this.replica = replica;
    this.loop = loop;
    this.accounts = accounts;
    this.publishers = publishers;
  }

  Publishers publishers() {
    return publishers;
  }

  /** The last applied slot. A message that arrives now is of this slot or an earlier one. */
  long slot() {
    return replica.applied();
  }

  /** Counts a message that joins the queue (1) or leaves it (-1). */
  void count(Delivery message, int sign) {
    List<Kind> kinds = message.isNotification() ? notifications : publications;
    long subscribers = message.subscribers();
    kinds.get(subscribers < MANY ? 0 : 1).add(sign * subscribers, sign * message.bytes());
  }

  /** A time slice has ended. {@code oldestSlot} is that of the first message that still waits. */
  void progressed(OptionalLong oldestSlot) {
    oldest = oldestSlot;
    Backlog now = current();
    if (!now.equals(last) && !(now.isOver() && last.isOver())) {
      report(now);
    }
  }

  private Backlog current() {
    long slot = oldest.isPresent() ? oldest.getAsLong() - 1 : slot();
    return new Backlog(slot, oldest.isEmpty(), limitOf(publications), limitOf(notifications));
  }

  /** A peer counts the subscribers of all replicas, so to it, few may seem many. */
  private static long limitOf(List<Kind> kinds) {
    if (kinds.get(0).isSlowed()) {
      return 1;
    }
    return kinds.get(1).isSlowed() ? MANY : Backlog.NEVER;
  }

  private void report(Backlog backlog) {
    last = backlog;
    replica.announce(backlog);
    publishers.heard(replica.self(), backlog);
    if (!isBeating && !backlog.isOver()) {
      isBeating = true;
      loop.after(HEARTBEAT, this::beat);
    }
  }

  private void beat() {
    isBeating = false;
    report(current());
  }
}
