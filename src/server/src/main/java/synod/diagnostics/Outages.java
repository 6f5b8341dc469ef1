package synod.diagnostics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;

/**
 * Reports to the log when another replica, the disk, or this process itself does not respond. It
 * reports an outage once when it has lasted for the suspect timeout, and once when it is over.
 *
 * <p>{@link #check} runs with each tick of the roles. After a pause of this process all other
 * replicas seem silent. A long gap between two checks is therefore reported as a pause, and the
 * outages of the others start anew. A long slot has the same effect, and is named as the cause.
 */
public final class Outages {
  // All limits are multiples of the suspect timeout.

  /** After a start, an outage of a peer must last this long: replicas start one after the other. */
  private static final int STARTUP = 5;

  /** A pause of this process must last this long to be reported. */
  private static final int PAUSE = 3;

  /** An outage that begins within this time after another of its kind is a repeated one. */
  private static final int REPEAT = 30;

  /** A repeated outage must last this long, so that a flapping replica does not fill the log. */
  private static final int REPEATED_OUTAGE = 5;

  private final Map<ReplicaId, Outage> peers = new TreeMap<>();
  private final Outage disk;
  private Members voters;
  private final long timeoutMs;
  private final Listener listener;
  private long checkedAt;

  /** Until then, only a long pause is reported. */
  private long repeatedPauseUntil;

  private boolean hasAppliedLongSlot;

  /** Writes to the log. */
  public interface Listener {
    /** {@code begins} is false when the outage is over. */
    void report(boolean begins, String text);
  }

  /**
   * @param others the other replicas
   * @param voters with this replica, if it votes
   * @param timeout the suspect timeout
   * @param now in ms; never falls
   */
  public Outages(
      List<ReplicaId> others, Members voters, Duration timeout, long now, Listener listener) {
    this.voters = voters;
    this.timeoutMs = timeout.toMillis();
    this.listener = listener;
    this.checkedAt = now;
    this.repeatedPauseUntil = now;
    this.disk = new Outage(now);
    others.forEach(peer -> peers.put(peer, new Outage(now + STARTUP * timeoutMs)));
  }

  /** The members have changed. A newcomer has as much time to answer as after a start. */
  public void follow(List<ReplicaId> others, Members newVoters, long now) {
    voters = newVoters;
    peers.keySet().retainAll(others);
    others.forEach(peer -> peers.putIfAbsent(peer, new Outage(now + STARTUP * timeoutMs)));
  }

  /** This replica is in a long slot, which explains the time until the next check. */
  public void appliesLongSlot() {
    hasAppliedLongSlot = true;
  }

  /** The silence of a busy peer is no outage: it applies a slot that this replica gets too. */
  public void excuse(BusyReplicas busy) {
    peers.forEach((peer, outage) -> {
      if (busy.isInGracePeriod(peer)) {
        outage.restart();
      }
    });
  }

  /**
   * Checks the replicas, the disk and the time since the last check.
   *
   * @param reaches whether a replica answers
   * @param diskMs how long the current sync has been running; 0 if there is none
   */
  public void check(long now, Predicate<ReplicaId> reaches, long diskMs) {
    long gap = now - checkedAt;
    checkedAt = now;
    if (gap > timeoutMs) {
      pause(gap, now);
      peers.values().forEach(Outage::restart);
    }
    hasAppliedLongSlot = false;
    checkPeers(now, reaches);
    // The sync may have ended during the pause.
    checkDisk(now, gap > timeoutMs ? 0 : diskMs);
  }

  /** Reports short pauses only once: a busy machine may have many. */
  private void pause(long gap, long now) {
    boolean repeated = now < repeatedPauseUntil;
    if (gap >= PAUSE * timeoutMs) {
      repeatedPauseUntil = now + REPEAT * timeoutMs;
    }
    if (gap >= (repeated ? REPEATED_OUTAGE : PAUSE) * timeoutMs) {
      listener.report(true, "this replica " + describePause(duration(gap)));
    }
  }

