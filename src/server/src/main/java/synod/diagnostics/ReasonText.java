package synod.diagnostics;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import synod.paxos.Event;
import synod.paxos.Event.Elected.Obstacle;
import synod.paxos.Event.Elected.PassedOver;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;

/** The reasons of events in English: the field {@code why} of {@link EventText}. */
public final class ReasonText {

  private ReasonText() {}

  public static String of(Event.StoodDown event) {
    return switch (event.reason()) {
      case OUTBID -> "a higher ballot was promised";
      case OTHER_LEADER -> "another replica leads";
      case OLD_COPY -> "the disk of an acceptor that promised it was an old copy";
      case NOT_VOTING -> "it is not allowed to vote";
      case NOTHING_CHOSEN -> "nothing was chosen in time";
    };
  }

  /** The reason for the election, and for its result. */
  public static String of(Event.Elected event) {
    String occasion =
        event.forced()
            ? "it was asked for"
            : "no leader was heard by " + ids(event.suspecters(), " ");
    List<String> clauses = new ArrayList<>(List.of(occasion));
    for (Obstacle obstacle : Obstacle.values()) {
      List<ReplicaId> losers =
          event.merit().passedOver().stream()
              .filter(loser -> loser.obstacle() == obstacle)
              .map(PassedOver::replica)
              .toList();
      if (!losers.isEmpty()) {
        clauses.add(replicas(losers) + " " + of(obstacle));
      }
    }
    clauses.add("replica " + event.winner() + " " + of(event.merit()));
    return String.join("; ", clauses);
  }

  private static String of(Obstacle obstacle) {
    return switch (obstacle) {
      case ABSENT -> "took no part";
      case NOT_ELIGIBLE -> "could not stand as a candidate";
      case NO_QUORUM -> "reached no quorum";
      case SHORTER_PREFIX -> "knew fewer chosen slots";
      case LED_BEFORE -> "led before, so it ranked last";
      case LOWER_PRIORITY -> "had a lower priority";
      case LOWER_ID -> "had a lower id";
    };
  }

  private static String of(Event.Elected.Merit merit) {
    String amongEquals = " among " + replicas(merit.compared()) + ", all at slot " + merit.prefix();
    return switch (merit.reason()) {
      case ONLY_CANDIDATE -> "was the only candidate that reached a quorum";
      case LONGEST_PREFIX ->
          "knew the longest chosen prefix of all candidates, up to slot " + merit.prefix();
      case LEADER_YIELDS -> "was the only other candidate at slot " + merit.prefix();
      case PRIORITY -> "had the highest priority" + amongEquals;
      case ID -> "had the highest id" + amongEquals;
    };
  }

  public static String of(Event.ElectionAborted event) {
    return switch (event.reason()) {
      case FEW_SUSPECT -> event.suspecting() + " of " + event.replicas() + " suspect the leader";
      case NO_CANDIDATE -> "nobody eligible reaches a quorum";
    };
  }

  /** Empty if the replica leads. */
  public static String of(Event.TakeoverEnded event) {
    return switch (event.reason()) {
      case LEADS -> "it leads";
      case NOT_VOTING -> "its disk may not vote";
      case NO_QUORUM -> "it reaches no quorum, only " + ids(event.reach(), ", ");
      case BEHIND -> "it is behind, and catches up";
      case NOT_PROMISED -> "no quorum has promised its ballot yet";
      case NO_LEADER -> "no leader is known that could hand over";
      case NOT_HANDED_OVER -> "the leader did not hand over in time";
    };
  }

  public static String of(Slowness why) {
    return switch (why.cause()) {
      case DISK -> slowDisk(why.amount());
      case LINKS -> "its links lose " + why.amount() + " % of their packets";
      case PROCESSOR -> stalls(why.amount());
    };
  }

  static String slowDisk(long syncMs) {
    return "its disk takes " + syncMs + " ms for a sync";
  }

  static String stalls(long ms) {
    return "its process gets no processor for " + ms + " ms at a time";
  }

  private static String replicas(List<ReplicaId> ids) {
    return (ids.size() == 1 ? "replica " : "replicas ") + ids(ids, " ");
  }

  private static String ids(List<ReplicaId> replicas, String separator) {
    return replicas.stream().map(ReplicaId::toString).collect(Collectors.joining(separator));
  }
}
