package synod.server.call;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.store.log.Outcome;

/** The holds that are in force. A hold may end while it is asked, so each change makes a list. */
public final class Holds implements Hold {
  private List<Hold> all = List.of();
  private List<Hold> permanent = List.of();

  /**
   * Adds a hold that sees each request which the others neither hold nor refuse. It must be quick.
   */
  public void addPermanent(Hold hold) {
    permanent = Stream.concat(permanent.stream(), Stream.of(hold)).toList();
  }

  public void add(Hold hold) {
    all = Stream.concat(all.stream(), Stream.of(hold)).distinct().toList();
  }

  public void remove(Hold hold) {
    all = all.stream().filter(other -> !other.equals(hold)).toList();
  }

  @Override
  public boolean admits(Call call) {
    if (!all.isEmpty()) {
      if (!admits(all, call)) {
        return false;
      }
      if (refusal(all, call).isPresent()) {
        return true;
      }
    }
    return admits(permanent, call);
  }

  private static boolean admits(List<Hold> holds, Call call) {
    for (int i = 0; i < holds.size(); i++) {
      if (!holds.get(i).admits(call)) {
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

  private static Optional<Outcome> refusal(List<Hold> holds, Call call) {
    Optional<Outcome> found = Optional.empty();
    for (int i = 0; i < holds.size() && found.isEmpty(); i++) {
      found = holds.get(i).refusal(call);
    }
    return found;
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
