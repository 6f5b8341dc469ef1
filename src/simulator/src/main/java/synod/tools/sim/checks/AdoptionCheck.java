package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * I5: a phase-1 quorum of promises explains what a ballot proposes. In each slot that they report,
 * that is the batch with the highest ballot; in the gaps below it is a no-op (Paxos Made Simple,
 * 2.2, P2c). A proposer leaves out no slot: it begins right after the slot that its replica has
 * applied, or before, and goes on with the next slot each time. What an earlier epoch has accepted
 * counts for nothing.
 */
final class AdoptionCheck {
  private final Epochs epochs;
  private final TreeMap<Ballot, TreeMap<ReplicaId, Report>> reports = new TreeMap<>();

  /** For each ballot, the highest acceptances of those quorums that explain all its proposals. */
  private final TreeMap<Ballot, List<NavigableMap<Long, Acceptance>>> explanations =
      new TreeMap<>();

  private final TreeMap<Ballot, Long> lastSlots = new TreeMap<>();

  /** The promise of one acceptor, which may come in several pages. */
  private static final class Report {
    private final TreeMap<Long, Acceptance> accepted = new TreeMap<>();
    private boolean complete;
  }

  AdoptionCheck(Epochs epochs) {
    this.epochs = epochs;
  }

  void promised(ReplicaId acceptor, Message.Promise page) {
    if (!explanations.containsKey(page.ballot())) {
      var byAcceptor = reports.computeIfAbsent(page.ballot(), ballot -> new TreeMap<>());
      Report report = byAcceptor.computeIfAbsent(acceptor, id -> new Report());
      page.accepted().stream()
          .filter(accepted -> accepted.ballot().epoch() == page.ballot().epoch())
          .forEach(accepted -> report.accepted.put(accepted.slot(), accepted));
      report.complete |= page.next() == 0;
    }
  }

  /**
   * A ballot proposes a slot for the first time.
   *
   * @param applied the slot that the proposer's replica has applied
   */
  void proposes(Message.Accept accept, long applied) {
    Long before = lastSlots.put(accept.ballot(), accept.slot());
    boolean follows = before == null ? accept.slot() <= applied + 1 : accept.slot() == before + 1;
    Invariant.check(
        follows,
        "I5: slot %s is proposed after %s at %s",
        accept.slot(),
        before == null ? applied : before,
        accept.ballot());
    var possible = explanations.computeIfAbsent(accept.ballot(), this::explanations);
    possible.removeIf(reported -> !explains(reported, accept));
    Invariant.check(
        !possible.isEmpty(),
        "I5: no promises explain %s in slot %s at %s",
        accept.batch(),
        accept.slot(),
        accept.ballot());
  }

  private static boolean explains(NavigableMap<Long, Acceptance> reported, Message.Accept accept) {
    if (reported.isEmpty() || accept.slot() > reported.lastKey()) {
      return true;
    }
    Acceptance highest = reported.get(accept.slot());
    Batch batch = accept.batch();
    return highest == null ? batch.noOp() : batch.equals(highest.batch());
  }

  /** The highest acceptances of each phase-1 quorum whose promises are complete. */
  private List<NavigableMap<Long, Acceptance>> explanations(Ballot ballot) {
    List<NavigableMap<Long, Acceptance>> found = new ArrayList<>();
    TreeMap<ReplicaId, Report> all = reports.getOrDefault(ballot, new TreeMap<>());
    all.values().removeIf(report -> !report.complete);
    List<ReplicaId> acceptors = List.copyOf(all.keySet());
    for (int subset = 0; subset < 1 << acceptors.size(); subset++) {
      TreeSet<ReplicaId> some = new TreeSet<>();
      for (int i = 0; i < acceptors.size(); i++) {
        if ((subset >> i & 1) == 1) {
          some.add(acceptors.get(i));
        }
      }
      if (some.size() >= epochs.quorums(ballot).phase1()) {
        found.add(highest(all, some));
      }
    }
    reports.remove(ballot);
    return found;
  }

  private static NavigableMap<Long, Acceptance> highest(
      Map<ReplicaId, Report> all, Set<ReplicaId> some) {
    TreeMap<Long, Acceptance> highest = new TreeMap<>();
    all.forEach((acceptor, report) -> {
      if (some.contains(acceptor)) {
        report.accepted.forEach((slot, accepted) ->
            highest.merge(slot, accepted, (a, b) -> a.ballot().isBelow(b.ballot()) ? b : a));
      }
    });
    return highest;
  }
}
