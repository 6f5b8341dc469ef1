package synod.server.differential;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How two replies are compared if even two servers of one kind would give different ones. Errors,
 * and the types of RESP, are always compared exactly. Sets and maps of RESP3 never have an order.
 */
enum ReplyComparison {
  EXACT,
  /** The items have no order. */
  UNORDERED,
  /** The pairs of a flat array have no order. */
  PAIRS,
  /** A cursor, and items without an order. */
  SCAN,
  /** Random elements: only the types and the number of items count. */
  SHAPE,
  /** It describes the server or the connection: only its type counts. */
  TYPE,
  /** Positive integers are times in seconds. */
  SECONDS,
  /** Positive integers are times in ms. */
  MILLISECONDS,
  /** Consumers and pending entries have times in ms. */
  CONSUMERS;

  /** The clocks of the servers differ by less, also on a busy machine. */
  private static final long SLACK_SECONDS = 30;

  private static final long SLACK_MS = 1000 * SLACK_SECONDS;

  /** The absolute times of the templates, in seconds and ms. No clock has a part in them. */
  private static final Pattern ABSOLUTE = Pattern.compile("410000000[0-2](\\d{3})?");

  private static final Set<String> TIMES = Set.of("idle", "inactive", "seen-time", "active-time");

  boolean accepts(WireReply expected, WireReply actual) {
    if (expected.isError() || actual.isError()) {
      return expected.equals(actual);
    }
    return this == TYPE
        ? expected.type() == actual.type()
        : areAlike(ordered(expected), ordered(actual), slack());
  }

  private long slack() {
    return this == SECONDS ? SLACK_SECONDS : this == MILLISECONDS ? SLACK_MS : 0;
  }

  private boolean areAlike(WireReply one, WireReply other, long slack) {
    if (one.type() != other.type() || one.items().size() != other.items().size()) {
      return false;
    }
    if (one.isAggregate()) {
      return IntStream.range(0, one.items().size())
          .allMatch(i ->
              areAlike(
                  one.items().get(i), other.items().get(i), isTime(one, i) ? SLACK_MS : slack));
    }
    return this == SHAPE || one.equals(other) || (one.type() == ':' && areNear(one, other, slack));
  }

  /** A pending entry is an id, perhaps a consumer, a time and a count. */
  private boolean isTime(WireReply parent, int index) {
    List<WireReply> items = parent.items();
    boolean isPending = index == items.size() - 2 && items.get(0).text().matches("\\d+-\\d+");
    return this == CONSUMERS
        && index > 0
        && (isPending || TIMES.contains(items.get(index - 1).text()));
  }

  private static boolean areNear(WireReply one, WireReply other, long slack) {
    BigInteger first = new BigInteger(one.text());
    BigInteger second = new BigInteger(other.text());
    return !ABSOLUTE.matcher(one.text()).matches()
        && first.signum() >= 0
        && second.signum() >= 0
        && first.subtract(second).abs().compareTo(BigInteger.valueOf(slack)) <= 0;
  }

  private WireReply ordered(WireReply reply) {
    WireReply plain = withSortedSetsAndMaps(reply);
    if (this == SCAN && plain.items().size() == 2) {
      return plain.with(List.of(plain.items().get(0), sorted(plain.items().get(1), 1)));
    }
    boolean isFlat = plain.items().stream().noneMatch(WireReply::isAggregate);
    if (this == PAIRS && isFlat) {
      return sorted(plain, 2);
    }
    return this == UNORDERED || (this == PAIRS && plain.type() != '%') ? sorted(plain, 1) : plain;
  }

  private static WireReply withSortedSetsAndMaps(WireReply reply) {
    WireReply plain =
        reply.with(reply.items().stream().map(ReplyComparison::withSortedSetsAndMaps).toList());
    return switch (reply.type()) {
      case '~' -> sorted(plain, 1);
      case '%' -> sorted(plain, 2);
      default -> plain;
    };
  }

  /** Sorts the items in groups of this size. */
  private static WireReply sorted(WireReply reply, int size) {
    List<WireReply> items = reply.items();
    List<List<WireReply>> groups = new ArrayList<>();
    for (int i = 0; i < items.size(); i += size) {
      groups.add(items.subList(i, Math.min(items.size(), i + size)));
    }
    groups.sort(Comparator.comparing(List::toString));
    return reply.with(groups.stream().flatMap(List::stream).toList());
  }
}
