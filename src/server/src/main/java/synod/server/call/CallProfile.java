package synod.server.call;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Clearing;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** What a request and its parts have done and cost, for the statistics and the audit log. */
public final class CallProfile {
  private long beganAt;
  private long readNanos;
  private Optional<Command> written = Optional.empty();
  private long steps;
  private List<Clearing> clearings = List.of();
  private boolean isConfirmed;
  private boolean hasPlaceInLog;
  private boolean isInFirstAttempt;
  private OptionalLong inTrialSince = OptionalLong.empty();
  private boolean isOvertaken;
  private String note = "";

  CallProfile(long arrivedAt) {
    beganAt = arrivedAt;
  }

  /** The time from which latency is measured. Time spent blocked on a key does not count. */
  public long beganAt() {
    return beganAt;
  }

  public void endWait(long now) {
    beganAt = now;
  }

  public long readNanos() {
    return readNanos;
  }

  void addRead(long nanos) {
    readNanos += nanos;
  }

  /** The first command that the request has sent to the log. */
  public Optional<Command> written() {
    return written;
  }

  public void writes(Command command) {
    written = written.isPresent() ? written : Optional.of(command);
  }

  /** The gateway has its write for good, and sends all later writes of this replica behind it. */
  public void takePlaceInLog() {
    hasPlaceInLog = true;
  }

  public boolean hasPlaceInLog() {
    return hasPlaceInLog;
  }

  /** The gateway has its write, but the log postpones it if a script turns out to be long. */
  public boolean isInFirstAttempt() {
    return isInFirstAttempt;
  }

  public void setInFirstAttempt(boolean isInFlight) {
    isInFirstAttempt = isInFlight;
  }

  /** Since when its script has been in a trial or has waited for one, by the clock of the loop. */
  public OptionalLong inTrialSince() {
    return inTrialSince;
  }

  public void beginTrial(long now) {
    inTrialSince = OptionalLong.of(inTrialSince.orElse(now));
  }

  public void endTrial() {
    inTrialSince = OptionalLong.empty();
  }

  /** Its client has left, and its write could replace a newer one that has not waited for it. */
  public boolean isOvertaken() {
    return isOvertaken;
  }

  public void overtake() {
    isOvertaken = true;
  }

  void hasRun(Outcome.Done done) {
    isConfirmed = true;
    steps = done.cost() > 0 ? done.cost() : steps;
    clearings = done.clearings().isEmpty() ? clearings : done.clearings();
  }

  /** Whether a quorum has confirmed one of its reads, or chosen one of its writes. */
  public boolean isConfirmed() {
    return isConfirmed;
  }

  /** The cost of its write, in steps of a script. */
  public long steps() {
    return steps;
  }

  /** The request's effects on whole databases, including those of its scripts. */
  public List<Clearing> clearings() {
    return clearings;
  }

  /** An addition to its line in the audit log. */
  public String note() {
    return note;
  }

  public void setNote(String text) {
    note = text;
  }
}
