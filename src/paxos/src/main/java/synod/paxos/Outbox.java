package synod.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Collects the writes, messages and events of one incarnation of a role. It is the only place that
 * knows the order <em>write, then speak</em>: no message and no event leaves before all earlier
 * writes are durable (I4: when a promise or an accepted leaves, the disk already holds it).
 *
 * <p>One sync covers everything since the last release, whatever the number of steps.
 *
 * <p>An incarnation begins unsynced. An earlier incarnation may have crashed between a write and
 * its sync, and the journal shows that write all the same.
 */
public final class Outbox {
  private final ReplicaId self;
  private final Journal journal;
  private final Consumer<Envelope<?>> network;
  private final Consumer<Event> events;
  private final Consumer<Runnable> disk;
  private final List<Envelope<?>> messages = new ArrayList<>();
  private final List<Event> emitted = new ArrayList<>();

  /** At most this many reads wait for the disk. Further ones are lost, as on a network. */
  private static final int MAX_READS = 256;

  private long readsBegun;

  private volatile long readsEnded;

  /**
   * Counts the writes that must be durable before messages leave. {@link #synced} counts the
   * durable ones.
   */
  private long written;

  private long synced;

  private Outbox(Owner owner, int written) {
    this.self = owner.self;
    this.journal = owner.journal;
    this.network = owner.network::send;
    this.events = owner.events;
    this.disk = owner.disk;
    this.written = written;
  }

  /**
   * The replica that runs the role, with its journal, network and event listener.
   *
   * @param disk runs tasks that wait for the disk, in order
   */
  public record Owner(
      ReplicaId self,
      Journal journal,
      Network network,
      Consumer<Event> events,
      Consumer<Runnable> disk) {
    /** Creates an owner that runs disk tasks inline, for a journal that never blocks. */
    public Owner(ReplicaId self, Journal journal, Network network, Consumer<Event> events) {
      this(self, journal, network, events, Runnable::run);
    }
  }

  /** Creates the outbox of a role that writes to the journal. */
  public static Outbox writing(Owner owner) {
    return new Outbox(owner, 1);
  }

  /** Creates the outbox of a role whose messages never wait for a sync. */
  public static Outbox speaking(Owner owner) {
    return new Outbox(owner, 0);
  }

  public ReplicaId self() {
    return self;
  }

  public void promise(Ballot ballot) {
    journal.promise(ballot);
    written++;
  }

  public void accept(Acceptance acceptance) {
    journal.accept(acceptance);
    written++;
  }

  public void makeBallot(Ballot ballot) {
    journal.makeBallot(ballot);
    written++;
  }

  /**
   * See {@link Journal#learn}. No message waits for this, nor for {@link #apply}, {@link #install}
   * and {@link #truncate}: if the disk loses such a write, the other replicas still have the slots.
   */
  public void learn(long slot, Batch batch) {
    journal.learn(slot, batch);
  }

  /** See {@link JournalView#isFull}. */
  public boolean isFull() {
    return journal.isFull();
  }

  /** See {@link JournalView#isAccepted}. */
  public boolean isAccepted(long slot, Ballot ballot) {
    return journal.isAccepted(slot, ballot);
  }

  /** See {@link Journal#apply}. */
  public void apply(long slot) {
    journal.apply(slot);
  }

  /** See {@link Journal#install}. */
  public void install(long slot) {
    journal.install(slot);
  }

  /** See {@link Journal#truncate}. */
  public void truncate(long slot) {
    journal.truncate(slot);
    emit(new Event.Truncated(slot));
  }

  public void meet(ReplicaId replica, Incarnation incarnation) {
    journal.meet(replica, incarnation);
    written++;
  }

  /** See {@link Journal#forgetMet}. */
  public void forgetMet() {
    journal.forgetMet();
    written++;
  }

  /** See {@link Journal#enter}. */
  public void enter(int epoch, Map<ReplicaId, Incarnation> listed) {
    journal.enter(epoch, listed);
    written++;
  }

  /** See {@link Journal#setDiskStatus}. Durable at once, since it is rare. */
  public void setDiskStatus(DiskStatus status) {
    journal.setDiskStatus(status);
    emit(new Event.Stands(status));
  }

  public void send(ReplicaId to, Message message) {
    messages.add(new Envelope<>(self, to, message));
  }

  /** Sends a message to a role of the local replica. */
  public void sendSelf(Message message) {
    send(self, message);
  }

  /**
   * Reads from the disk and sends the result. The role does not wait, and {@code reading} may run
   * on another thread. Returns false if too many reads wait, so that this one is dropped.
   */
  public boolean sendRead(ReplicaId to, Supplier<Optional<Message>> reading) {
    if (readsBegun - readsEnded >= MAX_READS) {
      return false;
    }
    readsBegun++;
    long ended = readsBegun;
    disk.accept(() -> {
      reading.get().ifPresent(found -> network.accept(new Envelope<>(self, to, found)));
      readsEnded = ended;
    });
    return true;
  }

  public void sendAll(List<ReplicaId> to, Message message) {
    for (ReplicaId replica : to) {
      send(replica, message);
    }
  }

  /**
   * Drops the unsent promises, acceptances and confirmations, because the acceptor may no longer
   * vote.
   */
  public void retractAnswers() {
    messages.removeIf(envelope ->
        envelope.message() instanceof Message.Promise
            || envelope.message() instanceof Message.Accepted
            || envelope.message() instanceof Message.Confirmed);
  }

  public void emit(Event event) {
    emitted.add(event);
  }

  /** Whether {@link #release} has to wait for the disk. */
  public boolean needsSync() {
    return synced < written && !(messages.isEmpty() && emitted.isEmpty());
  }

  /** Syncs the journal if a message or an event waits for it. */
  public void sync() {
    if (needsSync()) {
      journal.sync();
      synced = written;
    }
  }

  /**
   * Syncs the journal on another thread. {@code then} runs there with the number of writes that are
   * on disk, and has to arrange that a step of the role calls {@link #synced} with it.
   */
  public void syncInBackground(LongConsumer then) {
    long now = written;
    disk.accept(() -> {
      journal.sync();
      then.accept(now);
    });
  }

  /** Records that this many writes are durable. See {@link #syncInBackground}. */
  public void synced(long writes) {
    synced = Math.max(synced, writes);
  }

  /** Syncs the journal, then sends all events and messages, in order. */
  public void release() {
    sync();
    if (!emitted.isEmpty()) {
      emitted.forEach(events);
      emitted.clear();
    }
    if (!messages.isEmpty()) {
      messages.forEach(network);
      messages.clear();
    }
  }
}
