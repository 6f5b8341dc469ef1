package synod.commands.geo;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;
import synod.base.Prices;
import synod.commands.geo.Cell.Bounds;

/** The area of a search. All lengths are in meters. */
sealed interface Area {
  /** Distances are measured from here. */
  Position center();

  /** No point of the area is farther from the center. */
  double reach();

  Bounds bounds();

  boolean contains(Position position);

  /** What {@link #contains} costs, in steps of a script. */
  default long work(Prices prices) {
    return prices.steps().distance();
  }

  record Circle(Position center, double reach) implements Area {
    @Override
    public Bounds bounds() {
      return around(center, reach, reach);
    }

    @Override
    public boolean contains(Position position) {
      return center.distanceTo(position) <= reach;
    }
  }

  /** The width is measured at the latitude of each point. */
  record Box(Position center, double halfWidth, double halfHeight) implements Area {
    @Override
    public double reach() {
      return Math.sqrt(halfWidth * halfWidth + halfHeight * halfHeight);
    }

    @Override
    public Bounds bounds() {
      return around(center, halfWidth, halfHeight);
    }

    @Override
    public boolean contains(Position position) {
      return center.distanceOfLatitudes(position) <= halfHeight
          && position.distanceTo(new Position(center.longitude(), position.latitude()))
              <= halfWidth;
    }
  }

  /** The edge that is nearer to a pole spans more degrees. */
  private static Bounds around(Position center, double halfWidth, double halfHeight) {
    double up = Position.degrees(halfHeight / Position.EARTH_RADIUS);
    double edge = center.latitude() + (center.latitude() < 0 ? -up : up);
    double across =
        Position.degrees(
            halfWidth / Position.EARTH_RADIUS / StrictMath.cos(Position.radians(edge)));
    return new Bounds(
        center.longitude() - across,
        center.longitude() + across,
        center.latitude() - up,
        center.latitude() + up);
  }

  /** Its edges are straight on a map of longitudes and latitudes. */
  record Polygon(List<Position> vertices, Position center, Bounds bounds) implements Area {
    static Polygon of(List<Position> vertices) {
      DoubleSummaryStatistics longitudes =
          vertices.stream().mapToDouble(Position::longitude).summaryStatistics();
      DoubleSummaryStatistics latitudes =
          vertices.stream().mapToDouble(Position::latitude).summaryStatistics();
      return new Polygon(
          vertices,
          mean(vertices),
          new Bounds(
              longitudes.getMin(), longitudes.getMax(), latitudes.getMin(), latitudes.getMax()));
    }

    /** The point above the mean of the vertices in space. */
    private static Position mean(List<Position> vertices) {
      double x = 0;
      double y = 0;
      double z = 0;
      for (Position vertex : vertices) {
        double longitude = Position.radians(vertex.longitude());
        double latitude = Position.radians(vertex.latitude());
        x += StrictMath.cos(latitude) * StrictMath.cos(longitude);
        y += StrictMath.cos(latitude) * StrictMath.sin(longitude);
        z += StrictMath.sin(latitude);
      }
      x /= vertices.size();
      y /= vertices.size();
      z /= vertices.size();
      return new Position(
          Position.degrees(StrictMath.atan2(y, x)),
          Position.degrees(StrictMath.atan2(z, Math.sqrt(x * x + y * y))));
    }

    @Override
    public double reach() {
      return Stream.of(
              new Position(bounds.west(), bounds.south()),
              new Position(bounds.west(), bounds.north()),
              new Position(bounds.east(), bounds.south()),
              new Position(bounds.east(), bounds.north()))
          .mapToDouble(center::distanceTo)
          .max()
          .orElseThrow();
    }

    /** A ray to the east crosses an odd number of edges (Shimrat, Algorithm 112, CACM 1962). */
    @Override
    public boolean contains(Position position) {
      boolean isInside = false;
      Position from = vertices.getLast();
      for (Position to : vertices) {
        if ((to.latitude() > position.latitude()) != (from.latitude() > position.latitude())) {
          double rise = position.latitude() - to.latitude();
          double run =
              (from.longitude() - to.longitude()) * rise / (from.latitude() - to.latitude());
          isInside ^= position.longitude() < to.longitude() + run;
        }
        from = to;
      }
      return isInside;
    }

    @Override
    public long work(Prices prices) {
      return (long) prices.steps().distance() + vertices.size();
    }
  }
}
