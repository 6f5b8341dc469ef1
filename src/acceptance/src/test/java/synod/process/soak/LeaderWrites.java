package synod.process.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.examples.FencedStorage.Write;

/** The writes that a storage has accepted, each with its {@link System#nanoTime}. */
final class LeaderWrites {
  private final List<Accepted> all = new ArrayList<>();

  private record Accepted(Write write, long at) {}

  synchronized void add(Write write) {
    all.add(new Accepted(write, System.nanoTime()));
  }

  synchronized Write last() {
    return all.getLast().write();
  }

  /** Each token with each name that has used it. */
  synchronized List<Write> owners() {
    return all.stream().map(Accepted::write).distinct().toList();
  }

  /**
   * The time from {@code since} to the next write of the present owner. Empty until the owner has
   * written for a further term, which proves that the store renews its leadership.
   */
  synchronized Optional<Duration> timeToStableLeader(long since) {
    return all.stream()
        .filter(one -> one.at() - since >= 0 && one.write().equals(last()))
        .findFirst()
        .filter(first -> all.getLast().at() - first.at() > Competitor.TERM.toNanos())
        .map(first -> Duration.ofNanos(first.at() - since));
  }

  synchronized Duration longestGap(long since) {
    long longest = 0;
    for (int i = all.size() - 1; i > 0 && all.get(i).at() - since > 0; i--) {
      longest = Math.max(longest, all.get(i).at() - all.get(i - 1).at());
    }
    return Duration.ofNanos(longest);
  }
}
