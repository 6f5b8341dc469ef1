package synod.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.base.Level;
import synod.gateway.ChangeOutcome.Cause;
import synod.gateway.ChangeOutcome.NotDone;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Message.DiskIs;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;

/**
 * Asks all future members for their disk identity and progress before a membership change, and
 * refuses a change after which the cluster could make no progress.
 *
 * <ol>
 *   <li>A replica is asked at the address that the next epoch gives it. An answer from its old
 *       address proves nothing about the new one.
 *   <li>The request tests host and link port. The other ports must be those that the replica has
 *       announced, and so must the spelling of the host: Akka compares addresses as text.
 *   <li>No connection goes to a new address before the replica has announced it. A mistyped one may
 *       belong to any other service.
 *   <li>A newcomer must be ready, and so must enough voters for both quorums. Another member may
 *       move to an address at which it does not listen yet.
 *   <li>A move gives no vote to a new disk. The replica cannot learn before it has moved.
 *   <li>A disk gets a vote only when its state is known to equal that of another replica.
 *   <li>A higher {@link Level} needs all members, old and new: the old ones have to read the change
 *       as well.
 * </ol>
 */
final class ReadinessCheck {
  /** A member counts as behind if it lacks more than this many slots. */
  private static final long MAX_BEHIND = 1_000;

  private final MemberView view;
  private final Epoch present;
  private final Epoch wanted;
  private final Set<ReplicaId> needed;
  private final long question;
  private final Map<ReplicaId, Address> addresses = new TreeMap<>();
  private final Map<ReplicaId, DiskIs> disks = new TreeMap<>();

  /**
   * Creates the check for one membership change.
   *
   * @param needed members that must be ready even if the quorums can do without them
   * @param question the request id, which distinguishes the answers from those to an earlier check
   */
  ReadinessCheck(MemberView view, Epoch wanted, Set<ReplicaId> needed, long question) {
    this.view = view;
    this.present = view.epoch();
    this.wanted = wanted;
    this.needed = new TreeSet<>(needed);
    this.question = question;
    if (raisesLevel()) {
      present.members().forEach(member -> addresses.put(member.id(), member.address()));
    }
    wanted.members().forEach(member -> addresses.put(member.id(), member.address()));
  }

  private boolean raisesLevel() {
    return wanted.level() > view.level();
  }

  // ---------------------------------------------------------------- asking

  /**
   * Sends {@link Message.AskDisk} to each replica that has not answered yet. It skips a replica
   * whose address is new, until the replica has announced that address.
   */
  void ask(Outbox out) {
    view.askAt(addresses);
    addresses.forEach((id, address) -> {
      if (!disks.containsKey(id) && (isKnownAt(id, address) || hasAnnounced(id, address))) {
        out.send(id, new Message.AskDisk(question));
      }
    });
  }

  void answered(ReplicaId from, DiskIs disk) {
    boolean isAsked = disk.question() == question && addresses.containsKey(from);
    if (isAsked && !(moves(from) && hasAnotherDisk(from, disk))) {
      disks.put(from, disk);
    }
  }

  private boolean moves(ReplicaId id) {
    Optional<Address> before = present.member(id).map(Epoch.Member::address);
    return before.isPresent()
        && wanted.member(id).filter(next -> !next.address().hasSameLink(before.get())).isPresent();
  }

  private boolean hasAnotherDisk(ReplicaId id, DiskIs disk) {
    return knownDisk(id)
        .filter(known -> known.directory() != disk.incarnation().directory())
        .isPresent();
  }

  /**
   * Returns whether all replicas have answered, and the states of new voters are known to match.
   */
  boolean isComplete(ReplicaId self) {
    return disks.size() == addresses.size() && whyNotEqual(self).isEmpty();
  }

  private boolean isKnownAt(ReplicaId id, Address address) {
    return present.member(id).filter(member -> member.address().equals(address)).isPresent();
  }

