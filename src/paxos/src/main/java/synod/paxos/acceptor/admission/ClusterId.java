package synod.paxos.acceptor.admission;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Message.Opinion;
import synod.paxos.ReplicaId;

/**
 * Identifies one history of the log: the hash of its first slot, or a number from a restore. All
 * envelopes between replicas carry it, and a replica ignores those with another number. Once known,
 * it never changes.
 *
 * <p><b>I22: replicas with the same id have the same history.</b> A replica without an id may be
 * about to begin a history of its own, so a message alone does not give it one. It takes the id
 *
 * <ol>
 *   <li>from the first slot, when it applies that slot;
 *   <li>from a replica that trusts its disk ({@link AcceptorAdmission}): both have been members
 *       since the bootstrap;
 *   <li>from a leader, if its own acceptor does not vote;
 *   <li>from any replica, if it is a newcomer. A replica becomes one for good when it hears of a
 *       later epoch: its cluster exists already.
 * </ol>
 *
 * <p>Until then it accepts only one message from a replica that has an id: that replica's opinion
 * on this disk.
 *
 * <p>{@link #hear} and {@link #firstSlotApplied} run on the thread of the learner, so that no slot
 * is applied between a decision and its effect. Any thread may call the other methods.
 */
public final class ClusterId {
  /**
   * The silence after which a replica counts as down. Running replicas ping each other all the
   * time.
   */
  private static final long EXPIRY_MS = 3_000;

  /** A message without effect, which is sent only for the cluster id in its envelope. */
  static final Message ANSWER = new Message.Chosen(Ballot.NONE, 0);

  private final Host host;
  private final Set<ReplicaId> trusting = new TreeSet<>();
  private final Map<ReplicaId, ForeignReplica> foreignReplicas = new TreeMap<>();
  private volatile boolean hasForeignReplicas;
  private volatile long number;

  /** Whether the id is the hash of a first slot that this process has applied. */
  private boolean isOfFirstSlot;

  /** Whether the disk is about to record that this replica is a newcomer. */
  private boolean isJoining;

  /** Gives access to the local replica's epoch and disk. */
  public interface Host {
    Epoch epoch();

    DiskStatus diskStatus();

    /** Writes the id to the disk, in the background. */
    void store(long id);

    /**
     * Makes this replica join the existing cluster with this id. The replica leaves the first epoch
     * at once, and only learns until the log names it as a member. {@code stored} runs when the
     * join and the id are durable.
     */
    void join(long id, Runnable stored);
  }

  /**
   * A replica whose messages are ignored, because they carry another cluster id.
   *
   * @param epoch the number of the epoch in which it is
   * @param since when the first of them came, in ms
   * @param last when the last one came
   */
  public record ForeignReplica(ReplicaId replica, long cluster, int epoch, long since, long last) {}

  /** Starts from {@code number}, the stored cluster id, which is 0 if it is not known yet. */
  public ClusterId(long number, Host host) {
    this.number = number;
    this.host = host;
  }

  /** Returns the cluster id, or 0 if it is not known yet. */
  public long number() {
    return number;
  }

  /**
   * Adopts {@code chain}, the hash of the first slot, as the cluster id, unless an id is known
   * already.
   */
  public synchronized void firstSlotApplied(long chain) {
    if (number == 0) {
      adopt(chain);
    }
    isOfFirstSlot = number == chain;
  }

  /**
   * Examines a message of another replica: adopts its cluster id if the rules of this class allow
   * it, and records a sender from another cluster. Returns whether a role may receive the message
   * (see {@link #admits}).
   */
  public boolean hear(Envelope<?> envelope, long now) {
    if (number == 0 || envelope.cluster() != number || hasForeignReplicas) {
      consider(envelope, now);
    }
    return admits(envelope);
  }

