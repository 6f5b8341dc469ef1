package synod.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Message.DiskIs;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Changes the members for an operator, one change at a time.
 *
 * <pre>
 *   gateway                      acceptors of all future members      leader
 *      |--- AskDisk ------------------------>|                           |
 *      |<-- DiskIs --------------------------|                           |
 *      |--- Change: the next epoch, with these disks ------------------->|
 *      |   this replica applies the change, and then a slot behind it
 * </pre>
 *
 * <ol>
 *   <li>It refuses a change after which the store would stand still: a newcomer that is silent or
 *       behind, or too few voters that are neither.
 *   <li>A higher {@link synod.paxos.Level} needs all members, old and new: the old ones have to
 *       read the change as well.
 *   <li>It is done when a slot of the next epoch is applied. Before that the old members may still
 *       be needed, and must not be erased.
 *   <li>The operator gets one answer. If no leader takes the change in time, it may come later.
 * </ol>
 */
final class MemberChange {
  private static final long ASK_MS = 1_500;
  private static final long RETRY_MS = 250;
  private static final long PATIENCE_MS = 15_000;

  /** A member that lacks more slots is behind. */
  private static final long MOST_BEHIND = 1_000;

  private final MemberView view;
  private Optional<Request> request = Optional.empty();
  private long questions;
  private long now;
  private long applied;

  MemberChange(MemberView view) {
    this.view = view;
  }

  private static final class Request {
    private final Epoch wanted;
    private final Set<ReplicaId> needed;
    private final Consumer<String> then;
    private final long question;
    private final long begunAt;
    private final Map<ReplicaId, DiskIs> disks = new TreeMap<>();
    private Optional<Epoch> proposed = Optional.empty();
    private long sentAt;

    Request(
        Epoch wanted, Set<ReplicaId> needed, long question, long begunAt, Consumer<String> then) {
      this.wanted = wanted;
      this.needed = new TreeSet<>(needed);
      this.then = then;
      this.question = question;
      this.begunAt = begunAt;
    }
  }

  /**
   * An operator wants this epoch after the present one, if all of {@code needed} answer. {@code
   * then} gets an empty text when it is in force, else the reason why it is not.
   */
  void begin(Epoch wanted, Set<ReplicaId> needed, Consumer<String> then, Outbox out) {
    if (request.isPresent()) {
      then.accept("another change of the members is under way here");
    } else if (wanted.number() != view.epoch().number() + 1) {
      then.accept("the members have changed meanwhile: look at them again");
    } else {
      Request begun = new Request(wanted, needed, ++questions, now, then);
      request = Optional.of(begun);
      ask(begun, out);
    }
  }

  private void ask(Request asking, Outbox out) {
    asking.sentAt = now;
    for (ReplicaId id : asked(asking.wanted)) {
      if (!asking.disks.containsKey(id)) {
        out.send(id, new Message.AskDisk(asking.question));
      }
    }
  }

  private Set<ReplicaId> asked(Epoch wanted) {
    Set<ReplicaId> all = new TreeSet<>(wanted.ids());
    if (raisesLevel(wanted)) {
      all.addAll(view.epoch().ids());
    }
    return all;
  }

  private boolean raisesLevel(Epoch wanted) {
    return wanted.level() > view.level();
  }

  void answered(ReplicaId from, DiskIs disk) {
    request
        .filter(asking -> asking.question == disk.question() && asking.proposed.isEmpty())
        .ifPresent(asking -> asking.disks.put(from, disk));
  }

  void tick(long time, Ballot leader, Outbox out) {
    now = time;
    request.ifPresent(pending -> tick(pending, leader, out));
  }

  private void tick(Request pending, Ballot leader, Outbox out) {
    boolean allAnswered = pending.disks.keySet().containsAll(asked(pending.wanted));
    if (now - pending.begunAt >= PATIENCE_MS) {
      end(
          pending,
          "no leader has taken the change in time. It may still come: look at the members again");
    } else if (pending.proposed.isPresent()) {
      propose(pending, leader, out);
    } else if (allAnswered || now - pending.begunAt >= ASK_MS) {
      Optional<String> obstacle = obstacle(pending);
      obstacle.ifPresentOrElse(
          why -> end(pending, why),
          () -> {
            pending.proposed = Optional.of(withDisks(pending));
            pending.sentAt = now - RETRY_MS;
            propose(pending, leader, out);
          });
    } else if (now - pending.sentAt >= RETRY_MS) {
      ask(pending, out);
    }
  }

