package synod.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The voters of an {@link synod.paxos.Epoch} in the order in which a token visits them.
 *
 * @param nonVoters members that do not vote: no token visits them, and none of them may lead
 * @param priorities among equally long prefixes the greater priority wins; 0 where none is given
 */
public record Ring(
    List<ReplicaId> replicas,
    List<ReplicaId> nonVoters,
    Map<ReplicaId, Integer> priorities,
    Quorums quorums) {
  public Ring {
    replicas = List.copyOf(replicas);
    nonVoters = List.copyOf(nonVoters);
    priorities = Collections.unmodifiableMap(new TreeMap<>(priorities));
    Invariant.check(
        replicas.stream().distinct().count() == replicas.size(), "twice in %s", replicas);
    Invariant.check(quorums.meet(replicas.size()), "%s of %s do not meet", quorums, replicas);
  }

  /** Creates a ring without non-voting members. */
  public Ring(List<ReplicaId> replicas, Map<ReplicaId, Integer> priorities, Quorums quorums) {
    this(replicas, List.of(), priorities, quorums);
  }

  /** Creates a ring with majority quorums and no priorities. */
  public static Ring of(List<ReplicaId> replicas) {
    return new Ring(replicas, new TreeMap<>(), Quorums.majority(replicas.size()));
  }

  /** Whether the replica votes. */
  boolean has(ReplicaId replica) {
    return replicas.contains(replica);
  }

  /** Returns all members other than {@code self}, the voters first. */
  List<ReplicaId> others(ReplicaId self) {
    if (nonVoters.isEmpty()) {
      return after(self);
    }
    List<ReplicaId> all = new ArrayList<>(after(self));
    nonVoters.stream().filter(id -> !id.equals(self)).forEach(all::add);
    return all;
  }

  /** Voters and non-voting members. */
  List<ReplicaId> everybody() {
    if (nonVoters.isEmpty()) {
      return replicas;
    }
    List<ReplicaId> all = new ArrayList<>(replicas);
    all.addAll(nonVoters);
    return all;
  }

  /**
   * Returns the other voters in ring order, beginning after {@code replica}. A token from that
   * replica should try them in this order.
   */
  public List<ReplicaId> after(ReplicaId replica) {
    int at = replicas.indexOf(replica);
    if (at < 0) {
      return replicas;
    }
    List<ReplicaId> others = new ArrayList<>(replicas.subList(at + 1, replicas.size()));
    others.addAll(replicas.subList(0, at));
    return others;
  }

  int size() {
    return replicas.size();
  }

  int priority(ReplicaId replica) {
    return priorities.getOrDefault(replica, 0);
  }

  /**
   * Returns whether this many voters are a majority. A minority must not depose a working leader.
   */
  boolean isMajority(int suspecters) {
    return suspecters >= size() / 2 + 1;
  }

  /**
   * Returns whether the voters in {@code reach} form both a phase-1 and a phase-2 quorum. A replica
   * that reaches them can be elected, and can then get batches chosen.
   */
  boolean canLead(List<ReplicaId> reach) {
    var configured = new TreeSet<>(replicas);
    configured.retainAll(reach);
    return quorums.isPhase1(configured) && quorums.isPhase2(configured);
  }
}
