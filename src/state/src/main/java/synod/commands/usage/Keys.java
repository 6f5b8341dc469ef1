package synod.commands.usage;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Decimal;
import synod.commands.LockMode;

/** The positions of the keys among the arguments of a command. */
public enum Keys {
  NONE(0, 0, 0),
  FIRST(1, 1, 1),
  SECOND(2, 2, 1),
  THIRD(3, 3, 1),
  FIRST_TWO(1, 2, 1),
  ALL(1, -1, 1),
  FROM_SECOND(2, -1, 1),
  /** The last argument is a timeout. */
  ALL_BUT_LAST(1, -2, 1),
  PAIRS(1, -1, 2),
  /** The third argument, unless it is {@code PREFIX}. */
  WATCHED(0, 0, 0),
  /** The command says how many keys it has, as {@code EVAL} does. It checks them itself. */
  COUNTED(0, 0, 0),
  /** The same, with the number directly behind the name. */
  COUNTED_FIRST(0, 0, 0),
  /** The first argument, and then as {@link #COUNTED}. */
  FIRST_AND_COUNTED(1, 1, 1),
  /** As {@link #COUNTED_FIRST}, with a value after each key. */
  COUNTED_PAIRS(0, 0, 0),
  /** The first argument, and the one after the last {@code STORE}. */
  OF_SORT(1, 1, 1),
  /** The first argument, and those after {@code STORE} and {@code STOREDIST}. */
  OF_GEORADIUS(1, 1, 1),
  /** The keys from which the owner in the fourth argument gets one: see {@link LockMode}. */
  OF_ACQUIRE(0, 0, 0),
  OF_RELEASE(0, 0, 0),
  /** The first half of the arguments behind {@code STREAMS}. */
  STREAMS(0, 0, 0),
  /** The keys in the comparisons of a {@link Conditional}. */
  COMPARED(0, 0, 0);

  /** The positions of the mode in {@code SYNOD ACQUIRE} and {@code SYNOD RELEASE}. */
  public static final int MODE_OF_ACQUIRE = 6;

  public static final int MODE_OF_RELEASE = 4;

  private static final int FEW_PERMITS = 100;

  private final int first;
  private final int last;
  private final int step;

  Keys(int first, int last, int step) {
    this.first = first;
    this.last = last;
    this.step = step;
  }

  /** The keys of a request. Arguments may be missing: the command will find that out. */
  public List<Bytes> of(Arguments arguments) {
    int end = arguments.size() - 1;
    return switch (this) {
      case WATCHED -> end < 2 || arguments.is(2, "PREFIX") ? List.of() : List.of(arguments.get(2));
      case COUNTED -> counted(2, arguments);
      case COUNTED_FIRST -> counted(1, arguments);
      case FIRST_AND_COUNTED -> firstAnd(counted(2, arguments), arguments);
      case COUNTED_PAIRS -> between(2, 2 * counted(1, arguments).size(), 2, arguments);
      case OF_SORT -> firstAnd(targetOfSort(arguments), arguments);
      case OF_GEORADIUS -> firstAnd(targetsOfGeoradius(arguments), arguments);
      case OF_ACQUIRE -> ofLock(MODE_OF_ACQUIRE, arguments);
      case OF_RELEASE -> ofLock(MODE_OF_RELEASE, arguments);
      case STREAMS -> StreamRead.keys(arguments);
      case COMPARED -> Conditional.comparedKeys(arguments);
      default -> between(first, lastOf(arguments), step, arguments);
    };
  }

  private static List<Bytes> counted(int at, Arguments arguments) {
    int end = arguments.size() - 1;
    long count = end < at ? 0 : Decimal.parse(arguments.get(at)).orElse(0);
    return between(at + 1, (int) Math.max(0, Math.min(end, count + at)), 1, arguments);
  }

  private static List<Bytes> ofLock(int modeAt, Arguments arguments) {
    return LockMode.at(modeAt, arguments)
        .filter(mode -> arguments.size() >= modeAt)
        .map(mode -> mode.keys(arguments.get(2), arguments.get(3)))
        .orElse(List.of());
  }

  private static List<Bytes> firstAnd(List<Bytes> others, Arguments arguments) {
    List<Bytes> keys = between(1, 1, 1, arguments);
    keys.addAll(others);
    return keys;
  }

  /** A pattern may have the name {@code store}, too. */
  private static List<Bytes> targetOfSort(Arguments arguments) {
    List<Bytes> target = List.of();
    for (int at = 2; at < arguments.size(); at++) {
      if (arguments.isOption(at, "STORE")) {
        target = List.of(arguments.get(++at));
      } else if (arguments.is(at, "BY") || arguments.is(at, "GET")) {
        at++;
      }
    }
    return target;
  }

  /** The options begin after the key, a member or a position, the radius and its unit. */
  private static List<Bytes> targetsOfGeoradius(Arguments arguments) {
    List<Bytes> targets = new ArrayList<>();
    for (int at = arguments.is(0, "GEORADIUS") ? 6 : 5; at < arguments.size(); at++) {
      if (arguments.isOption(at, "STORE") || arguments.isOption(at, "STOREDIST")) {
        targets.add(arguments.get(++at));
      }
    }
    return targets;
  }

  private static List<Bytes> between(int first, int last, int step, Arguments arguments) {
    List<Bytes> keys = new ArrayList<>();
    for (int i = first; i > 0 && i <= last && i < arguments.size(); i += step) {
      keys.add(arguments.get(i));
    }
    return keys;
  }

  /** Whether each request has exactly one key. */
  public boolean areOne() {
    return first == last && first > 0 && !areMovable();
  }

  /** Whether the other arguments tell where the keys are. */
  public boolean areMovable() {
    return (this != NONE && first == 0) || this == FIRST_AND_COUNTED || haveMovableTarget();
  }

  /** Whether a few arguments stand for many keys, so that the request may take long. */
  public boolean areManyImplied(Arguments arguments) {
    return (this == OF_ACQUIRE || this == OF_RELEASE) && of(arguments).size() > FEW_PERMITS;
  }

  /** Whether the command may create a key that has no fixed position. */
  boolean haveMovableTarget() {
    return this == COUNTED_PAIRS || this == OF_SORT || this == OF_GEORADIUS || this == OF_ACQUIRE;
  }

  /** 0 if there is none. */
  public int first() {
    return first;
  }

  /** The index of the last key, if the arguments suffice. */
  int lastOf(Arguments arguments) {
    return last < 0 ? arguments.size() + last : Math.min(arguments.size() - 1, last);
  }

  /** -1 for the last argument, -2 for the one before. */
  public int last() {
    return last;
  }

  public int step() {
    return step;
  }
}
