package synod.commands.geo;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.types.SortedSetCommands;
import synod.commands.types.SortedSetCommands.Scored;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on single places. {@link SearchCommands} finds those in an area. */
public final class GeoCommands {
  public static final List<RedisCommand> ALL =
      Category.GEO.since(
          Level.DATA_COMMANDS,
          adds(
                  "geoadd",
                  -5,
                  Keys.FIRST,
                  O_M,
                  "[NX|XX] [CH] longitude latitude member ...: adds places",
                  GeoCommands::add)
              .onlyWrites()
              .notifies("zadd"),
          reads(
              "geodist",
              -4,
              Keys.FIRST,
              O_1,
              "member member [M|KM|FT|MI]: the distance between two places",
              GeoCommands::distance),
          reads(
              "geohash",
              -2,
              Keys.FIRST,
              O_M,
              "The geohashes of places",
              each(position -> Reply.text(Cell.textOf(position)), Reply.NIL)),
          reads(
              "geopos",
              -2,
              Keys.FIRST,
              O_M,
              "The positions of places",
              each(Position::reply, Reply.NO_ARRAY)));

  private GeoCommands() {}

  static Optional<Position> find(Bytes member, SortedSet places) {
    OptionalDouble score = places.score(member);
    return score.isPresent() ? Optional.of(Cell.positionOf(score.getAsDouble())) : Optional.empty();
  }

  private static Reply add(Arguments arguments, Database database) {
    Set<String> options = new LinkedHashSet<>();
    int first = 2;
    while (first < arguments.size()
        && List.of("NX", "XX", "CH").contains(arguments.keyword(first))) {
      options.add(arguments.keyword(first++));
    }
    int rest = arguments.size() - first;
    if (rest == 0 || rest % 3 != 0 || (options.contains("NX") && options.contains("XX"))) {
      throw CommandError.syntax();
    }
    List<Scored> places = new ArrayList<>();
    for (int at = first; at < arguments.size(); at += 3) {
      places.add(new Scored(arguments.get(at + 2), Cell.scoreOf(Position.parse(arguments, at))));
    }
    database.addWork((long) database.prices().steps().distance() * places.size());
    return SortedSetCommands.add(arguments.get(1), places, options, database);
  }

  private static Reply distance(Arguments arguments, Database database) {
    if (arguments.size() > 5) {
      throw CommandError.syntax();
    }
    Unit unit = arguments.size() == 5 ? Unit.parse(arguments, 4) : Unit.M;
    SortedSet places = database.key(arguments.get(1)).sortedSet();
    Optional<Position> from = find(arguments.get(2), places);
    Optional<Position> to = find(arguments.get(3), places);
    database.addWork(database.prices().steps().distance());
    return from.isPresent() && to.isPresent()
        ? unit.reply(from.get().distanceTo(to.get()))
        : Reply.NIL;
  }

  private static RedisCommand.Function each(Function<Position, Reply> reply, Reply missing) {
    return (arguments, database) -> {
      SortedSet places = database.key(arguments.get(1)).sortedSet();
      new WorkLimit(database)
          .spend((long) database.prices().steps().positionText() * (arguments.size() - 2));
      return new Reply.Array(
          arguments.map(2, member -> find(member, places).map(reply).orElse(missing)));
    };
  }
}
