package synod.server.call;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Channels;
import synod.commands.usage.Usage.Kind;

/**
 * A command of the server: its usage, its handler and its statistics.
 *
 * @param subcommands empty if the command has none
 * @param isQuestion whether these arguments only ask, although the command can be an act
 */
public record CommandSpec(
    Usage usage,
    Consumer<Call> handler,
    Optional<Subcommands> subcommands,
    CommandStats stats,
    Predicate<List<Bytes>> isQuestion) {

  public CommandSpec(Usage usage, Consumer<Call> handler, Optional<Subcommands> subcommands) {
    this(usage, handler, subcommands, new CommandStats(), arguments -> false);
  }

  public CommandSpec(Usage usage, Consumer<Call> handler) {
    this(usage, handler, Optional.empty());
  }

  /** A command whose handler must end before the next request of the connection starts. */
  public static CommandSpec exclusive(
      String name, int arity, String summary, Consumer<Call> handler) {
    return new CommandSpec(new Usage(name, arity, Kind.EXCLUSIVE, Keys.NONE, summary), handler);
  }

  public static CommandSpec local(String name, int arity, String summary, Consumer<Call> handler) {
    return new CommandSpec(new Usage(name, arity, Kind.LOCAL, Keys.NONE, summary), handler);
  }

  /** A local command that administers or watches the server. */
  public static CommandSpec admin(String name, int arity, String summary, Consumer<Call> handler) {
    return local(name, arity, summary, handler).in(Category.ADMIN);
  }

  /**
   * A local command that changes the replica or the cluster. The log records it: {@link #isAct}.
   */
  public static CommandSpec act(String name, int arity, String summary, Consumer<Call> handler) {
    return local(name, arity, summary, handler).in(Category.OPERATOR);
  }

  /** A local command in the category {@code connection}, which any ordinary client needs. */
  public static CommandSpec basic(String name, int arity, String summary, Consumer<Call> handler) {
    return local(name, arity, summary, handler).in(Category.CONNECTION);
  }

  public CommandSpec in(Category... categories) {
    return withUsage(usage.in(categories));
  }

  public CommandSpec on(Channels channels) {
    return withUsage(usage.on(channels));
  }

  public CommandSpec uses(NamedDatabases databases) {
    return withUsage(usage.uses(databases));
  }

  public CommandSpec with(Trait... traits) {
    return withUsage(usage.with(traits));
  }

  private CommandSpec withUsage(Usage other) {
    return new CommandSpec(other, handler, subcommands, stats, isQuestion);
  }

  public CommandSpec onlyAsksIf(Predicate<List<Bytes>> question) {
    return new CommandSpec(usage, handler, subcommands, stats, question);
  }

  /** Whether the request is an act of an operator, which the log records. */
  public boolean isAct(List<Bytes> arguments) {
    CommandSpec named = resolve(arguments);
    return (named.usage.has(Trait.AUDITED) || named.usage.isIn(Category.OPERATOR))
        && !named.isQuestion.test(arguments);
  }

  public Collection<CommandSpec> below() {
    return subcommands.map(each -> each.table().all()).orElse(List.of());
  }

  /** The subcommand that the request names, or else this command. */
  public CommandSpec resolve(List<Bytes> arguments) {
    return subcommands.isEmpty() ? this : subcommands.get().find(arguments).orElse(this);
  }

  /** Whether this command has the trait, or the subcommand that the request names. */
  public boolean has(Trait trait, List<Bytes> arguments) {
    return usage.has(trait) || resolve(arguments).usage.has(trait);
  }

  /** The traits of this command, and those of the subcommand that the request names. */
  Set<Trait> traits(List<Bytes> arguments) {
    if (subcommands.isEmpty()) {
      return usage.traits();
    }
    Set<Trait> both = EnumSet.copyOf(usage.traits());
    both.addAll(resolve(arguments).usage.traits());
    return both;
  }

  /** The name of a request, with its subcommand: {@code client|list}. */
  public String fullName(List<Bytes> arguments) {
    Optional<CommandSpec> below =
        subcommands.isEmpty() ? Optional.empty() : subcommands.get().find(arguments);
    return below.isEmpty() ? usage.name() : usage.name() + "|" + below.get().usage().name();
  }

  /** Nothing runs beside a request that waits. */
  public Kind kind(List<Bytes> arguments) {
    return Wait.of(usage, arguments, 0).isPresent()
        ? Kind.EXCLUSIVE
        : resolve(arguments).usage().kind();
  }

  /** The error for a wrong number of arguments, or for an unknown subcommand. */
  public Optional<Reply> mistake(Call call) {
    return usage.accepts(call.size())
        ? subcommands.flatMap(parts -> parts.refusal(call))
        : Optional.of(usage.wrongArity().reply());
  }
}