  private boolean hasAnnounced(ReplicaId id, Address address) {
    return view.announced(id).contains(address);
  }

  // ---------------------------------------------------------------- judging

  /**
   * Why the change must not be made; empty if it may.
   *
   * @param applied the last slot that is applied at {@code self}, the replica that asks
   */
  Optional<NotDone> obstacle(ReplicaId self, long applied) {
    long highest = disks.values().stream().mapToLong(DiskIs::applied).reduce(applied, Math::max);
    List<ReplicaId> ready = new ArrayList<>();
    List<String> misplaced = new ArrayList<>();
    for (Map.Entry<ReplicaId, Address> one : addresses.entrySet()) {
      ReplicaId id = one.getKey();
      Optional<NotDone> elsewhere = whyNotAt(id, one.getValue());
      if (elsewhere.isPresent() && (isRequired(id) || isMistyped(id, one.getValue()))) {
        return elsewhere;
      }
      Optional<NotDone> unready = whyNotReady(id, highest);
      if (unready.isPresent() && (isRequired(id) || raisesLevel())) {
        return unready;
      }
      if (wanted.voters().replicas().contains(id)) {
        elsewhere.ifPresent(why -> misplaced.add(why.reason()));
        if (elsewhere.isEmpty() && unready.isEmpty()) {
          ready.add(id);
        } else if (elsewhere.isEmpty() && moves(id) && !disks.containsKey(id)) {
          misplaced.add("replica " + id + " does not answer with its disk at " + one.getValue());
        }
      }
    }
    return whyNoQuorum(ready, misplaced).or(() -> whyNotHere(self)).or(() -> whyNotEqual(self));
  }

  /**
   * Returns a refusal if a new voter's state is not known to equal that of another replica. A
   * member whose state differs may still leave, or give up its vote.
   */
  private Optional<NotDone> whyNotEqual(ReplicaId self) {
    List<ReplicaId> others = disks.keySet().stream().filter(id -> !id.equals(self)).toList();
    for (ReplicaId id : wanted.voters().replicas()) {
      List<ReplicaId> witnesses = id.equals(self) ? others : List.of(id);
      List<Verdict> verdicts = witnesses.stream().map(view::compared).toList();
      if (!getsAVote(id) || verdicts.isEmpty() || verdicts.contains(Verdict.EQUAL)) {
        continue;
      }
      return verdicts.contains(Verdict.DIFFERENT)
          ? refusal(
              Cause.OTHER_STATE,
              "replica %s has another state than the cluster: type 'repair %s' in the console",
              id,
              id)
          : refusal(
              Cause.NOT_COMPARED,
              "the state of replica %s has not been compared yet: try again",
              id);
    }
    return Optional.empty();
  }

  /** Returns whether the change gives a new vote to a replica whose state can be compared. */
  private boolean getsAVote(ReplicaId id) {
    DiskIs disk = disks.get(id);
    return disk != null
        && disk.applied() > 0
        && (needed.contains(id) || !present.isVoter(id, disk.incarnation()));
  }

  /**
   * Returns whether the member must be ready: the operator named it, it is new, or its disk is new.
   */
  private boolean isRequired(ReplicaId id) {
    Optional<Epoch.Member> before = present.member(id);
    Optional<Long> directory = before.flatMap(Epoch.Member::disk).map(Incarnation::directory);
    DiskIs disk = disks.get(id);
    return needed.contains(id)
        || before.isEmpty()
        || (disk != null
            && directory.filter(known -> known != disk.incarnation().directory()).isPresent());
  }

  /**
   * Returns whether the change gives the member a new address, and the member has announced an
   * address other than its old one. The caller has found that the member does not listen at the new
   * address, so that address is probably mistyped.
   */
  private boolean isMistyped(ReplicaId id, Address address) {
    return !isKnownAt(id, address)
        && view.announced(id).stream().anyMatch(other -> !isKnownAt(id, other));
  }