  /** Whether a role may receive this message of another replica. */
  public boolean admits(Envelope<?> envelope) {
    long own = number;
    if (envelope.cluster() == own) {
      return true;
    }
    Message message = envelope.message();
    // A leader without an id may propose the first slot of another history.
    return own == 0
        ? message instanceof Message.Met
        : envelope.cluster() == 0 && !(message instanceof Message.Accept);
  }

  private synchronized void consider(Envelope<?> envelope, long now) {
    if (number == 0 && !isJoining) {
      decide(envelope);
    }
    ReplicaId from = envelope.from();
    long cluster = envelope.cluster();
    foreignReplicas.values().removeIf(foreign -> now - foreign.last() >= EXPIRY_MS);
    ForeignReplica before = foreignReplicas.remove(from);
    if (cluster != 0 && cluster != number) {
      long since = before != null && before.cluster() == cluster ? before.since() : now;
      foreignReplicas.put(
          from, new ForeignReplica(from, cluster, Epoch.numberIn(envelope.members()), since, now));
    }
    hasForeignReplicas = !foreignReplicas.isEmpty();
  }

  private void decide(Envelope<?> envelope) {
    Epoch epoch = host.epoch();
    boolean isPeer = envelope.members() == epoch.mark();
    if (isPeer && envelope.message() instanceof Message.Met met) {
      remember(envelope.from(), met.opinion());
    }
    long id = envelope.cluster();
    if (id == 0) {
      return;
    }
    if (epoch.number() != 0 || (isPeer && knowsThisReplica(envelope))) {
      adopt(id);
    } else if (Epoch.numberIn(envelope.members()) > 0) {
      isJoining = true;
      // Use the id only once the join is durable. Otherwise a replica could learn slots, restart
      // without knowing that it joins, and continue that log alone.
      host.join(id, () -> number = id);
    }
  }

  /**
   * Records a peer that trusts this disk. Other opinions do not revoke that: they may be delayed
   * older answers, and the peer is not asked again.
   */
  private void remember(ReplicaId from, Opinion opinion) {
    if (opinion == Opinion.TRUSTS || opinion == Opinion.VOUCHES) {
      trusting.add(from);
    }
  }

  private boolean knowsThisReplica(Envelope<?> envelope) {
    Message message = envelope.message();
    boolean leads = message instanceof Message.Accept || message instanceof Message.Confirm;
    return trusting.contains(envelope.from())
        || (leads && !host.diskStatus().is(DiskStatus.Kind.VOTING));
  }

  private void adopt(long id) {
    host.store(id);
    number = id;
  }

  /**
   * Whether this replica has begun a cluster alone, and the message is of an older cluster that
   * lists it as a member. It has then most likely lost its disk, and its clients must not see an
   * empty store. A fetch proves nothing: it also goes to former members.
   */
  public synchronized boolean showsMistakenBootstrap(Envelope<?> refused) {
    Epoch epoch = host.epoch();
    return isOfFirstSlot
        && epoch.number() == 0
        && epoch.members().size() == 1
        && refused.cluster() != 0
        && refused.cluster() != number
        && Epoch.numberIn(refused.members()) > 0
        && !(refused.message() instanceof Message.Fetch);
  }

  /**
   * Returns the reply to a ping from another cluster. The reply carries this replica's cluster id,
   * which the sender might otherwise never see.
   */
  public Optional<Envelope<?>> answer(Envelope<?> refused) {
    Message message = refused.message();
    boolean isPing = message instanceof Message.Ping || message instanceof Message.CheckedPing;
    return isPing && number != 0 && refused.cluster() != 0 && refused.cluster() != number
        ? Optional.of(new Envelope<>(refused.to(), refused.from(), ANSWER))
        : Optional.empty();
  }

  /** The replicas of other clusters that send messages, in the order of their ids. */
  public synchronized List<ForeignReplica> foreignReplicas(long now) {
    return foreignReplicas.values().stream()
        .filter(foreign -> foreign.cluster() != number && now - foreign.last() < EXPIRY_MS)
        .toList();
  }
}
