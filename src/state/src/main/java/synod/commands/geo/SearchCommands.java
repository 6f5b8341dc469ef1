package synod.commands.geo;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Prices;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.geo.GeoSearch.Detail;
import synod.commands.geo.GeoSearch.Form;
import synod.commands.geo.GeoSearch.Order;
import synod.commands.types.SortedSetCommands;
import synod.commands.types.SortedSetCommands.Scored;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands that find the places in an area. They read only the cells around it. */
public final class SearchCommands {
  private static final String AREA =
      "FROMMEMBER member|FROMLONLAT longitude latitude BYRADIUS radius unit|BYBOX width height unit, or BYPOLYGON n longitude latitude ...";
  private static final String OPTIONS = " [ASC|DESC] [COUNT n [ANY]]";
  private static final String DETAILS = OPTIONS + " [WITHCOORD] [WITHDIST] [WITHHASH]";
  private static final String CIRCLE = " radius unit" + DETAILS;

  public static final List<RedisCommand> ALL =
      Category.GEO.since(
          Level.DATA_COMMANDS,
          reads(
              "geosearch",
              -7,
              Keys.FIRST,
              O_M,
              AREA + DETAILS + ": the places in an area",
              search(Form.SEARCH)),
          adds(
                  "geosearchstore",
                  -8,
                  Keys.FIRST_TWO,
                  O_M,
                  "source " + AREA + OPTIONS + " [STOREDIST]: keeps the places in an area",
                  search(Form.SEARCH_STORE))
              .accesses(KeyAccess.STORES_IN_FIRST)
              .mayTakeLong(),
          mayStore("georadius", -6, "longitude latitude", Form.RADIUS),
          mayStore("georadiusbymember", -5, "member", Form.BY_MEMBER),
          reads(
              "georadius_ro",
              -6,
              Keys.FIRST,
              O_M,
              "longitude latitude" + CIRCLE + ": the places in a circle",
              search(Form.RADIUS_RO)),
          reads(
              "georadiusbymember_ro",
              -5,
              Keys.FIRST,
              O_M,
              "member" + CIRCLE + ": the places in a circle",
              search(Form.BY_MEMBER_RO)));

  /** The most bytes of a reply for one detail of a place. */
  private static final int DETAIL_BYTES = 48;

  /** A place that was found, with its distance from the center in meters. */
  private record Place(Bytes member, double score, double distance) {}

  private SearchCommands() {}

  private static RedisCommand mayStore(String name, int arity, String center, Form form) {
    String summary = center + CIRCLE + " [STORE key|STOREDIST key]: the places in a circle";
    return adds(name, arity, Keys.OF_GEORADIUS, O_M, summary, search(form))
        .accesses(KeyAccess.STORES_IN_OTHERS)
        .mayTakeLong()
        .notifies("georadiusstore");
  }

  private static RedisCommand.Function search(Form form) {
    return (arguments, database) -> {
      SortedSet places = database.key(arguments.get(form.source())).sortedSet();
      GeoSearch search = new GeoSearch(arguments, form, places);
      WorkLimit work =
          search.target().isPresent() ? WorkLimit.ofStoring(database) : new WorkLimit(database);
      work.spend((long) work.prices().steps().distance() * arguments.size());
      List<Place> found = select(find(search, places, work, database), search, work);
      return search.target().isPresent()
          ? store(found, search, database)
          : reply(found, search, work, database);
    };
  }

  private static List<Place> find(
      GeoSearch search, SortedSet places, WorkLimit work, Database database) {
    Area area = search.area();
    MemoryLimit memory = MemoryLimit.ofScored(database);
    List<Place> found = new ArrayList<>();
    MemberVisitor test =
        (member, score) -> {
          work.spend(area.work(work.prices()));
          Position position = Cell.positionOf(score);
          if (area.contains(position) && memory.add(member)) {
            found.add(new Place(member, score, area.center().distanceTo(position)));
          }
          return found.size() < search.enough();
        };
    for (Cell cell : Cover.of(area)) {
      double end = (double) cell.endScore();
      if (found.size() < search.enough()) {
        places.scanUp(
            (double) cell.firstScore(),
            (member, score) -> score < end && test.visit(member, score));
      }
    }
    return found;
  }

  private static List<Place> select(List<Place> found, GeoSearch search, WorkLimit work) {
    if (search.order().isPresent()) {
      work.spendOnSorting(found.size());
      Comparator<Place> nearest = Comparator.comparingDouble(Place::distance);
      found.sort(search.order().get() == Order.ASC ? nearest : nearest.reversed());
    }
    return found.subList(0, (int) Math.min(found.size(), search.count()));
  }

  private static Reply store(List<Place> found, GeoSearch search, Database database) {
    List<Scored> members = new ArrayList<>(found.size());
    for (Place place : found) {
      double score =
          search.storesDistance() ? search.unit().fromMeters(place.distance()) : place.score();
      members.add(new Scored(place.member(), score));
    }
    return SortedSetCommands.store(search.target().orElseThrow(), members, database);
  }

  private static Reply reply(
      List<Place> found, GeoSearch search, WorkLimit work, Database database) {
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<Reply> items = new ArrayList<>(found.size());
    for (Place place : found) {
      List<Reply> parts = new ArrayList<>(List.of(limit.bulk(place.member())));
      for (Detail detail : search.details()) {
        limit.add(DETAIL_BYTES);
        Prices.Steps steps = work.prices().steps();
        work.spend(detail == Detail.WITHCOORD ? steps.positionText() : steps.distance());
        parts.add(reply(detail, place, search.unit()));
      }
      items.add(parts.size() == 1 ? parts.get(0) : new Reply.Array(parts));
    }
    return new Reply.Array(items);
  }

  private static Reply reply(Detail detail, Place place, Unit unit) {
    return switch (detail) {
      case WITHDIST -> unit.reply(place.distance());
      case WITHHASH -> new Reply.Int((long) place.score());
      case WITHCOORD -> Cell.positionOf(place.score()).reply();
    };
  }
}
