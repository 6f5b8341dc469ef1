package synod.commands.usage;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;

/**
 * The arguments of {@code XREAD} or {@code XREADGROUP}.
 *
 * @param reader empty for {@code XREAD}
 * @param count the most entries of each stream
 * @param blockMs empty if the client does not wait, 0 if it waits for ever
 * @param ids one for each key, as the client wrote it
 */
public record StreamRead(
    Optional<Reader> reader, long count, OptionalLong blockMs, List<Bytes> keys, List<Bytes> ids) {

  /** In place of an id: the entries that no consumer of the group has got. */
  public static final Bytes UNDELIVERED = Bytes.utf8(">");

  /** In place of an id: the entries that come from now on. */
  public static final Bytes FROM_NOW = Bytes.utf8("$");

  /** In place of an id: the newest entry, or else the entries that come from now on. */
  public static final Bytes NEWEST = Bytes.utf8("+");

  /**
   * A consumer of a group. Its new entries are pending only if it acknowledges them.
   *
   * @param minIdleMs present if it also claims the pending entries that have been idle so long
   */
  public record Reader(Bytes group, Bytes consumer, boolean acknowledges, OptionalLong minIdleMs) {}

  public static StreamRead parse(Arguments arguments) {
    return parse(arguments, true);
  }

  /** For a level that lacks the option {@code CLAIM}. */
  public static StreamRead parseWithoutClaim(Arguments arguments) {
    return parse(arguments, false);
  }

  private static StreamRead parse(Arguments arguments, boolean knowsClaim) {
    boolean isOfGroup = arguments.is(0, "XREADGROUP");
    int group = 0;
    boolean acknowledges = true;
    long count = 0;
    OptionalLong blockMs = OptionalLong.empty();
    OptionalLong minIdleMs = OptionalLong.empty();
    int streams = indexOfStreams(arguments);
    for (int at = 1; at < streams; at = nextOption(arguments, at)) {
      if (arguments.isOption(at, "BLOCK")) {
        blockMs = OptionalLong.of(timeout(arguments, at + 1));
      } else if (arguments.isOption(at, "COUNT")) {
        count = arguments.integer(at + 1);
      } else if (arguments.is(at, "GROUP") && at + 2 < arguments.size()) {
        checkIsOfGroup(isOfGroup, "GROUP");
        group = at + 1;
      } else if (arguments.is(at, "NOACK")) {
        checkIsOfGroup(isOfGroup, "NOACK");
        acknowledges = false;
      } else if (knowsClaim && arguments.isOption(at, "CLAIM")) {
        checkIsOfGroup(isOfGroup, "CLAIM");
        minIdleMs = OptionalLong.of(minIdle(arguments, at + 1));
      } else {
        throw CommandError.syntax();
      }
    }
    checkPairs(arguments, streams, isOfGroup ? UNDELIVERED : FROM_NOW);
    if (isOfGroup && group == 0) {
      throw CommandError.of("Missing GROUP option for XREADGROUP");
    }
    List<Bytes> keys = keys(arguments);
    return new StreamRead(
        isOfGroup
            ? Optional.of(
                new Reader(arguments.get(group), arguments.get(group + 1), acknowledges, minIdleMs))
            : Optional.empty(),
        count > 0 ? count : Long.MAX_VALUE,
        blockMs,
        keys,
        arguments.from(arguments.size() - keys.size()));
  }

  /** The keys, also of a request that is malformed. */
  static List<Bytes> keys(Arguments arguments) {
    List<Bytes> rest = arguments.from(Math.min(arguments.size(), indexOfStreams(arguments) + 1));
    return rest.subList(0, rest.size() / 2);
  }

  /** A group or a consumer may have the name {@code streams}, too. */
  private static int indexOfStreams(Arguments arguments) {
    int at = 1;
    while (at < arguments.size() && !arguments.isOption(at, "STREAMS")) {
      at = nextOption(arguments, at);
    }
    return Math.min(at, arguments.size());
  }

  private static int nextOption(Arguments arguments, int at) {
    if (arguments.is(at, "GROUP")) {
      return at + 3;
    }
    return arguments.is(at, "NOACK") ? at + 1 : at + 2;
  }

  private static long timeout(Arguments arguments, int at) {
    long ms = arguments.integer(at, "timeout is not an integer or out of range");
    if (ms < 0) {
      throw CommandError.of("timeout is negative");
    }
    return ms;
  }

  /** No entry has been idle for longer than the result, and sums with it do not overflow. */
  private static long minIdle(Arguments arguments, int at) {
    long ms = arguments.integer(at, "min-idle-time is not an integer or out of range");
    if (ms < 0) {
      throw CommandError.of("min-idle-time must be a positive integer");
    }
    return Math.min(ms, Long.MAX_VALUE / 2);
  }

  private static void checkIsOfGroup(boolean isOfGroup, String option) {
    if (!isOfGroup) {
      throw CommandError.of(
          "The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
    }
  }

  private static void checkPairs(Arguments arguments, int streams, Bytes symbol) {
    if (streams == arguments.size()) {
      throw CommandError.syntax();
    }
    if ((arguments.size() - streams) % 2 == 0) {
      throw CommandError.of(
          "Unbalanced '"
              + arguments.name()
              + "' list of streams: for each stream key an ID or '"
              + symbol.utf8()
              + "' must be specified.");
    }
  }

  /** A consumer that asks for its pending entries gets an answer at once. */
  public boolean waits() {
    return blockMs.isPresent() && (reader.isEmpty() || ids.stream().allMatch(UNDELIVERED::equals));
  }
}
