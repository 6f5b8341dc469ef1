package synod.server.call;

import java.util.Optional;
import java.util.stream.Stream;
import synod.server.call.Guards.Guard;
import synod.store.log.Outcome;

/** The active holds. The arrays are copy-on-write, since a hold may end during an iteration. */
public final class Holds implements Hold {
  private Hold[] all = {};
  private Hold[] permanent = {};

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

  @Override
  public boolean admits(Call call) {
    return all.length == 0
        ? admits(permanent, call)
        : admits(all, call) && (refusal(all, call).isPresent() || admits(permanent, call));
  }

  private static boolean admits(Hold[] holds, Call call) {
    for (Hold hold : holds) {
      if (!hold.admits(call)) {
        return false;
      }
    }
    return true;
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

  @Override
  public Optional<Guard> blocks(Call call) {
    return Stream.concat(Stream.of(all), Stream.of(permanent))
        .flatMap(hold -> hold.blocks(call).stream())
        .findFirst();
  }

  @Override
  public boolean needsInput() {
    for (Hold hold : permanent) {
      if (hold.needsInput()) {
        return true;
      }
    }
    return false;
  }
}
