package synod.server.call;

import java.util.Optional;
import java.util.stream.Stream;
import synod.store.log.Outcome;

/** The active holds. The arrays are copy-on-write, since a hold may end during an iteration. */
public final class Holds implements Hold {
  private Hold[] all = {};
  private Hold[] permanent = {};
  private boolean isWakingUp;

  /**
   * Adds a hold that sees each request which the others neither hold nor refuse. It must be quick.
   */
  public void addPermanent(Hold hold) {
    permanent = Stream.concat(Stream.of(permanent), Stream.of(hold)).toArray(Hold[]::new);
  }

  public void add(Hold hold) {
    all = Stream.concat(Stream.of(all), Stream.of(hold)).distinct().toArray(Hold[]::new);
  }

  public void remove(Hold hold) {
    all = Stream.of(all).filter(other -> !other.equals(hold)).toArray(Hold[]::new);
  }

  /** While the replica wakes from a pause, all connections read ahead to find their ends. */
  public void setWakingUp(boolean isInProgress) {
    isWakingUp = isInProgress;
  }

  public boolean isWakingUp() {
    return isWakingUp;
  }

  @Override
  public WaitReason reasonToWait(Call call) {
    WaitReason first = reasonToWait(all, call);
    return first != WaitReason.NONE || refusal(all, call).isPresent()
        ? first
        : reasonToWait(permanent, call);
  }

  private static WaitReason reasonToWait(Hold[] holds, Call call) {
    WaitReason found = WaitReason.NONE;
    for (int i = 0; i < holds.length && found == WaitReason.NONE; i++) {
      found = holds[i].reasonToWait(call);
    }
    return found;
  }

  @Override
  public Optional<Outcome> refusal(Call call) {
    Optional<Outcome> first = refusal(all, call);
    return first.isPresent() ? first : refusal(permanent, call);
  }

  private static Optional<Outcome> refusal(Hold[] holds, Call call) {
    Optional<Outcome> found = Optional.empty();
    for (int i = 0; i < holds.length && found.isEmpty(); i++) {
      found = holds[i].refusal(call);
    }
    return found;
  }
}
