package synod.server.call;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.store.log.Outcome;

/** The holds that are in force. A hold may end while it is asked, so each change makes a list. */
public final class Holds implements Hold {
  private List<Hold> all = List.of();

  public void add(Hold hold) {
    all = Stream.concat(all.stream(), Stream.of(hold)).distinct().toList();
  }

  public void remove(Hold hold) {
    all = all.stream().filter(other -> !other.equals(hold)).toList();
  }

  @Override
  public boolean admits(Call call) {
    return all.isEmpty() || all.stream().allMatch(hold -> hold.admits(call));
  }

  @Override
  public Optional<Outcome> refusal(Call call) {
    return all.isEmpty()
        ? Optional.empty()
        : all.stream().flatMap(hold -> hold.refusal(call).stream()).findFirst();
  }
}