  /** Returns a refusal if the replica has announced only other addresses than this one. */
  private Optional<NotDone> whyNotAt(ReplicaId id, Address address) {
    List<Address> announced = view.announced(id);
    boolean isOld = isKnownAt(id, address);
    boolean fits =
        announced.contains(address)
            || (isOld && announced.stream().anyMatch(other -> isSameForPeers(other, address)));
    if (announced.isEmpty() || fits) {
      return Optional.empty();
    }
    Address real = announced.getLast();
    String advice =
        isOld
            ? "correct its configuration, or type 'member move " + id + " " + real + "'"
            : "correct the command, or start the replica at the new address first";
    return refusal(
        Cause.WRONG_ADDRESS, "replica %s listens at %s, not at %s: %s", id, real, address, advice);
  }

  /** Compares two addresses without their client ports, which peers do not use. */
  private static boolean isSameForPeers(Address one, Address other) {
    return one.hasSameLink(other) && one.arteryPort() == other.arteryPort();
  }

  private Optional<NotDone> whyNotReady(ReplicaId id, long highest) {
    DiskIs disk = disks.get(id);
    if (disk == null) {
      return refusal(
          Cause.SILENT,
          "replica %s does not answer: start it, or wait until it has started, and try again",
          id);
    }
    if (highest - disk.applied() > MAX_BEHIND) {
      return refusal(
          Cause.BEHIND,
          "replica %s is still learning: it has slot %d of %d. Try again when it has caught up",
          id,
          disk.applied(),
          highest);
    }
    return disk.level() < wanted.level()
        ? refusal(Cause.OLD_VERSION, "replica %s runs an older version: upgrade it first", id)
        : Optional.empty();
  }

  private Optional<NotDone> whyNoQuorum(List<ReplicaId> ready, List<String> misplaced) {
    int quorum = Math.max(wanted.quorums().phase1(), wanted.quorums().phase2());
    if (ready.size() >= quorum) {
      return Optional.empty();
    }
    String voters = ReplicaId.join(", ", ready);
    return refusal(
        Cause.NO_QUORUM,
        "the store would stand still: of the new voters %s answer and have caught up, and the"
            + " quorums need %d%s",
        ready.isEmpty() ? "none" : "only " + voters,
        quorum,
        misplaced.stream().map(why -> "; " + why).collect(Collectors.joining()));
  }

  /**
   * Refuses to move this replica away from its listen address, because it would never learn that
   * the change is done.
   */
  private Optional<NotDone> whyNotHere(ReplicaId self) {
    return wanted
        .member(self)
        .map(Epoch.Member::address)
        .filter(address -> !isKnownAt(self, address))
        .filter(address -> view.announced(self).stream().noneMatch(address::hasSameLink))
        .flatMap(address ->
            refusal(Cause.ELSEWHERE, "replica %s does not move itself: ask another member", self));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the pure packages use no annotations of Error Prone
  private static Optional<NotDone> refusal(Cause cause, String format, Object... arguments) {
    return Optional.of(new NotDone(cause, String.format(Locale.ROOT, format, arguments)));
  }

  // ---------------------------------------------------------------- the result

  /**
   * Returns the requested epoch with the disk that each member has reported. A member that has not
   * answered keeps its last known disk.
   */
  Epoch withDisks() {
    List<Epoch.Member> members =
        wanted.members().stream().map(member -> member.withDisk(disk(member.id()))).toList();
    return present.next(wanted.level(), members, wanted.quorums()).withLeases(wanted.leases());
  }

  private Optional<Incarnation> disk(ReplicaId id) {
    return Optional.ofNullable(disks.get(id)).map(DiskIs::incarnation).or(() -> knownDisk(id));
  }

  private Optional<Incarnation> knownDisk(ReplicaId id) {
    return present.member(id).flatMap(Epoch.Member::disk).or(() -> view.met(id));
  }
}
