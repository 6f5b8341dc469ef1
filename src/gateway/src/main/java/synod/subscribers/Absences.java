package synod.subscribers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import synod.paxos.ReplicaId;
import synod.store.log.Command;

/** Finds the replicas whose subscribers are gone with them: they have crashed, or were removed. */
public final class Absences {
  /** A replica that is out of reach for so long has lost its subscribers. */
  public static final long GRACE_MS = 2000;

  /** By registration: since when its replica is out of reach. */
  private final Map<Long, Long> since = new TreeMap<>();

  /**
   * Returns the commands that end the registrations of absent replicas. It returns them at each
   * call while these last.
   *
   * @param now in ms
   */
  public List<Command> check(
      long now, Map<ReplicaId, Long> registrations, Predicate<ReplicaId> isReached) {
    since.keySet().retainAll(registrations.values());
    List<Command> ends = new ArrayList<>();
    registrations.forEach((replica, registration) -> {
      if (isReached.test(replica)) {
        since.remove(registration);
      } else if (now - since.computeIfAbsent(registration, first -> now) >= GRACE_MS) {
        ends.add(new Command.Subscribers(replica, registration, List.of()));
      }
    });
    return ends;
  }
}