  private void propose(Request pending, Ballot leader, Outbox out) {
    if (now - pending.sentAt >= RETRY_MS && !leader.equals(Ballot.NONE)) {
      pending.sentAt = now;
      pending.proposed.ifPresent(
          next -> out.send(leader.replica(), new Message.Change(next.encode())));
    }
  }

  // ---------------------------------------------------------------- before the change

  /** Why the store could stand still after the change, and what to do; nothing if it cannot. */
  private Optional<String> obstacle(Request pending) {
    Epoch wanted = pending.wanted;
    List<ReplicaId> ready = new ArrayList<>();
    for (ReplicaId id : asked(wanted)) {
      Optional<String> why = whyNotReady(id, pending);
      if (why.isEmpty()) {
        ready.add(id);
      } else if (pending.needed.contains(id) || isNew(id, pending) || raisesLevel(wanted)) {
        return why;
      }
    }
    List<ReplicaId> voters = wanted.voters().replicas().stream().filter(ready::contains).toList();
    int needed = Math.max(wanted.quorums().phase1(), wanted.quorums().phase2());
    return voters.size() >= needed
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "the store would stand still: of the new voters only %s answer and have caught up,"
                    + " and the quorums need %d",
                voters.isEmpty() ? "none" : join(voters),
                needed));
  }

  private static String join(List<ReplicaId> replicas) {
    return replicas.stream().map(ReplicaId::toString).collect(Collectors.joining(", "));
  }

  private Optional<String> whyNotReady(ReplicaId id, Request pending) {
    DiskIs disk = pending.disks.get(id);
    if (disk == null) {
      return Optional.of(
          "TRYAGAIN replica "
              + id
              + " does not answer: start it, or wait until it has started, and try again");
    }
    long highest =
        pending.disks.values().stream().mapToLong(DiskIs::applied).reduce(applied, Math::max);
    if (highest - disk.applied() > MOST_BEHIND) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "replica %s is still learning: it has slot %d of %d. Try again when it has caught up",
              id,
              disk.applied(),
              highest));
    }
    return disk.level() < pending.wanted.level()
        ? Optional.of("replica " + id + " runs an older version: upgrade it first")
        : Optional.empty();
  }

  /** Whether the member comes, or comes back with another disk. */
  private boolean isNew(ReplicaId id, Request pending) {
    Optional<Epoch.Member> before = view.epoch().member(id);
    Optional<Long> directory = before.flatMap(Epoch.Member::disk).map(Incarnation::directory);
    DiskIs disk = pending.disks.get(id);
    return before.isEmpty()
        || (disk != null
            && directory.filter(known -> known != disk.incarnation().directory()).isPresent());
  }

  /** A member that is silent keeps the disk that it had. */
  private Epoch withDisks(Request pending) {
    List<Epoch.Member> members =
        pending.wanted.members().stream()
            .map(member -> member.withDisk(disk(member.id(), pending)))
            .toList();
    Epoch wanted = pending.wanted;
    return view.epoch().next(wanted.level(), members, wanted.quorums());
  }

  private Optional<Incarnation> disk(ReplicaId id, Request pending) {
    return Optional.ofNullable(pending.disks.get(id))
        .map(DiskIs::incarnation)
        .or(() -> view.epoch().member(id).flatMap(Epoch.Member::disk))
        .or(() -> view.met(id));
  }

  // ---------------------------------------------------------------- after it

  /** This slot is applied here. */
  void applied(long slot) {
    applied = Math.max(applied, slot);
    request.ifPresent(this::endIfDone);
  }

  private void endIfDone(Request pending) {
    Epoch epoch = view.epoch();
    if (epoch.number() < pending.wanted.number()) {
      return;
    }
    boolean isMine =
        epoch.number() == pending.wanted.number()
            && pending
                .proposed
                .filter(next -> next.members().equals(epoch.members()))
                .filter(next -> next.quorums().equals(epoch.quorums()))
                .isPresent();
    if (!isMine) {
      end(pending, "another change came first: look at the members again");
    } else if (applied >= epoch.first()) {
      end(pending, "");
    }
  }

  private void end(Request pending, String why) {
    request = Optional.empty();
    pending.then.accept(why);
  }

  void stop() {
    request.ifPresent(
        pending -> end(pending, "this replica is stopping. The change may still come"));
  }
}
