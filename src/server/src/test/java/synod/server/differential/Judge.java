package synod.server.differential;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides whether two replies to a request count as the same. */
final class Judge {
  /** The commands whose comparison otherwise ignores the order, though it is not random. */
  private static final List<String> IN_ORDER =
      List.of("hgetall", "hkeys", "hvals", "hscan", "smembers", "sinter", "sscan", "zscan");

  private final Map<String, ReplyComparison> comparisons = new HashMap<>();
  private final KnownDifferences known;

  /** {@code channel} is the part before the colon, such as {@code __keyevent@0__}. */
  record Notification(String channel, String event, String key) {
    static Notification of(String channel, String message) {
      String[] parts = channel.split(":", 2);
      return channel.startsWith("__keyspace")
          ? new Notification(parts[0], message, parts[1])
          : new Notification(parts[0], parts[1], message);
    }

    @Override
    public String toString() {
      return channel + " " + event + " " + Request.quoted(key);
    }
  }

  Judge(List<Family> families, KnownDifferences known) {
    families.forEach(family -> comparisons.putAll(family.comparisons()));
    this.known = known;
  }

  boolean accepts(Request request, WireReply expected, WireReply actual) {
    if (expected.equals(actual)) {
      return true;
    }
    ReplyComparison comparison = comparison(request);
    return comparison.accepts(expected, actual)
        || known.excuses(request, expected, actual, comparison);
  }

  /** For a request whose keys the real server has packed: the order of their elements counts. */
  boolean acceptsOrder(Request request, WireReply expected, WireReply actual) {
    return !IN_ORDER.contains(request.name()) || expected.isError() || expected.equals(actual);
  }

  boolean accepts(Notification expected, Notification actual) {
    return expected.equals(actual)
        || (expected.channel().equals(actual.channel())
            && expected.key().equals(actual.key())
            && known.excuses(expected.event(), actual.event()));
  }

  /** The longest pattern counts. */
  private ReplyComparison comparison(Request request) {
    return comparisons.keySet().stream()
        .filter(request::matches)
        .max(Comparator.comparing(String::length))
        .map(comparisons::get)
        .orElse(ReplyComparison.EXACT);
  }
}
