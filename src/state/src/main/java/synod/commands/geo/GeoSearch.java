package synod.commands.geo;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database.SortedSet;
import synod.commands.Reals;

/** The arguments of {@code GEOSEARCH} or of one of its older forms. */
final class GeoSearch {
  private final Arguments arguments;
  private final Form form;
  private final SortedSet places;
  private final Set<Detail> details = EnumSet.noneOf(Detail.class);

  /** The next argument. */
  private int at;

  /** The options that have given the center and the shape; each excludes its alternatives. */
  private String origin = "";

  private String outline = "";
  private Position center = new Position(0, 0);
  private Function<Position, Area> shape = point -> new Area.Circle(point, 0);
  private Unit unit = Unit.M;
  private Optional<Order> order = Optional.empty();
  private OptionalLong count = OptionalLong.empty();
  private boolean takesAny;
  private Optional<Bytes> target = Optional.empty();
  private boolean storesDistance;

  /** The forms of the command. */
  enum Form {
    RADIUS,
    RADIUS_RO,
    BY_MEMBER,
    BY_MEMBER_RO,
    SEARCH,
    SEARCH_STORE;

    boolean isOld() {
      return this != SEARCH && this != SEARCH_STORE;
    }

    /** The index of the key with the places. */
    int source() {
      return this == SEARCH_STORE ? 2 : 1;
    }
  }

  /** What a reply tells about each place, in this order. */
  enum Detail {
    WITHDIST,
    WITHHASH,
    WITHCOORD
  }

  enum Order {
    ASC,
    DESC
  }

  GeoSearch(Arguments arguments, Form form, SortedSet places) {
    this.arguments = arguments;
    this.form = form;
    this.places = places;
    this.at = form.source() + 1;
    switch (form) {
      case RADIUS, RADIUS_RO -> {
        center = position();
        readRadius();
      }
      case BY_MEMBER, BY_MEMBER_RO -> {
        readMember();
        // Redis does not look at the radius if the key is missing.
        if (places.size() > 0) {
          readRadius();
        } else {
          at += 2;
        }
      }
      case SEARCH_STORE -> target = Optional.of(arguments.get(1));
      case SEARCH -> {}
    }
    while (at < arguments.size()) {
      if (!readOutput() && !readTarget() && (form.isOld() || !readArea())) {
        throw CommandError.syntax();
      }
    }
    check();
  }

  // ---------------------------------------------------------------- options

  /** Passes a keyword if so many arguments follow it. */
  private boolean takes(String keyword, int following) {
    boolean isThere = at + following < arguments.size() && arguments.is(at, keyword);
    at += isThere ? 1 : 0;
    return isThere;
  }

  private boolean readOutput() {
    Optional<Detail> detail = arguments.choice(at, Detail.values());
    if (detail.isPresent()) {
      details.add(detail.get());
      at++;
    } else if (arguments.choice(at, Order.values()).isPresent()) {
      order = arguments.choice(at++, Order.values());
    } else if (takes("ANY", 0)) {
      takesAny = true;
    } else if (takes("COUNT", 1)) {
      count = OptionalLong.of(arguments.atLeast(at++, 1, "COUNT must be > 0"));
    } else {
      return false;
    }
    return true;
  }

  private boolean readTarget() {
    boolean isOfDistance = arguments.is(at, "STOREDIST");
    if ((form == Form.RADIUS || form == Form.BY_MEMBER)
        && (takes("STORE", 1) || takes("STOREDIST", 1))) {
      target = Optional.of(arguments.get(at++));
    } else if (form != Form.SEARCH_STORE || !takes("STOREDIST", 0)) {
      return false;
    }
    storesDistance = isOfDistance;
    return true;
  }

