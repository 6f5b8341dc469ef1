package synod.server.pubsub;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.commands.Glob;

/**
 * A sorted set of patterns. A search skips those that fail for the same reason as the one before,
 * so a message for {@code room:1} costs nothing for {@code room:2:*} or {@code *:room:3}.
 */
final class Patterns {
  private final NavigableSet<Bytes> all = new TreeSet<>();

  boolean isEmpty() {
    return all.isEmpty();
  }

  void add(Bytes pattern) {
    all.add(pattern);
  }

  void remove(Bytes pattern) {
    all.remove(pattern);
  }

  /** Returns how many patterns it has compared with the channel. */
  int forEachMatch(Bytes channel, Consumer<Bytes> action) {
    int compared = 0;
    for (Bytes pattern = all.ceiling(Bytes.EMPTY); pattern != null; compared++) {
      Glob glob = new Glob(pattern);
      if (glob.matches(channel)) {
        action.accept(pattern);
      }
      var next = glob.nextCandidate();
      pattern = next.isPresent() ? all.ceiling(next.get()) : all.higher(pattern);
    }
    return compared;
  }
}
