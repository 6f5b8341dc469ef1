package synod.server.tracking;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;

/**
 * Finds the keys that the requests of tracking clients read without naming them: in scripts, and by
 * the patterns of {@code SORT_RO}.
 *
 * <p>The state reports what a request has read, but not its connection. So a request gets the keys
 * of all equal ones that run while it is in flight. A key may also change before it is known, so
 * all changes are noted by the hash of their key. Either way, a mistake costs only an invalidation.
 */
final class IndirectReads {
  private static final int HASHES = 1 << 13;

  /** A client whose request reads more keys empties its cache instead. */
  private static final int MAX_KEYS = 10_000;

  private final Map<List<Bytes>, Set<Request>> inFlight = new HashMap<>();

  /** By the hash of a key, the number of its last change. */
  private final long[] lastChanges = new long[HASHES];

  private long lastChangeOfAll;
  private long changes;

  /** A request, until its reply is written. */
  final class Request {
    private final List<List<Bytes>> commands;
    private final long changesBefore = changes;
    private final Set<Bytes> keys = new LinkedHashSet<>();
    private boolean hasRun;
    private boolean hasUnknownKeys;

    private Request(List<List<Bytes>> commands) {
      this.commands = commands;
    }

    /** Without the named keys, whose changes the {@link Tracker} knows exactly. */
    Set<Bytes> keys() {
      namedKeys().forEach(keys::remove);
      return keys;
    }

    /** Whether the reply cannot be invalidated by any key that is known. */
    boolean hasNoKeysAtAll() {
      return !hasRun && namedKeys().isEmpty();
    }

    private List<Bytes> namedKeys() {
      return commands.stream()
          .map(Arguments::new)
          .flatMap(each -> RedisCommands.find(each).orElseThrow().usage().keys().of(each).stream())
          .toList();
    }

    boolean hasUnknownKeys() {
      return hasUnknownKeys;
    }

    boolean mayHaveChanged(Bytes key) {
      return Math.max(lastChanges[hash(key)], lastChangeOfAll) > changesBefore;
    }

    private void add(CalledCommands called) {
      hasRun = true;
      hasUnknownKeys |= !called.isComplete() || keys.size() > MAX_KEYS;
      if (!hasUnknownKeys) {
        keys.addAll(called.keysOfPatterns());
        called.first().forEach(call -> keys.addAll(readBy(new Arguments(call.arguments()))));
      }
    }

    void end() {
      for (List<Bytes> command : commands) {
        Set<Request> equal = inFlight.get(command);
        if (equal != null && equal.remove(this) && equal.isEmpty()) {
          inFlight.remove(command);
        }
      }
    }
  }

  private static List<Bytes> readBy(Arguments call) {
    return RedisCommands.find(call)
        .map(command -> command.usage())
        .filter(usage -> usage.kind() == Usage.Kind.READ && usage.accepts(call.size()))
        .map(usage -> usage.keys().of(call))
        .orElse(List.of());
  }

  /** Whether a command of the store may read keys that it does not name. */
  static boolean areMadeBy(List<Bytes> command) {
    Arguments arguments = new Arguments(command);
    return arguments.is(0, "sort_ro")
        || RedisCommands.find(arguments).orElseThrow().usage().has(Trait.RUNS_SCRIPT);
  }

  Request begin(List<List<Bytes>> commands) {
    Request request = new Request(commands);
    commands.forEach(
        each -> inFlight.computeIfAbsent(each, first -> new LinkedHashSet<>()).add(request));
    return request;
  }

  void ran(CalledCommands called) {
    if (!inFlight.isEmpty()) {
      called.request().map(inFlight::get).ifPresent(all -> all.forEach(one -> one.add(called)));
    }
  }

  void changed(Bytes key) {
    if (!inFlight.isEmpty()) {
      lastChanges[hash(key)] = ++changes;
    }
  }

  void allChanged() {
    lastChangeOfAll = ++changes;
  }

  private static int hash(Bytes key) {
    return Math.floorMod(key.hashCode(), HASHES);
  }
}
