package synod.server.pubsub;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.commands.Glob;

/**
 * A set of patterns, indexed by their literal beginnings. A channel is compared only with those
 * that begin as it does, so a message for {@code room:1:news} costs nothing for {@code room:2:*}.
 */
final class Patterns {
  /** A search takes one look for each length of a beginning, so longer ones are cut. */
  private static final int MAX_BEGINNING = 128;

  /** By the length of the beginning, and then by the beginning. */
  private final NavigableMap<Integer, Map<Bytes, Set<Bytes>>> index = new TreeMap<>();

  boolean isEmpty() {
    return index.isEmpty();
  }

  void add(Bytes pattern) {
    Bytes beginning = beginning(pattern);
    index
        .computeIfAbsent(beginning.size(), length -> new LinkedHashMap<>())
        .computeIfAbsent(beginning, unseen -> new LinkedHashSet<>(2))
        .add(pattern);
  }

  void remove(Bytes pattern) {
    Bytes beginning = beginning(pattern);
    index.computeIfPresent(
        beginning.size(),
        (length, ofLength) -> {
          ofLength.computeIfPresent(
              beginning, (same, all) -> all.remove(pattern) && all.isEmpty() ? null : all);
          return ofLength.isEmpty() ? null : ofLength;
        });
  }

  void forEachMatch(Bytes channel, Consumer<Bytes> action) {
    forEachCandidate(
        channel,
        pattern -> {
          if (new Glob(pattern).matches(channel)) {
            action.accept(pattern);
          }
        });
  }

  /** Visits the patterns that have to be compared with the channel. */
  void forEachCandidate(Bytes channel, Consumer<Bytes> action) {
    index
        .headMap(channel.size(), true)
        .forEach(
            (length, ofLength) ->
                ofLength.getOrDefault(first(length, channel), Set.of()).forEach(action));
  }

  private static Bytes beginning(Bytes pattern) {
    int length = 0;
    while (length < Math.min(pattern.size(), MAX_BEGINNING)
        && "*?[\\".indexOf(pattern.array()[length]) < 0) {
      length++;
    }
    return first(length, pattern);
  }

  private static Bytes first(int length, Bytes name) {
    return Bytes.of(Arrays.copyOf(name.array(), length));
  }
}
