package synod.tools.top;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One replica as the view knows it. */
final class WatchedReplica {
  static final List<String> ROLES = List.of("proposer", "acceptor", "learner", "elector");

  private static final int MAX_RATES = 240;
  private static final long CRASH_SHOWN_NS = TimeUnit.SECONDS.toNanos(2);

  private final int id;
  private final Deque<Double> rates = new ArrayDeque<>();
  private final Map<String, Long> crashes = new TreeMap<>();
  private ReplicaStatus lastAnswer = ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.DOWN, 0);
  private ReplicaStatus.Presence presence = ReplicaStatus.Presence.DOWN;
  private boolean asked;

  WatchedReplica(int id) {
    this.id = id;
  }

  /** The present status of each. Old answers of replicas that are not up do not count. */
  static Map<Integer, ReplicaStatus> statuses(Collection<WatchedReplica> replicas) {
    Map<Integer, ReplicaStatus> statuses = new TreeMap<>();
    for (WatchedReplica one : replicas) {
      statuses.put(
          one.id, one.isUp() ? one.lastAnswer : ReplicaStatus.withoutAnswer(one.presence, 0));
    }
    return statuses;
  }

  int id() {
    return id;
  }

  void update(ReplicaStatus status) {
    asked = true;
    presence = status.presence();
    if (presence != ReplicaStatus.Presence.UP) {
      addRate(0);
      return;
    }
    if (lastAnswer.field("incarnation").equals(status.field("incarnation"))) {
      compareWithLast(status);
    } else {
      crashes.clear();
      addRate(0);
    }
    lastAnswer = status;
  }

  private void compareWithLast(ReplicaStatus status) {
    double seconds = (status.atNs() - lastAnswer.atNs()) / 1e9;
    long commands = Math.max(0, status.number("commands") - lastAnswer.number("commands"));
    addRate(seconds <= 0 ? 0 : commands / seconds);
    for (String role : ROLES) {
      if (status.restarts(role) > lastAnswer.restarts(role)) {
        crashes.put(role, status.atNs());
      }
    }
  }

  private void addRate(double perSecond) {
    rates.addLast(perSecond);
    if (rates.size() > MAX_RATES) {
      rates.removeFirst();
    }
  }

  void roleCrashed(String role, long nowNs) {
    crashes.put(role, nowNs);
  }

  boolean hasJustCrashed(String role, long nowNs) {
    Long at = crashes.get(role);
    return at != null && nowNs - at < CRASH_SHOWN_NS;
  }

  boolean isUp() {
    return presence == ReplicaStatus.Presence.UP;
  }

  ReplicaStatus.Presence presence() {
    return presence;
  }

  /** False until the first poll has ended. */
  boolean wasAsked() {
    return asked;
  }

  /** Its last answer, which is old if the replica is not up. */
  ReplicaStatus lastAnswer() {
    return lastAnswer;
  }

  /** Applied commands per second, the newest rate last. */
  List<Double> rates() {
    return List.copyOf(rates);
  }

  double rate() {
    return rates.isEmpty() ? 0 : rates.getLast();
  }
}
