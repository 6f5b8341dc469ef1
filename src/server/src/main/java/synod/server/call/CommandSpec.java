package synod.server.call;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
 * @param name for a subcommand, with its parent: {@code client|list}
 * @param subcommands empty if the command has none
 * @param isQuestion whether these arguments make an audited command a mere query
 * @param traits those of the usage, as a bit set
 */
public record CommandSpec(
    String name,
    Usage usage,
    Consumer<Call> handler,
    Optional<Subcommands> subcommands,
    CommandStats stats,
    Predicate<List<Bytes>> isQuestion,
    long traits) {

  /** Stands for a command that no table has. It is never run or counted. */
  static final CommandSpec UNKNOWN = local("", -1, "", call -> {});

  public CommandSpec(Usage usage, Consumer<Call> handler, Optional<Subcommands> subcommands) {
    this(
        usage.name(),
        usage,
        handler,
        subcommands,
        new CommandStats(),
        arguments -> false,
        bits(usage));
  }

  private static long bits(Usage usage) {
    long bits = usage.isIn(Category.OPERATOR) ? bit(Trait.AUDITED) : 0;
    for (Trait trait : usage.traits()) {
      bits |= bit(trait);
    }
    return bits;
  }

  @SuppressWarnings("EnumOrdinal") // the order is not stored
  static long bit(Trait trait) {
    return 1L << trait.ordinal();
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

  /** A local command that changes the replica or the cluster. The audit log records it. */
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
    return new CommandSpec(name, other, handler, subcommands, stats, isQuestion, bits(other));
  }

  CommandSpec named(String full) {
    return new CommandSpec(full, usage, handler, subcommands, stats, isQuestion, traits);
  }

  public CommandSpec onlyAsksIf(Predicate<List<Bytes>> question) {
    return new CommandSpec(name, usage, handler, subcommands, stats, question, traits);
  }

  /** Whether the audit log records this request. Ask the {@linkplain #resolve resolved} command. */
  public boolean isAct(List<Bytes> arguments) {
    return (traits & bit(Trait.AUDITED)) != 0 && !isQuestion.test(arguments);
  }

  /** Whether this local command has the same effect before and after a read or write. */
  public boolean ignoresData() {
    return usage.has(Trait.IGNORES_DATA)
        || (usage.isIn(Category.CONNECTION) && !usage.isIn(Category.ADMIN));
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

  /** A blocking request is exclusive on its connection. */
  Kind kind(List<Bytes> arguments) {
    return Wait.of(usage, arguments, 0).isPresent() ? Kind.EXCLUSIVE : usage.kind();
  }

  /** The error for a wrong number of arguments, or for an unknown subcommand. */
  public Optional<Reply> mistake(Call call) {
    if (!usage.accepts(call.size())) {
      return Optional.of(usage.wrongArity().reply());
    }
    return subcommands.isEmpty() ? Optional.empty() : subcommands.get().refusal(call);
  }
}
