package synod.server.auth;

import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.CommandSpec;

/** How recent the users of a replica must be before it checks the right to a request. */
enum Freshness {
  /**
   * The request concerns only its connection, or asks for what the sentinel port tells any client.
   */
  ANY,
  /** The store checks the right again. Only a provisional log-in has to wait for a quorum. */
  OF_LOGIN,
  /** It waits briefly for a quorum. An operator needs it to examine a replica in any state. */
  PREFERRED,
  /** It waits for a quorum, unless the replica lacks one. */
  UNLESS_REPAIR,
  /** It goes to the log, which would not check it. It never starts without a quorum. */
  REQUIRED;

  /** Libraries send these to find the leader, also during an election. */
  private static final Set<String> OF_DISCOVERY = Set.of("sentinel", "cluster", "role", "time");

  /** These are for a replica that gets nothing confirmed, although it may reach a quorum. */
  private static final Set<String> REPAIRS =
      Set.of(
          "synod|cut",
          "synod|slow",
          "synod|heal",
          "synod|crash",
          "synod|elect",
          "synod|lead",
          "synod|repair",
          "synod|readmit");

  private static final Set<Bytes> SETTINGS_OF_THE_STORE =
      Set.of(Bytes.utf8("maxmemory-policy"), Bytes.utf8("notify-keyspace-events"));

  /**
   * Classifies a request.
   *
   * @param hasUsers whether the state has any. If not, all clients have had the right to ask
   *     anything
   * @param wasPaused whether no quorum has confirmed the users since the last pause
   */
  static Freshness of(Call call, boolean hasUsers, boolean wasPaused) {
    boolean isQueued =
        call.client().transaction().isOpen()
            && !call.has(Trait.NOT_QUEUED)
            && !call.has(Trait.CARRIES_COMMANDS);
    if (call.spec().isEmpty() || isQueued || call.has(Trait.PREPARES_TRANSACTION)) {
      return ANY;
    }
    CommandSpec spec = call.spec().get();
    if (call.has(Trait.USES_SESSION)) {
      return hasUsers ? REQUIRED : OF_LOGIN;
    }
    Usage usage = call.command().usage();
    if (usage.kind().isWrite() || call.has(Trait.RIDES) || usage.isIn(Category.TRANSACTION)) {
      return OF_LOGIN;
    }
    if (call.has(Trait.LOGS_IN)) {
      boolean onlyGreets = call.has(Trait.GREETS) && call.size() <= 2;
      return onlyGreets ? ANY : PREFERRED;
    }
    if (call.isAct()) {
      return ofAct(call, call.command().name(), hasUsers);
    }
    boolean isExempt = isHarmless(spec, usage) || (avoidsRoundTrip(call) && !wasPaused);
    return hasUsers && !isExempt ? PREFERRED : ANY;
  }

  /** A stale read and the watch of a lock's waiter. Both show only slots from before the change. */
  private static boolean avoidsRoundTrip(Call call) {
    return call.size() > 3
        && call.is(0, "synod")
        && (call.is(1, "stale") || (call.is(1, "watch") && namesOwner(call)));
  }

  private static boolean namesOwner(Call watch) {
    return watch.is(3, "owner") || (watch.size() > 5 && watch.is(4, "owner"));
  }

  private static Freshness ofAct(Call call, String name, boolean hasUsers) {
    if (REPAIRS.contains(name)) {
      return hasUsers ? PREFERRED : ANY;
    }
    boolean changesTheStore =
        name.equals("synod|cache")
            || call.from(1).stream()
                .map(Arguments::lowerCase)
                .anyMatch(SETTINGS_OF_THE_STORE::contains);
    return changesTheStore ? REQUIRED : UNLESS_REPAIR;
  }

  /** {@code CLIENT TRACKING} concerns only its connection, but subscribes to the names of keys. */
  private static boolean isHarmless(CommandSpec spec, Usage usage) {
    return (usage.isIn(Category.CONNECTION)
            && !usage.isIn(Category.ADMIN)
            && !usage.name().equals("tracking"))
        || OF_DISCOVERY.contains(spec.usage().name())
        || usage.name().endsWith("unsubscribe")
        || usage.name().equals("unwatch");
  }
}
