package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;

/**
 * Turns a command of the replication stream into writes for the store. The source sends the effects
 * of scripts, and of commands that block or depend on chance, so most commands stay as they are.
 *
 * @param held the databases that the import holds at the moment
 * @param isOfCluster the server has only a part of the keys
 */
record Translator(DatabaseMapping scope, Set<Integer> held, ClockShift clock, boolean isOfCluster) {
  static final Effect NOTHING = new Effect(List.of(), List.of(), Rest.NONE);

  /** The last two concern the ids of idempotent producers, which the store does not keep. */
  private static final List<String> WITHOUT_EFFECT =
      List.of("PING", "SELECT", "MULTI", "EXEC", "REPLCONF", "SCRIPT", "XCFGSET", "XIDMPRECORD");

  /**
   * What a command means for the store.
   *
   * @param keys those that it reads or changes, as far as they are known and followed
   */
  record Effect(List<Write> writes, List<SourceKey> keys, Rest rest) {}

  /** What the writes leave to the {@link KeyComparison}. */
  enum Rest {
    NONE,
    /** Two databases have exchanged their keys, so the names of doubted keys are outdated. */
    SWAP,
    /** The keys have to be copied. */
    KEYS,
    /** Any key may have changed. */
    ALL,
    LIBRARIES
  }

  Effect translate(Received received) {
    List<String> command = new ArrayList<>(received.arguments());
    String name = received.name();
    command.set(0, name.equals("RESTORE-ASKING") ? "RESTORE" : name);
    Write change = new Write(received.after().database(), command);
    try {
      if (WITHOUT_EFFECT.contains(name)) {
        return NOTHING;
      }
      return received.isComplete() ? translate(change) : unknown(change);
    } catch (IndexOutOfBoundsException | NumberFormatException | CommandError e) {
      return unknown(change);
    }
  }

  private Effect translate(Write change) {
    return switch (change.name()) {
      case "FLUSHALL" -> flush(List.copyOf(held));
      case "FLUSHDB" -> flush(List.of(scope.target(change.database())));
      case "PUBLISH", "SPUBLISH" -> message(change.arguments());
      case "FUNCTION" -> function(change.arguments());
      case "SWAPDB" -> swap(change.arguments());
      case "MOVE", "COPY" -> betweenDatabases(change);
      default -> scope.covers(change.database()) ? inItsDatabase(change) : NOTHING;
    };
  }

  /** The first argument of a command is mostly its key. */
  private Effect unknown(Write change) {
    List<SourceKey> first =
        change.arguments().stream()
            .skip(1)
            .limit(1)
            .map(it -> new SourceKey(change.database(), it))
            .toList();
    return new Effect(List.of(), scope.covers(change.database()) ? first : List.of(), Rest.ALL);
  }

  private Effect flush(List<Integer> databases) {
    if (isOfCluster) {
      return new Effect(List.of(), List.of(), Rest.ALL);
    }
    List<Write> writes =
        databases.stream().filter(held::contains).map(it -> Write.of(it, "FLUSHDB")).toList();
    return new Effect(writes, List.of(), Rest.NONE);
  }

  private Effect atHome(List<String> command, Rest rest) {
    return new Effect(List.of(new Write(scope.home(), command)), List.of(), rest);
  }

  /** Messages belong to no database: the imports of two databases would each send them. */
  private Effect message(List<String> command) {
    boolean isOfSentinels = command.get(1).equals("__sentinel__:hello");
    return scope.isWhole() && !isOfSentinels ? atHome(command, Rest.NONE) : NOTHING;
  }

  /** The store may have libraries of its own, so no command for all of them is passed on. */
  private Effect function(List<String> command) {
    String last = command.getLast();
    return switch (command.get(1).toUpperCase(Locale.ROOT)) {
      case "LOAD" -> atHome(List.of("FUNCTION", "LOAD", "REPLACE", last), Rest.LIBRARIES);
      case "RESTORE" ->
          atHome(List.of("FUNCTION", "RESTORE", command.get(2), "REPLACE"), Rest.LIBRARIES);
      default -> new Effect(List.of(), List.of(), Rest.LIBRARIES);
    };
  }

