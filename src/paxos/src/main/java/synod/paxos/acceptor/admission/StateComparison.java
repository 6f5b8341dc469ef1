package synod.paxos.acceptor.admission;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import synod.base.Level;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Message.CheckedPing;
import synod.paxos.ReplicaId;

/**
 * Compares the state of this replica with those of the others, all the time. From {@link
 * Level#COMPARED_STATES} on, each ping carries the sender's last applied slot and the checksum of
 * its state there. The receiver compares it with its own checksum at that slot. If it has not
 * applied the slot yet, it does so at a later ping. An older log is only replayed, and its first
 * level has checksums that may be wrong.
 *
 * <p><b>I23: a replica that differs from a majority of the voters stops.</b> It is then
 * <em>diverged</em> for good: it neither votes, leads nor learns, and gives no replica its slots. A
 * sole voter has no majority to ask. It is diverged if it differs from a replica in a later epoch,
 * since it then runs on an old copy of its disk.
 *
 * <p>Thread-safe.
 */
public final class StateComparison {
  /** The result of a comparison expires after this time, which spans several pings. */
  private static final long EXPIRY_MS = 10_000;

  private final ReplicaId self;
  private final Host host;
  private final Map<ReplicaId, CheckedPing> ahead = new TreeMap<>();
  private final Map<ReplicaId, Compared> compared = new TreeMap<>();
  private volatile Optional<Divergence> divergence;

  /** The replica whose state is compared. */
  public interface Host {
    Epoch epoch();

    /** The {@link Level} of the log. */
    int level();

    long applied();

    /** A hash over the state and all slots up to this one; empty if it is not remembered. */
    OptionalLong checksum(long slot);

    /**
     * Stores the divergence, so that the next process on this disk starts as diverged. Called once.
     */
    void diverged(Divergence divergence);
  }

  /**
   * The evidence that this replica has diverged: at {@code slot}, its state differed from the
   * states of the replicas in {@code from}.
   */
  public record Divergence(long slot, List<ReplicaId> from) {}

  /** How the state of another replica compares with this one. */
  public enum Verdict {
    EQUAL,
    DIFFERENT,
    /** No ping has told of a slot that both have applied lately. */
    UNKNOWN
  }

  private record Compared(Verdict verdict, long at) {}

  /**
   * Creates the comparison for this replica. {@code divergence} is the one that an earlier process
   * has stored on this disk, if any.
   */
  public StateComparison(ReplicaId self, Optional<Divergence> divergence, Host host) {
    this.self = self;
    this.divergence = divergence;
    this.host = host;
  }

  /** Returns how this replica has diverged; empty while it may serve. */
  public Optional<Divergence> divergence() {
    return divergence;
  }

  /**
   * Returns whether a local role may send this message. A diverged replica sends only pings, its
   * cluster id, admission messages, and local messages that are not for its acceptor.
   */
  public boolean maySend(Envelope<?> envelope) {
    if (divergence.isEmpty()) {
      return true;
    }
    Message message = envelope.message();
    return message instanceof Message.Ping
        || message.equals(ClusterId.ANSWER)
        || isAboutDisks(message)
        || (envelope.to().equals(self) && !(message instanceof Message.ToAcceptor));
  }

  /** Whether a role may receive this message of another replica. */
  public boolean admits(Envelope<?> envelope) {
    return divergence.isEmpty() || isAboutDisks(envelope.message());
  }

  /**
   * Returns whether this is an admission message. These pass even at a diverged replica, because
   * peers may need its opinion on their disks before they can vote.
   */
  private static boolean isAboutDisks(Message message) {
    return message instanceof Message.Hello || message instanceof Message.Met;
  }

  /** Adds the checksum of the state to an outgoing ping. Other messages stay unchanged. */
  public Envelope<?> withChecksum(Envelope<?> envelope) {
    if (envelope.message() instanceof Message.Ping ping && host.level() >= Level.COMPARED_STATES) {
      long slot = host.applied();
      OptionalLong checksum = host.checksum(slot);
      if (checksum.isPresent()) {
        return envelope.with(new CheckedPing(ping.at(), slot, checksum.getAsLong()));
      }
    }
    return envelope;
  }

  /**
   * Examines a message of another replica of this cluster. If it is a ping with a checksum,
   * compares that checksum with the local one.
   *
   * @return the message to deliver to a role, without the checksum; empty if no role may receive it
   */
  public Optional<Envelope<?>> hear(Envelope<?> envelope, long now) {
    Envelope<?> plain = envelope;
    if (envelope.message() instanceof CheckedPing ping) {
      compare(envelope, ping, now);
      plain = envelope.with(new Message.Ping(ping.at()));
    }
    return admits(plain) ? Optional.of(plain) : Optional.empty();
  }

  private synchronized void compare(Envelope<?> envelope, CheckedPing ping, long now) {
    ReplicaId from = envelope.from();
    compared.values().removeIf(old -> now - old.at() >= EXPIRY_MS);
    CheckedPing earlier = ahead.remove(from);
    long applied = host.applied();
    if (ping.slot() <= applied) {
      record(envelope, ping, now);
    } else if (earlier != null && earlier.slot() > applied) {
      // Under load each new slot of the sender may be ahead, so the oldest one is kept.
      ahead.put(from, earlier);
    } else {
      ahead.put(from, ping);
      Optional.ofNullable(earlier).ifPresent(reached -> record(envelope, reached, now));
    }
  }

  private void record(Envelope<?> envelope, CheckedPing ping, long now) {
    OptionalLong own = host.checksum(ping.slot());
    if (own.isEmpty()) {
      return;
    }
    Verdict verdict = own.getAsLong() == ping.checksum() ? Verdict.EQUAL : Verdict.DIFFERENT;
    compared.put(envelope.from(), new Compared(verdict, now));
    if (verdict == Verdict.DIFFERENT) {
      outvoters(envelope, now).ifPresent(from -> stop(new Divergence(ping.slot(), from)));
    }
  }

  /** Marks this replica as diverged and tells the host, unless it is diverged already. */
  public synchronized void stop(Divergence found) {
    if (divergence.isEmpty()) {
      divergence = Optional.of(found);
      host.diverged(found);
    }
  }

  /**
   * Returns the replicas that prove this one diverged, after a mismatch with the sender; empty if
   * they are too few.
   */
  private Optional<List<ReplicaId>> outvoters(Envelope<?> last, long now) {
    Epoch epoch = host.epoch();
    List<ReplicaId> voters = epoch.voters().replicas();
    if (voters.equals(List.of(self))) {
      boolean isLater = Epoch.numberIn(last.members()) > Math.max(0, epoch.number());
      return isLater ? Optional.of(List.of(last.from())) : Optional.empty();
    }
    List<ReplicaId> differing = differing(now).stream().filter(voters::contains).toList();
    return differing.size() > voters.size() / 2 ? Optional.of(differing) : Optional.empty();
  }

  /** Returns the result of the latest comparison with that replica, unless it has expired. */
  public synchronized Verdict verdict(ReplicaId other, long now) {
    Compared last = compared.get(other);
    return last == null || now - last.at() >= EXPIRY_MS ? Verdict.UNKNOWN : last.verdict();
  }

  /** The replicas whose state differs from this one, in the order of their ids. */
  public synchronized List<ReplicaId> differing(long now) {
    return compared.keySet().stream().filter(id -> verdict(id, now) == Verdict.DIFFERENT).toList();
  }
}
