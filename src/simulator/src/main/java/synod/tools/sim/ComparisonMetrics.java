package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/**
 * Answers and locks in one run of a {@link TwoPhaseComparison}. All times are in microseconds.
 * {@code during} means: from the crash until the machine is back, or until the end of the run.
 */
final class ComparisonMetrics {
  private final long crash;
  private final long back;
  private final long end;
  private final List<Long> answers = new ArrayList<>();
  private final List<Lock> locks = new ArrayList<>();

  /** For each client, the lock that stopped its last write during the crash. */
  private final TreeMap<String, String> waits = new TreeMap<>();

  /** A key was locked on at least one copy. */
  record Lock(String key, long from, long to) {
    long micros() {
      return to - from;
    }
  }

  ComparisonMetrics(List<Entry> entries, TwoPhaseComparison.Scenario scenario, long crash) {
    this.crash = crash;
    this.back = scenario.back(crash);
    this.end = scenario.end();
    TreeMap<String, TreeSet<Integer>> holders = new TreeMap<>();
    TreeMap<String, Long> since = new TreeMap<>();
    for (Entry entry : entries) {
      if (entry.fact() instanceof Fact.Happened one) {
        switch (one.kind()) {
          case "Answered" -> answers.add(entry.micros());
          case "Waits" -> addWait(entry.micros(), one);
          case "Locked" -> {
            since.putIfAbsent(one.text(), entry.micros());
            holders.computeIfAbsent(one.text(), key -> new TreeSet<>()).add(entry.replica());
          }
          case "Unlocked" -> {
            TreeSet<Integer> left = holders.getOrDefault(one.text(), new TreeSet<>());
            left.remove(entry.replica());
            if (left.isEmpty()) {
              unlock(one.text(), since, entry.micros());
            }
          }
          default -> {}
        }
      }
    }
    List.copyOf(since.keySet()).forEach(key -> unlock(key, since, end));
  }

  private void unlock(String key, Map<String, Long> since, long now) {
    Long from = since.remove(key);
    if (from != null) {
      locks.add(new Lock(key, from, now));
    }
  }

  private void addWait(long now, Fact.Happened one) {
    if (now > crash && now <= back) {
      String client = one.text().substring(0, one.text().indexOf(' '));
      String key = one.text().substring(one.text().indexOf(' ') + 1);
      waits.put(client, client + " for " + key + " of transaction " + one.slot());
    }
  }

  List<Long> answers() {
    return List.copyOf(answers);
  }

  List<Lock> locks() {
    return List.copyOf(locks);
  }

  private long answered(long from, long to) {
    return answers.stream().filter(time -> time > from && time <= to).count();
  }

  long before() {
    return answered(0, crash);
  }

  long during() {
    return answered(crash, back);
  }

  long after() {
    return answered(back, end);
  }

  /** The longest time without an answer after the crash. It may last until the end. */
  long silence() {
    long longest = 0;
    long last = crash;
    for (long answer : answers) {
      if (answer > crash) {
        longest = Math.max(longest, answer - last);
        last = answer;
      }
    }
    return Math.max(longest, end - last);
  }

  /** The locks that were held at the crash. */
  List<Lock> lockedAtCrash() {
    return locks.stream().filter(lock -> lock.from() <= crash && lock.to() > crash).toList();
  }

  /** The sum over all keys. */
  long lockedDuring() {
    return locks.stream()
        .mapToLong(l -> Math.max(0, Math.min(l.to(), back) - Math.max(l.from(), crash)))
        .sum();
  }

  long longestLock() {
    return locks.stream().mapToLong(Lock::micros).max().orElse(0);
  }

  boolean isLockedAtTheEnd() {
    return locks.stream().anyMatch(lock -> lock.to() == end && lock.micros() > 100_000);
  }

  /** The clients whose writes locks stopped while the machine was away. */
  String waiters() {
    return String.join(", ", waits.values());
  }
}
