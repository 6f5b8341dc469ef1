package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.gateway.ChangeOutcome;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * Compares the changes of the members in the log with what operators have typed and were told.
 *
 * <p>I20: each epoch has both quorums at the addresses that it lists.
 *
 * <p>I21: a replica proposes only what its operator has asked for. After "done" the log has exactly
 * that epoch, and after "not done" it never has what the request proposed.
 */
final class ChangeCheck implements Observer {
  private final Map<Integer, Epoch> log = new TreeMap<>();

  /** The request that each gateway works on. */
  private final Map<ReplicaId, Request> open = new TreeMap<>();

  private final List<Epoch> denied = new ArrayList<>();

  /** The request of an operator, and what its replica has sent to a leader. */
  static final class Request {
    private final ReplicaId at;
    private final Epoch wanted;
    private Optional<Epoch> proposed = Optional.empty();

    private Request(ReplicaId at, Epoch wanted) {
      this.at = at;
      this.wanted = wanted;
    }
  }

  Request asked(SimulatedReplica at, Epoch wanted) {
    Request request = new Request(at.self(), wanted);
    open.putIfAbsent(at.self(), request);
    return request;
  }

  @Override
  public void processEnded(SimulatedReplica at) {
    open.remove(at.self());
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    Request request = open.get(from.self());
    if (request != null && envelope.message() instanceof Message.Change change) {
      Epoch next = Epoch.decode(change.epoch());
      Invariant.check(
          isAsTyped(next, request.wanted), "I21: %s is proposed for %s", next, request.wanted);
      request.proposed = Optional.of(next);
    }
  }

  void answered(Request request, ChangeOutcome outcome) {
    open.remove(request.at, request);
    Epoch chosen = log.get(request.wanted.number());
    if (outcome instanceof ChangeOutcome.Done) {
      Invariant.check(
          chosen != null && isAsTyped(chosen, request.wanted),
          "I21: %s is done, and the log has %s",
          request.wanted,
          String.valueOf(chosen));
    } else if (outcome instanceof ChangeOutcome.NotDone) {
      request.proposed.ifPresent(denied::add);
      Optional.ofNullable(chosen).ifPresent(this::checkNotDenied);
    }
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (batch.endsEpoch()) {
      Epoch next = Epoch.decode(batch.commands());
      log.put(next.number(), next);
      checkNotDenied(next);
      long found =
          next.voters().replicas().stream()
              .filter(id -> SimulatedAddresses.isRight(next, id))
              .count();
      Invariant.check(
          found >= Math.max(next.quorums().phase1(), next.quorums().phase2()),
          "I20: only %s voters listen at their addresses in %s",
          found,
          next);
    }
  }

  private void checkNotDenied(Epoch chosen) {
    Invariant.check(!denied.contains(chosen), "I21: %s is not done, and in the log", chosen);
  }

  /** An operator types all but the disks. */
  private static boolean isAsTyped(Epoch epoch, Epoch typed) {
    return epoch.number() == typed.number()
        && epoch.level() == typed.level()
        && epoch.leases() == typed.leases()
        && epoch.quorums().equals(typed.quorums())
        && withoutDisks(epoch).equals(withoutDisks(typed));
  }

  private static List<Epoch.Member> withoutDisks(Epoch epoch) {
    return epoch.members().stream().map(member -> member.withDisk(Optional.empty())).toList();
  }

  /** For the transcript, as a client would read it. */
  static String text(ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.NotDone not) {
      return (not.cause() == ChangeOutcome.Cause.SILENT ? "TRYAGAIN " : "") + not.reason();
    }
    return outcome instanceof ChangeOutcome.Unknown unknown
        ? "UNKNOWN " + unknown.reason()
        : "done";
  }
}
