package synod.tools.top;

import java.util.Locale;

/** How far a follower is behind its leader, and when it will have caught up. */
record Lag(ReplicaStatus leader, ReplicaStatus follower) {
  private static final String RATE = "slots_per_second";

  /**
   * A lag of up to this many slots is normal, because the replicas report their status at different
   * moments, and some slots are always in flight.
   */
  private static final long USUAL_SLOTS = 10;

  private static final long USUAL_SECONDS = 2;

  /** A process that is younger has hardly measured its rate. */
  private static final long MEASURED_MS = 5_000;

  private long slots() {
    return leader.number("applied") - follower.number("applied");
  }

  boolean isLarge() {
    return slots() > Math.max(USUAL_SLOTS, USUAL_SECONDS * leader.number(RATE));
  }

  boolean isCatchingUp() {
    return follower.roleState("learner").equals("catching-up") || receivesSnapshot();
  }

  private boolean receivesSnapshot() {
    return follower.roleState("learner").equals("receiving");
  }

  String text() {
    String behind = "by " + slots() + " slots";
    if (receivesSnapshot()) {
      return behind + ", and receives a snapshot";
    }
    if (follower.isYoungerThan(MEASURED_MS)) {
      return behind;
    }
    return String.format(
        Locale.ROOT,
        "%s; it applies %d a second and the leader %d, so it %s",
        behind,
        follower.number(RATE),
        leader.number(RATE),
        outlook(follower.number(RATE) - leader.number(RATE)));
  }

  private String outlook(long gainPerSecond) {
    if (gainPerSecond <= 0) {
      return gainPerSecond == 0 ? "does not catch up" : "falls further behind";
    }
    long seconds = (slots() + gainPerSecond - 1) / gainPerSecond;
    return "will have caught up in about "
        + (seconds < 120 ? seconds + " s" : (seconds + 30) / 60 + " minutes");
  }
}
