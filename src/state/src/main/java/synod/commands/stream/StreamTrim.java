package synod.commands.stream;

import java.util.Optional;
import java.util.OptionalLong;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.WorkLimit;

/**
 * The options of {@code XADD} and {@code XTRIM} that remove the oldest entries of a stream. With
 * {@code ~} a command waits until a run of entries is due, because removing a run costs little more
 * than removing one entry. It removes up to its {@code LIMIT}, and leaves the rest to the next
 * command.
 */
public class StreamTrim {

  /** As in Redis with its default settings. */
  private static final int DEFAULT_LIMIT = 10_000;

  /** With {@code ~}, a trim starts when this many entries are due. A node of Redis has as many. */
  private static final int RUN = 100;

  /** It starts sooner in a short stream: when one entry is due for this many that stay. */
  private static final int KEPT_FOR_ONE_DUE = 100;

  private boolean isAskedFor;
  protected boolean isApproximate;
  private long maxLength = Long.MAX_VALUE;
  private EntryId minId = EntryId.ZERO;
  private OptionalLong limit = OptionalLong.empty();
  private Optional<References> references = Optional.empty();

  protected StreamTrim() {}

  /** Reads options from this index on, and returns the index of the first other argument. */
  int readOptions(Arguments arguments, int from) {
    int at = from;
    while (true) {
      if (arguments.isOption(at, "MAXLEN") || arguments.isOption(at, "MINID")) {
        at = readThreshold(arguments, at);
      } else if (arguments.isOption(at, "LIMIT")) {
        limit = OptionalLong.of(arguments.atLeast(at + 1, 0, "The LIMIT argument must be >= 0."));
        at += 2;
      } else if (readReferences(arguments, at)) {
        at++;
      } else {
        return at;
      }
    }
  }

  /** Returns whether the argument is the first of its kind. */
  protected boolean readReferences(Arguments arguments, int at) {
    if (references.isPresent() || at >= arguments.size()) {
      return false;
    }
    references = arguments.choice(at, References.values());
    return references.isPresent();
  }

  private int readThreshold(Arguments arguments, int at) {
    if (isAskedFor) {
      throw CommandError.of(
          "syntax error, MAXLEN and MINID options at the same time are not compatible");
    }
    isAskedFor = true;
    isApproximate = arguments.isOption(at + 1, "~");
    int value = isApproximate || arguments.isOption(at + 1, "=") ? at + 2 : at + 1;
    if (arguments.is(at, "MAXLEN")) {
      maxLength = arguments.atLeast(value, 0, "The MAXLEN argument must be >= 0.");
    } else {
      minId = EntryId.parse(arguments.get(value));
    }
    return value + 1;
  }

  /** Checks that the options fit together. */
  void check() {
    if (limit.isPresent() && !isApproximate) {
      throw CommandError.of(
          "syntax error, LIMIT cannot be used without "
              + (isAskedFor ? "the special ~ option" : "specifying a trimming strategy"));
    }
  }

  /** Returns how many entries it has removed. */
  long apply(StreamValue stream, Database database) {
    if (!isDue(stream.first(), stream.length())) {
      return 0;
    }
    return remove(stream, isApproximate ? limit.orElse(DEFAULT_LIMIT) : 0, database);
  }

  /** {@code wanted} is 0 for all entries that are due. */
  protected long remove(StreamValue stream, long wanted, Database database) {
    long due = Math.max(stream.length() - maxLength, stream.countBefore(minId));
    long count = wanted == 0 ? due : Math.min(due, wanted);
    if (count <= 0 || (isApproximate && due < shortestRun(stream.length() - due))) {
      return 0;
    }
    Optional<EntryId> end = Optional.of(minId).filter(id -> !id.equals(EntryId.ZERO));
    return references.orElse(References.KEEPREF).trim(stream, end, count, new WorkLimit(database));
  }

  /** The number of due entries at which a trim with {@code ~} starts. */
  protected long shortestRun(long kept) {
    return Math.min(RUN, kept / KEPT_FOR_ONE_DUE);
  }

  protected final boolean isDue(EntryId first, long length) {
    return length > maxLength || minId.isAfter(first);
  }
}
