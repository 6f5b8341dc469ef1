package synod.commands.table;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.commands.usage.Category;
import synod.commands.usage.Conditional;
import synod.commands.usage.Conditional.Comparison;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;

/**
 * {@code SYNOD IF}, the conditional transaction, and {@code SYNOD VERSIONS}, which reads the
 * versions that it compares. A branch takes effect as a whole: an error of one command undoes the
 * others.
 *
 * <p>The keys of {@code SYNOD IF} are those that it compares. Code that needs all keys of a request
 * calls {@link #unfold}.
 */
public final class ConditionalCommands {
  static final List<RedisCommand> ALL =
      List.of(
          removes(
                  "synod if",
                  -3,
                  Keys.COMPARED,
                  O_M,
                  Conditional.SYNOPSIS
                      + ": runs one branch. Answers 1 if all comparisons held, else 0, and the"
                      + " replies",
                  ConditionalCommands::run)
              .since(Level.COORDINATION)
              .accesses(KeyAccess.READS)
              .carriesCommands()
              .returningData()
              .in(Category.TRANSACTION),
          reads(
                  "synod versions",
                  -3,
                  Keys.FROM_SECOND,
                  O_M,
                  "key...: the versions of keys of any type, 0 for a missing one",
                  ConditionalCommands::versions)
              .since(Level.COORDINATION)
              .in(Category.KEYSPACE));

  private ConditionalCommands() {}

  /** The commands, each followed by those {@linkplain #inBranches in its branches}. */
  public static List<List<Bytes>> unfold(List<List<Bytes>> commands) {
    List<List<Bytes>> all = new ArrayList<>(commands.size());
    for (List<Bytes> command : commands) {
      all.add(command);
      all.addAll(inBranches(new Arguments(command)));
    }
    return all;
  }

  /** The valid commands of the store in both branches; none if the request is no conditional. */
  public static List<List<Bytes>> inBranches(Arguments request) {
    List<List<Bytes>> all = Conditional.commandsIn(request);
    return all.isEmpty() ? all : all.stream().filter(ConditionalCommands::isValid).toList();
  }

  private static boolean isValid(List<Bytes> command) {
    return RedisCommands.find(new Arguments(command))
        .filter(known -> known.usage().accepts(command.size()))
        .isPresent();
  }

  private static Reply versions(Arguments arguments, Database database) {
    return new Reply.Array(arguments.map(2, name -> new Reply.Int(database.key(name).version())));
  }

  private static Reply run(Arguments arguments, Database database) {
    Conditional request = Conditional.parse(arguments);
    request.commands().forEach(command -> check(command, database));
    boolean allHold = true;
    for (Comparison each : request.comparisons()) {
      allHold &= isEqual(each, database) != each.isNegated(); // a later one may be an error
    }
    Reply replies = database.callAll(allHold ? request.then() : request.otherwise());
    return Reply.array(Reply.of(allHold), replies);
  }

  // ---------------------------------------------------------------- branches

  private static void check(List<Bytes> command, Database database) {
    database.checkCall(command);
    Usage usage = RedisCommands.find(new Arguments(command)).orElseThrow().usage();
    Optional<String> obstacle = obstacle(usage, new Arguments(command));
    if (obstacle.isPresent()) {
      throw CommandError.formatted(
          "'%s' is not allowed in SYNOD IF: %s", usage.name().replace(' ', '|'), obstacle.get());
    }
  }

  /** The server prepares or records these commands, and does not look for them in a branch. */
  private static Optional<String> obstacle(Usage usage, Arguments command) {
    if (usage.isIn(Category.SCRIPTING)) {
      return Optional.of("it concerns scripts");
    }
    if (Stream.of(Category.READ, Category.WRITE, Category.PUBSUB).noneMatch(usage::isIn)) {
      return Optional.of("it concerns no key or channel");
    }
    if (usage.has(Trait.AUDITED) || usage.name().equals("synod import")) {
      return Optional.of("it administers the store");
    }
    if (!usage.rights().databases().of(command).isEmpty()) {
      return Optional.of("it names a database");
    }
    return Wait.of(usage, command.all(), 0).map(_ -> "it may block");
  }

  // ---------------------------------------------------------------- comparisons

  private static boolean isEqual(Comparison comparison, Database database) {
    Database.Key key = database.key(comparison.key());
    Bytes expected = comparison.expected();
    boolean exists = key.type().isPresent();
    return switch (comparison.property()) {
      case VERSION -> isNumber(expected, key.version(), database);
      // A free lock has no token, so a program that has got none cannot write.
      case TOKEN -> isNumber(expected, exists ? key.token() : -1, database);
      // The lengths come first, so that a short request copies no long value.
      case VALUE ->
          database.string(comparison.key()).length() == expected.size()
              && key.string().equals(Optional.of(expected));
    };
  }

  private static boolean isNumber(Bytes argument, long actual, Database database) {
    long expected = Versions.parse(argument);
    if (expected < 0) {
      throw CommandError.of("a version or token is never negative");
    }
    database.dialect().requireUnrounded(expected, actual);
    return expected == actual;
  }
}
