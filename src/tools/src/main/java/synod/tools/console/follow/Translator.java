package synod.tools.console.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.tools.console.shell.RawText;

/**
 * Turns a command of the replication stream into writes for the store. The source sends the effects
 * of scripts, and of commands that block or depend on chance, so most commands stay as they are.
 */
final class Translator {
  private static final List<String> OF_THE_STREAM =
      List.of("PING", "SELECT", "MULTI", "EXEC", "REPLCONF");

  static final Effect NOTHING = new Writes(List.of());

  private final Scope scope;
  private final long clockShift;
  private final ExpiryRewriter expiry;

  /** What a command means for the store. */
  sealed interface Effect {}

  record Writes(List<Write> writes) implements Effect {}

  /** The store cannot do it. */
  record Unsupported(String reason) implements Effect {}

  /** It brings keys from a database that is not followed. */
  record NeedsCopy(String reason) implements Effect {}

  /**
   * @param clockShift how many ms the clock of the store is ahead of that of the source
   * @param sourceTime the clock of the source, in ms since 1970
   */
  Translator(Scope scope, long clockShift, LongSupplier sourceTime) {
    this.scope = scope;
    this.clockShift = clockShift;
    this.expiry = new ExpiryRewriter(sourceTime);
  }

  /** {@code database}: the one that the stream has selected. */
  Effect translate(int database, List<String> arguments) {
    List<String> command = new ArrayList<>(arguments);
    String name = command.get(0).toUpperCase(Locale.ROOT);
    command.set(0, name.equals("RESTORE-ASKING") ? "RESTORE" : name);
    try {
      return OF_THE_STREAM.contains(name) ? NOTHING : translate(new Write(database, command));
    } catch (IndexOutOfBoundsException | NumberFormatException e) {
      return new Unsupported("unknown form of " + RawText.display(name));
    }
  }

  private Effect translate(Write change) {
    return switch (change.name()) {
      case "FLUSHALL" -> atHome(List.of(scope.isWhole() ? "FLUSHALL" : "FLUSHDB"));
      case "PUBLISH", "SPUBLISH" -> message(change.arguments());
      case "FUNCTION" -> function(change.arguments());
      case "SCRIPT", "XCFGSET", "XIDMPRECORD" -> NOTHING;
      case "SWAPDB" -> swap(change.arguments());
      case "MOVE", "COPY" -> betweenDatabases(change);
      default -> inItsDatabase(change);
    };
  }

  private Effect atHome(List<String> command) {
    return new Writes(List.of(new Write(scope.home(), command)));
  }

  /** Messages belong to no database: the imports of two databases would each send them. */
  private Effect message(List<String> command) {
    boolean isOfSentinels = command.get(1).equals("__sentinel__:hello");
    return scope.isWhole() && !isOfSentinels ? atHome(command) : NOTHING;
  }

  /** The import of one database shares the libraries with others, so it only adds to them. */
  private Effect function(List<String> command) {
    String last = command.get(command.size() - 1);
    return switch (command.get(1).toUpperCase(Locale.ROOT)) {
      case "LOAD" -> atHome(List.of("FUNCTION", "LOAD", "REPLACE", last));
      case "RESTORE" ->
          atHome(
              scope.isWhole()
                  ? command
                  : List.of("FUNCTION", "RESTORE", command.get(2), "REPLACE"));
      default -> scope.isWhole() ? atHome(command) : NOTHING;
    };
  }

  private Effect swap(List<String> command) {
    int one = scope.target(Integer.parseInt(command.get(1)));
    int other = scope.target(Integer.parseInt(command.get(2)));
    if (one == other) {
      return NOTHING;
    }
    return one == Scope.NONE || other == Scope.NONE
        ? new NeedsCopy("SWAPDB has brought keys of a database that is not followed")
        : atHome(command);
  }

  private Effect betweenDatabases(Write change) {
    int from = scope.target(change.database());
    int to = scope.target(destination(change));
    if (to == Scope.NONE) {
      boolean leaves = from != Scope.NONE && change.name().equals("MOVE");
      return leaves
          ? new Writes(expiry.rewrite(Write.of(from, "DEL", change.arguments().get(1))))
          : NOTHING;
    }
    if (from == Scope.NONE) {
      return new NeedsCopy(change.name() + " has brought a key of a database that is not followed");
    }
    List<String> command = new ArrayList<>(change.arguments());
    int place = placeOfDestination(change);
    if (place > 0) {
      command.set(place, String.valueOf(to));
    }
    return new Writes(expiry.rewrite(new Write(from, command)));
  }

  /** The database to which a command writes. */
  static int destination(Write write) {
    int place = placeOfDestination(write);
    return place > 0 ? Integer.parseInt(write.arguments().get(place)) : write.database();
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
    int database = scope.target(change.database());
    if (database == Scope.NONE) {
      return scope.isWhole() ? new Unsupported("databases beyond clients.databases") : NOTHING;
    }
    List<String> command = new ArrayList<>(change.arguments());
    if (List.of("XDELEX", "XACKDEL").contains(change.name())) {
      return StreamDeletion.translate(database, command);
    }
    List<Bytes> name =
        command.stream().limit(2).map(argument -> Bytes.of(RawText.toBytes(argument))).toList();
    if (RedisCommands.find(new Arguments(name)).isEmpty()) {
      return new Unsupported("Synod has no command " + RawText.display(change.name()));
    }
    switch (change.name()) {
      case "XADD", "XTRIM" -> removeTrimOptions(command);
      case "XCLAIM" -> shiftDeliveryTime(command);
      default -> {}
    }
    return new Writes(expiry.rewrite(new Write(database, command)));
  }

  /**
   * The source has made the threshold exact, and its replicas ignore {@code LIMIT}. {@code KEEPREF}
   * of Redis 8.2 is the default, which level 8 does not know by name, and an entry that is sent was
   * no duplicate for {@code IDMP}.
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

  private void shiftDeliveryTime(List<String> command) {
    for (int i = 6; i + 1 < command.size(); i++) {
      if (command.get(i).equalsIgnoreCase("TIME")) {
        command.set(i + 1, String.valueOf(Long.parseLong(command.get(i + 1)) + clockShift));
      }
    }
  }
}
