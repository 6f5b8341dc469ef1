package synod.tools.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.tools.top.Voters.Standing;

/**
 * Tells which of the replicas' bottlenecks limit the whole cluster (rule 47). The leader's machine
 * always does. Followers and links do if the leader has no quorum without them.
 */
public final class Bottlenecks {
  private final NavigableMap<Integer, ReplicaStatus> up = new TreeMap<>();
  private final Optional<Integer> leader;

  /** The replicas whose bottlenecks limit the cluster. */
  private final NavigableSet<Integer> limiting = new TreeSet<>();

  public Bottlenecks(Map<Integer, ReplicaStatus> statuses, Verdict verdict) {
    statuses.forEach((id, status) -> {
      if (status.presence() == ReplicaStatus.Presence.UP) {
        up.put(id, status);
      }
    });
    this.leader = verdict.leading().filter(id -> verdict.serves());
    leader.ifPresent(id -> limiting.addAll(limiting(id, verdict.voters())));
  }

  private List<Integer> limiting(int leader, Voters voters) {
    if (hasSlowMachine(leader)) {
      return List.of(leader);
    }
    List<Integer> slow = new ArrayList<>();
    int fast = 0;
    for (int voter : voters.with(Standing.VOTES, Standing.HIDDEN)) {
      if (voters.areLinked(leader, voter)) {
        Optional<Integer> cause = causeOfDelay(leader, voter);
        cause.ifPresent(slow::add);
        fast += cause.isEmpty() ? 1 : 0;
      }
    }
    return fast >= voters.quorums().serve() ? List.of() : slow;
  }

  /** Returns the replica whose bottleneck delays the votes of a follower. */
  private Optional<Integer> causeOfDelay(int leader, int follower) {
    if (hasSlowMachine(follower)) {
      return Optional.of(follower);
    }
    if (hasSlowLink(leader, follower)) {
      return Optional.of(leader);
    }
    return hasSlowLink(follower, leader) ? Optional.of(follower) : Optional.empty();
  }

  private boolean hasSlowMachine(int id) {
    return !List.of("", "link").contains(status(id).field("bottleneck"));
  }

  private boolean hasSlowLink(int from, int to) {
    return status(from).ids("bottleneck_peers").contains(to);
  }

  private ReplicaStatus status(int id) {
    return up.getOrDefault(id, ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.SILENT, 0));
  }

  /** Such as "the cluster is limited by leader 1: its disk takes 200 ms for a sync". */
  public Optional<String> sentence() {
    return limiting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            limiting.stream()
                .map(id -> name(id) + ": " + status(id).field("bottleneck_text"))
                .collect(Collectors.joining("; and by ", "the cluster is limited by ", "")));
  }

  private String name(int id) {
    return (leader.equals(Optional.of(id)) ? "leader " : "replica ") + id;
  }

  /** The bottlenecks that the {@link #sentence} does not name, and the followers that lag. */
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    String effect = leader.isPresent() && limiting.isEmpty() ? "; a quorum does without it" : "";
    up.forEach((id, status) -> {
      if (!status.field("bottleneck").isEmpty() && !limiting.contains(id)) {
        problems.add(new Problem("slow", id, status.field("bottleneck_text") + effect));
      }
    });
    leader.filter(up::containsKey).ifPresent(id -> problems.addAll(lagsBehind(id)));
    return problems;
  }

  private List<Problem> lagsBehind(int leader) {
    List<Problem> problems = new ArrayList<>();
    up.forEach((id, follower) -> {
      Lag lag = new Lag(status(leader), follower);
      if (lag.isLarge() && (lag.isCatchingUp() || causeOfDelay(leader, id).isPresent())) {
        problems.add(new Problem("behind", id, lag.text()));
      }
    });
    return problems;
  }
}