  private String describePause(String time) {
    return hasAppliedLongSlot
        ? "answered nothing for " + time + " while it applied a long command or script"
        : "did not run for " + time + ": its process was paused, or its machine was busy or asleep";
  }

  private void checkPeers(long now, Predicate<ReplicaId> reaches) {
    List<ReplicaId> lost = new ArrayList<>();
    Map<ReplicaId, Long> back = new TreeMap<>();
    peers.forEach((peer, outage) -> {
      if (reaches.test(peer)) {
        outage.end(now).ifPresent(ms -> back.put(peer, ms));
      } else if (outage.isDue(now, now)) {
        lost.add(peer);
      }
    });
    if (!back.isEmpty()) {
      String verb = back.size() == 1 ? " answers" : " answer";
      reportEnd(
          names(List.copyOf(back.keySet())) + verb + " again after " + duration(longest(back)));
    }
    if (!lost.isEmpty()) {
      String verb = lost.size() == 1 ? " does not answer" : " do not answer";
      listener.report(true, names(lost) + verb + effect());
    }
  }

  private static long longest(Map<ReplicaId, Long> outages) {
    return outages.values().stream().mapToLong(ms -> ms).max().orElse(0);
  }

  private String effect() {
    long all = voters.replicas().size();
    long left =
        all
            - peers.entrySet().stream()
                .filter(
                    peer -> peer.getValue().reported && voters.replicas().contains(peer.getKey()))
                .count();
    return left < voters.quorums().phase2()
        ? ": only " + left + " of " + all + " in reach, which is no quorum: nothing is chosen here"
        : "";
  }

  private void checkDisk(long now, long diskMs) {
    long since = now - diskMs;
    // A later start means that the sync before has ended. The two clocks may differ by some ms.
    if (diskMs == 0 || since > disk.since + timeoutMs / 2) {
      disk.end(now).ifPresent(ms -> reportEnd("the disk answers again after " + duration(ms)));
    }
    if (diskMs > 0 && disk.isDue(since, now)) {
      listener.report(true, "the disk has not answered for " + duration(diskMs));
    }
  }

  private void reportEnd(String text) {
    listener.report(false, text);
  }

  private static String names(List<ReplicaId> replicas) {
    String last = replicas.getLast().toString();
    String first =
        replicas.subList(0, replicas.size() - 1).stream()
            .map(ReplicaId::toString)
            .collect(Collectors.joining(", "));
    return first.isEmpty() ? "replica " + last : "replicas " + first + " and " + last;
  }

  /** A duration, rounded for a person. */
  static String duration(long ms) {
    long seconds = Math.max(1, (ms + 500) / 1000);
    if (seconds < 120) {
      return seconds + " s";
    }
    long minutes = seconds / 60;
    return minutes < 120 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }

  /** The outage of one replica or of the disk, if there is one. */
  private final class Outage {
    private boolean active;
    private boolean reported;
    private long since;

    /** Until then, only a long outage is reported. */
    private long repeatUntil;

    private boolean flapping;

    Outage(long repeatUntil) {
      this.repeatUntil = repeatUntil;
    }

    /** Records that there is an outage, and returns whether to report it now. */
    boolean isDue(long from, long now) {
      if (!active) {
        active = true;
        since = from;
      }
      long limit = now < repeatUntil ? REPEATED_OUTAGE * timeoutMs : timeoutMs;
      boolean due = !reported && now - since >= limit;
      reported |= due;
      return due;
    }

    /** Returns the length in ms if the outage was reported. */
    OptionalLong end(long now) {
      OptionalLong length = reported ? OptionalLong.of(now - since) : OptionalLong.empty();
      flapping = reported || (flapping && now < repeatUntil);
      if (active && flapping) {
        repeatUntil = now + REPEAT * timeoutMs;
      }
      active = false;
      reported = false;
      return length;
    }

    /** Lets an outage that is not reported yet start anew. */
    void restart() {
      active = reported;
    }
  }
}
