package synod.commands.usage;

import java.util.Optional;
import java.util.function.BiPredicate;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.usage.Usage.Kind;

/**
 * A command of the store: what is known about it, and its function. A line of a table reads like
 * this:
 *
 * <pre>
 *   adds("hset", -4, Keys.FIRST, O_M, "Sets fields to values", HashCommands::set).fast()
 * </pre>
 *
 * @param level the first {@link Level} of the log that knows the command
 * @param addsNothing whether a full store accepts a request, although the command may add data
 */
public record RedisCommand(
    Usage usage,
    Complexity complexity,
    int level,
    Function function,
    BiPredicate<Arguments, Database> addsNothing) {

  /**
   * The version of Redis that Synod is compatible with. Clients choose their features by it.
   * Scripts see it too, so it changes only with a level.
   */
  public static final String REDIS_VERSION = "7.4.0";

  private RedisCommand(Usage usage, Complexity complexity, Function function) {
    this(usage, complexity, Level.FIRST, function, (arguments, database) -> false);
  }

  /** What a command does. */
  public interface Function {
    /** Returns the reply. Throws a {@link CommandError} before it has changed anything. */
    Reply run(Arguments arguments, Database database);
  }

  public static RedisCommand reads(
      String name, int arity, Keys keys, Complexity complexity, String summary, Function function) {
    return new RedisCommand(new Usage(name, arity, Kind.READ, keys, summary), complexity, function);
  }

  public static RedisCommand adds(
      String name, int arity, Keys keys, Complexity complexity, String summary, Function function) {
    return new RedisCommand(new Usage(name, arity, Kind.ADD, keys, summary), complexity, function);
  }

  public static RedisCommand removes(
      String name, int arity, Keys keys, Complexity complexity, String summary, Function function) {
    return new RedisCommand(
        new Usage(name, arity, Kind.REMOVE, keys, summary), complexity, function);
  }

  public RedisCommand in(Category... categories) {
    return with(usage.in(categories));
  }

  /** It sends to this channel. */
  public RedisCommand publishes() {
    return with(usage.on(Usage.Channels.FIRST));
  }

  /** Its time does not grow with the size of a value. */
  public RedisCommand fast() {
    return in(Category.FAST);
  }

  /** {@link KeyAccess#TELLS_NO_VALUE}. */
  public RedisCommand tellsNoValue() {
    return accesses(KeyAccess.TELLS_NO_VALUE);
  }

  /** {@link KeyAccess#ONLY_WRITES}. */
  public RedisCommand onlyWrites() {
    return accesses(KeyAccess.ONLY_WRITES);
  }

  public RedisCommand accesses(KeyAccess.OfKeys access) {
    return with(usage.accesses(access));
  }

  /** A few arguments can make it do much. */
  public RedisCommand mayTakeLong() {
    return with(usage.with(Trait.MAY_TAKE_LONG));
  }

  /** {@link Trait#LEAVES_IDLE}. */
  public RedisCommand leavesIdle() {
    return with(usage.with(Trait.LEAVES_IDLE));
  }

  public RedisCommand returningData() {
    return with(usage.with(Trait.RETURNS_DATA));
  }

  /** {@link Trait#ACCUMULATES}. */
  public RedisCommand accumulates() {
    return with(usage.with(Trait.ACCUMULATES));
  }

  /** {@link Trait#PASSES_PAUSE}. */
  public RedisCommand passesPause() {
    return with(usage.with(Trait.PASSES_PAUSE));
  }

  /** {@link Trait#AUDITED}. */
  public RedisCommand audited() {
    return with(usage.with(Trait.AUDITED));
  }

  /** {@link Trait#TAKES_PAYLOAD}. */
  public RedisCommand takesPayload() {
    return with(usage.with(Trait.TAKES_PAYLOAD));
  }

  /** {@link Trait#CARRIES_COMMANDS}. */
  public RedisCommand carriesCommands() {
    return with(usage.with(Trait.CARRIES_COMMANDS));
  }

  /** {@link Trait#RUNS_SCRIPT}. */
  public RedisCommand runsScript() {
    return with(usage.with(Trait.RUNS_SCRIPT));
  }

  public RedisCommand uses(NamedDatabases databases) {
    return with(usage.uses(databases));
  }

  /** Clients take or renew locks with it. */
  public RedisCommand claims(LockClaim.Finder lock) {
    return with(usage.claiming(lock));
  }

  /** Its client may wait. The store keeps a copy of each element that the client gets. */
  public RedisCommand waits(Blocking.Timeout timeout) {
    return with(usage.waiting(new Blocking(timeout, Optional.empty())));
  }

  /** Its client may wait, and gets the only copy of the elements. */
  public RedisCommand waits(Blocking.Timeout timeout, Blocking.Removal removal) {
    return with(usage.waiting(new Blocking(timeout, Optional.of(removal))));
  }

  /** A log below this level does not know it. */
  public RedisCommand since(int first) {
    return new RedisCommand(usage, complexity, first, function, addsNothing);
  }

  /** A full store accepts the requests that pass this test. The test must change nothing. */
  public RedisCommand addsNothingIf(BiPredicate<Arguments, Database> test) {
    return new RedisCommand(usage, complexity, level, function, test);
  }

  /** The same line with another function. */
  public RedisCommand running(Function other) {
    return new RedisCommand(usage, complexity, level, other, addsNothing);
  }

  public RedisCommand with(Usage other) {
    return new RedisCommand(other, complexity, level, function, addsNothing);
  }

  /** Its changes have this name in keyspace notifications, instead of its own. */
  public RedisCommand notifies(String event) {
    return with(usage.withEvent(event));
  }

  /** {@link Trait#NO_DEFAULT_EVENT}. */
  public RedisCommand notifiesNothing() {
    return with(usage.with(Trait.NO_DEFAULT_EVENT));
  }
}