  private boolean readArea() {
    String option = arguments.keyword(at);
    boolean mayBeOrigin =
        (origin.isEmpty() || origin.equals(option)) && !outline.equals("BYPOLYGON");
    boolean mayBeOutline = outline.isEmpty() || outline.equals(option);
    if (mayBeOrigin && takes("FROMMEMBER", 1)) {
      origin = option;
      readMember();
    } else if (mayBeOrigin && takes("FROMLONLAT", 2)) {
      origin = option;
      center = position();
    } else if (mayBeOutline && takes("BYRADIUS", 2)) {
      outline = option;
      readRadius();
    } else if (mayBeOutline && takes("BYBOX", 3)) {
      outline = option;
      readBox();
    } else if (mayBeOutline && origin.isEmpty() && takes("BYPOLYGON", 2)) {
      outline = option;
      readPolygon();
    } else {
      return false;
    }
    return true;
  }

  private Position position() {
    at += 2;
    return Position.parse(arguments, at - 2);
  }

  private void readMember() {
    Bytes member = arguments.get(at++);
    if (places.size() > 0) {
      center =
          GeoCommands.find(member, places)
              .orElseThrow(
                  () -> CommandError.of("member " + Arguments.quoted(member) + " does not exist"));
    }
  }

  private double length(String name) {
    return Reals.parse(arguments.get(at++))
        .orElseThrow(() -> CommandError.of("need numeric " + name));
  }

  private void readRadius() {
    double radius = length("radius");
    if (radius < 0) {
      throw CommandError.of("radius cannot be negative");
    }
    unit = Unit.parse(arguments, at++);
    shape = point -> new Area.Circle(point, unit.toMeters(radius));
  }

  private void readBox() {
    double width = length("width");
    double height = length("height");
    if (width < 0 || height < 0) {
      throw CommandError.of("height or width cannot be negative");
    }
    unit = Unit.parse(arguments, at++);
    shape = point -> new Area.Box(point, unit.toMeters(width) / 2, unit.toMeters(height) / 2);
  }

  private void readPolygon() {
    long size = arguments.integer(at++, "invalid number of vertices");
    if (size < 3 || size > (arguments.size() - at) / 2) {
      throw CommandError.of("GEOSEARCH BYPOLYGON must have at least 3 vertices");
    }
    List<Position> vertices = new ArrayList<>();
    while (vertices.size() < size) {
      vertices.add(position());
    }
    shape = point -> Area.Polygon.of(vertices);
  }

  private void check() {
    if (target.isPresent() && !details.isEmpty()) {
      throw CommandError.of(
          (form.isOld() ? "STORE option in GEORADIUS" : "GEOSEARCHSTORE")
              + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
    }
    String command = Arguments.quoted(arguments.get(0));
    if (!form.isOld() && origin.isEmpty() && !outline.equals("BYPOLYGON")) {
      throw CommandError.of(
          "exactly one of FROMMEMBER or FROMLONLAT can be specified for " + command);
    }
    if (!form.isOld() && outline.isEmpty()) {
      throw CommandError.of(
          "exactly one of BYRADIUS, BYBOX and BYPOLYGON can be specified for " + command);
    }
    if (takesAny && count.isEmpty()) {
      throw CommandError.of("the ANY argument requires COUNT argument");
    }
  }

  // ---------------------------------------------------------------- the request

  Area area() {
    return shape.apply(center);
  }

  Unit unit() {
    return unit;
  }

  Set<Detail> details() {
    return details;
  }

  /** A count asks for the nearest places, unless any will do. */
  Optional<Order> order() {
    return order.isEmpty() && count.isPresent() && !takesAny ? Optional.of(Order.ASC) : order;
  }

  /** The most places in the result. */
  long count() {
    return count.orElse(Long.MAX_VALUE);
  }

  /** The search ends when it has found so many places. */
  long enough() {
    return takesAny ? count() : Long.MAX_VALUE;
  }

  /** The key that gets the result in place of the client. */
  Optional<Bytes> target() {
    return target;
  }

  boolean storesDistance() {
    return storesDistance;
  }
}