  private Effect swap(List<String> command) {
    int one = scope.target(Integer.parseInt(command.get(1)));
    int other = scope.target(Integer.parseInt(command.get(2)));
    if (one == other) {
      return NOTHING;
    }
    if (one == DatabaseMapping.NONE || other == DatabaseMapping.NONE) {
      return new Effect(List.of(), List.of(), Rest.ALL);
    }
    return held.contains(one) || held.contains(other) ? atHome(command, Rest.SWAP) : NOTHING;
  }

  private Effect betweenDatabases(Write change) {
    List<String> command = change.arguments();
    int place = placeOfDestination(change);
    SourceKey from = new SourceKey(change.database(), command.get(1));
    SourceKey to =
        new SourceKey(
            place > 0 ? Integer.parseInt(command.get(place)) : change.database(),
            command.get(change.name().equals("MOVE") ? 1 : 2));
    List<SourceKey> keys =
        List.of(from, to).stream().filter(it -> scope.covers(it.database())).toList();
    int source = scope.target(from.database());
    int destination = scope.target(to.database());
    if (source == DatabaseMapping.NONE || destination == DatabaseMapping.NONE) {
      return keys.isEmpty() ? NOTHING : new Effect(List.of(), keys, Rest.KEYS);
    }
    if (place > 0) {
      command.set(place, String.valueOf(destination));
    }
    return new Effect(List.of(new Write(source, command)), keys, Rest.NONE);
  }

  private static int placeOfDestination(Write write) {
    if (write.name().equals("MOVE")) {
      return 2;
    }
    for (int i = write.arguments().size() - 2; i >= 3; i--) {
      if (write.arguments().get(i).equalsIgnoreCase("DB")) {
        return i + 1;
      }
    }
    return 0;
  }

  private Effect inItsDatabase(Write change) {
    List<String> command = change.arguments();
    Arguments arguments =
        new Arguments(command.stream().map(word -> Bytes.of(RawText.toBytes(word))).toList());
    Optional<RedisCommand> known = RedisCommands.find(arguments);
    if (known.isEmpty()) {
      return unknown(change);
    }
    List<SourceKey> keys =
        known.get().usage().keys().of(arguments).stream()
            .map(key -> new SourceKey(change.database(), RawText.fromBytes(key.array())))
            .toList();
    int database = scope.target(change.database());
    if (database == DatabaseMapping.NONE) {
      return new Effect(List.of(), keys, Rest.KEYS);
    }
    if (List.of("XADD", "XTRIM").contains(change.name())) {
      removeTrimOptions(command);
    }
    clock.applyTo(command);
    // The DEL of the master that a key has left may arrive before this, or after it.
    boolean migrates = isOfCluster && change.name().equals("RESTORE");
    if (migrates) {
      command.add("REPLACE");
    }
    return new Effect(
        List.of(new Write(database, command)), keys, migrates ? Rest.KEYS : Rest.NONE);
  }

  /**
   * The source has made the threshold exact, and its replicas ignore {@code LIMIT}. An entry that
   * is sent was no duplicate for {@code IDMP}.
   */
  private static void removeTrimOptions(List<String> command) {
    int at = 2;
    while (at < command.size()) {
      switch (command.get(at).toUpperCase(Locale.ROOT)) {
        case "NOMKSTREAM", "DELREF", "ACKED" -> at++;
        case "MAXLEN", "MINID" -> at += List.of("=", "~").contains(command.get(at + 1)) ? 3 : 2;
        case "KEEPREF" -> command.remove(at);
        case "LIMIT", "IDMPAUTO" -> command.subList(at, at + 2).clear();
        case "IDMP" -> command.subList(at, at + 3).clear();
        default -> at = command.size(); // the id, and then fields
      }
    }
  }
}
