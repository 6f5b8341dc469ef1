package synod.paxos;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;

/**
 * A part of the log with the same members and quorums from its first slot to its last. The last
 * batch of an epoch is a <em>change</em>: it holds the next epoch. So old and new quorums need not
 * intersect, and no role ever works with two lists of members.
 *
 * <p>The epoch is a part of the replicated state. Epoch 0 is not: its members are those of the
 * configuration with which the cluster was bootstrapped, and their disks are not known.
 *
 * <p>Source: Liskov and Cowling, Viewstamped Replication Revisited, 2012, section 7.
 *
 * @param first the first slot; 0 in a change, which has no slot yet
 * @param level the {@link Level} of the log from this epoch on
 * @param initialMark the {@link #mark} of the first epoch, which keeps out replicas that were
 *     started with another list; 0 in that epoch itself
 * @param members in the order of the ring
 * @param leases whether acceptors grant leases to the leader (package {@code paxos.lease})
 */
public record Epoch(
    int number,
    long first,
    int level,
    long initialMark,
    List<Member> members,
    Quorums quorums,
    boolean leases) {
  /** More members would not fit into the handshake of a link, and no cluster needs them. */
  public static final int MAX_MEMBERS = 100;

  /** The number of the epoch at a replica that was started to join a cluster. */
  public static final int UNKNOWN = -1;

  private static final int HASH_BITS = 40;

  public Epoch {
    members = List.copyOf(members);
    Invariant.check(members.size() <= MAX_MEMBERS, "%s members", members.size());
  }

  /** An epoch without leases. */
  public Epoch(
      int number, long first, int level, long initialMark, List<Member> members, Quorums quorums) {
    this(number, first, level, initialMark, members, quorums, false);
  }

  /**
   * A replica of the cluster.
   *
   * @param priority among equally good candidates for the leadership the greater priority wins
   * @param votes whether it is an acceptor and may lead; non-voting members learn and serve clients
   * @param disk the incarnation that the member reported before the change; empty if the member has
   *     never answered. Only its directory votes: a wiped disk counts as a different directory
   * @param announced where clients find it, if an operator has said so.
   */
  public record Member(
      ReplicaId id,
      Address address,
      int priority,
      boolean votes,
      Optional<Incarnation> disk,
      Optional<Announced> announced) {
    public Member(
        ReplicaId id, Address address, int priority, boolean votes, Optional<Incarnation> disk) {
      this(id, address, priority, votes, disk, Optional.empty());
    }

    public Member withDisk(Optional<Incarnation> other) {
      return new Member(id, address, priority, votes, other, announced);
    }
  }

  /**
   * The address of a replica that is announced to clients.
   *
   * @param sentinelPort the Sentinel port, or 0 for the default: the client port plus an offset
   */
  public record Announced(String host, int clientPort, int sentinelPort) {
    /** Returns the default, which sends clients to the host that the other replicas use. */
    public static Announced at(Address address) {
      return new Announced(address.host(), address.clientPort(), 0);
    }

    /** Returns the Sentinel port, which defaults to the client port plus {@code offset}. */
    public int sentinelPort(int offset) {
      return sentinelPort == 0 ? clientPort + offset : sentinelPort;
    }

    /** Formats the address as a console command takes it: {@code db.example.com 7001}. */
    @Override
    public String toString() {
      return host + " " + clientPort + (sentinelPort == 0 ? "" : " sentinel " + sentinelPort);
    }
  }

  /** Where the other replicas find a replica. */
  public record Address(String host, int arteryPort, int linkPort, int clientPort) {
    /** Whether a link to either address reaches the same process. */
    public boolean hasSameLink(Address other) {
      return host.equals(other.host) && linkPort == other.linkPort;
    }

    /** Formats the address as a console command takes it: {@code 10.0.0.4 2551 2561 7001}. */
    @Override
    public String toString() {
      return host + " " + arteryPort + " " + linkPort + " " + clientPort;
    }
  }

  /** The replicas that vote and may lead, with their quorums. */
  public Members voters() {
    return new Members(members.stream().filter(Member::votes).map(Member::id).toList(), quorums);
  }

  /** The first epoch of these voters, without addresses. */
  public static Epoch of(Members voters) {
    Address nowhere = new Address("", 0, 0, 0);
    return new Epoch(
        0,
        1,
        Level.FIRST,
        0,
        voters.replicas().stream()
            .map(id -> new Member(id, nowhere, 0, true, Optional.empty()))
            .toList(),
        voters.quorums());
  }

  /**
   * Returns the placeholder epoch of a joining replica, which knows only the peers to fetch the log
   * from.
   */
  public static Epoch unknown(List<Member> known, Quorums quorums) {
    return new Epoch(UNKNOWN, 0, Level.FIRST, 0, known, quorums);
  }

  /** Whether this replica knows no epoch yet: it was started to join a cluster. */
  public boolean isUnknown() {
    return number < 0;
  }

  /**
   * Returns the fingerprint that each envelope between replicas carries: the epoch number and a
   * hash of the voters and quorums. The hash distinguishes clusters that began with different
   * members. The mark of an unknown epoch is 0.
   */
  public long mark() {
    long hash = voters().mark() & ((1L << HASH_BITS) - 1);
    return isUnknown() ? 0 : (long) number << HASH_BITS | Math.max(1, hash);
  }

  /**
   * Returns whether this cluster has left its first epoch, and began with other members than {@code
   * first}. A replica with that list belongs to another cluster, or was started with a later list.
   */
  public boolean beganWithout(Members first) {
    return isOfOtherCluster(Epoch.of(first).mark());
  }

  /** Whether an envelope with this mark comes from a cluster with other initial members. */
  boolean isOfOtherCluster(long theirs) {
    return number > 0 && theirs != 0 && numberIn(theirs) == 0 && theirs != initialMark;
  }

  /** Extracts the epoch number from a {@link #mark}. */
  public static int numberIn(long mark) {
    return mark == 0 ? UNKNOWN : (int) (mark >>> HASH_BITS);
  }

  /** All members, in the order of the ring. */
  public List<ReplicaId> ids() {
    return members.stream().map(Member::id).toList();
  }

  public Optional<Member> member(ReplicaId id) {
    for (Member member : members) {
      if (member.id().equals(id)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether replica {@code id} is a voter in this epoch when it runs on the data directory
   * of {@code incarnation}. Epoch 0 lists no directories, so there any directory qualifies.
   */
  public boolean isVoter(ReplicaId id, Incarnation incarnation) {
    return !isUnknown()
        && member(id)
            .filter(Member::votes)
            .filter(member ->
                number == 0
                    || member
                        .disk()
                        .filter(disk -> disk.directory() == incarnation.directory())
                        .isPresent())
            .isPresent();
  }

  /** Returns whether the replica reported exactly this incarnation before the epoch began. */
  public boolean lists(ReplicaId id, Incarnation incarnation) {
    return member(id).flatMap(Member::disk).equals(Optional.of(incarnation));
  }

  /**
   * Formats the members and quorums for an operator, such as {@code 1 2 3, quorums 2 and 2}.
   * Non-voting members are in parentheses.
   */
  public String describe() {
    String ids =
        members.stream()
            .map(member -> member.votes() ? "" + member.id() : "(" + member.id() + ")")
            .collect(Collectors.joining(" "));
    return ids + ", quorums " + quorums.phase1() + " and " + quorums.phase2();
  }

  /**
   * The replica that should lead the epoch at once: the leader of the one before, or the first
   * voter if that leader is not a voter any more.
   */
  public ReplicaId firstLeader(ReplicaId lastLeader) {
    List<ReplicaId> voters = members.stream().filter(Member::votes).map(Member::id).toList();
    return voters.contains(lastLeader) ? lastLeader : voters.get(0);
  }

  /** The epoch that follows this one. It has leases if this one has. */
  public Epoch next(int nextLevel, List<Member> nextMembers, Quorums nextQuorums) {
    long initial = number == 0 ? mark() : initialMark;
    return new Epoch(number + 1, 0, nextLevel, initial, nextMembers, nextQuorums, leases);
  }

  /** The same epoch with or without leases. */
  public Epoch withLeases(boolean on) {
    return new Epoch(number, first, level, initialMark, members, quorums, on);
  }

  /**
   * Returns a copy of this epoch that begins at {@code slot + 1}, where {@code slot} holds the
   * membership change.
   */
  public Epoch after(long slot) {
    return new Epoch(number, slot + 1, level, initialMark, members, quorums, leases);
  }

  // ---------------------------------------------------------------- the change in the log

  /**
   * Returns whether the bytes of a batch encode an epoch. An epoch begins with a zero byte, whereas
   * client commands begin with their length.
   */
  public static boolean isIn(Bytes commands) {
    return commands.size() > 0 && commands.array()[0] == 0;
  }

  /**
   * Encodes this epoch as the content of a membership change, the last batch of the previous epoch.
   */
  public Bytes encode() {
    return EpochCodec.encode(this);
  }

  /**
   * Decodes what {@link #encode} has written.
   *
   * @throws IllegalArgumentException if it is damaged
   */
  public static Epoch decode(Bytes change) {
    return EpochCodec.decode(change);
  }

  /** Decodes untrusted bytes from the network. Returns empty if they are damaged. */
  public static Optional<Epoch> read(Bytes change) {
    try {
      return Optional.of(decode(change));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
