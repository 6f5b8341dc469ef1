package synod.commands.geo;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import synod.commands.geo.Cell.Bounds;

/**
 * Chooses the cells that a search reads: the one with the center of the area, and up to eight
 * around it. Their size and their order are those of Redis, and so is the order of an unsorted
 * reply.
 */
final class Cover {
  /** Half of the equator on the map, in meters. */
  private static final double HALF_MAP = 20037726.37;

  /** Steps to the east and to the north. */
  private static final int[][] NEIGHBORS = {
    {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
  };

  private Cover() {}

  static List<Cell> of(Area area) {
    Bounds wanted = area.bounds();
    Cell middle = Cell.of(area.center().onMap(), depthFor(area));
    if (middle.depth() > 1 && !reaches(middle, wanted)) {
      middle = middle.parent();
    }
    // The center of a wide polygon can lie on the other side of the earth.
    while (area instanceof Area.Polygon && middle.depth() > 1 && !spans(middle, wanted)) {
      middle = middle.parent();
    }
    Set<Cell> cells = new LinkedHashSet<>(List.of(middle));
    for (int[] step : NEIGHBORS) {
      if (middle.depth() == 1 || isNeeded(step[0], step[1], middle.bounds(), wanted)) {
        cells.add(middle.neighbor(step[0], step[1]));
      }
    }
    return List.copyOf(cells);
  }

  /** A cell is about as large as the area. Cells get narrower near the poles. */
  private static int depthFor(Area area) {
    if (area.reach() == 0) {
      return Cell.FINEST;
    }
    int depth = -1;
    for (double size = area.reach(); size < HALF_MAP; size *= 2) {
      depth++;
    }
    double latitude = Math.abs(area.center().latitude());
    depth -= latitude > 80 ? 2 : latitude > 66 ? 1 : 0;
    return Math.max(1, Math.min(Cell.FINEST, depth));
  }

  private static boolean reaches(Cell middle, Bounds wanted) {
    return middle.neighbor(0, 1).bounds().north() >= wanted.north()
        && middle.neighbor(0, -1).bounds().south() <= wanted.south()
        && middle.neighbor(1, 0).bounds().east() >= wanted.east()
        && middle.neighbor(-1, 0).bounds().west() <= wanted.west();
  }

  /** Like {@link #reaches}, for an area that ends at the edges of the map. */
  private static boolean spans(Cell middle, Bounds wanted) {
    Bounds own = middle.bounds();
    double width = own.east() - own.west();
    double height = own.north() - own.south();
    return own.north() + height >= wanted.north()
        && own.south() - height <= wanted.south()
        && own.east() + width >= wanted.east()
        && own.west() - width <= wanted.west();
  }

  private static boolean isNeeded(int east, int north, Bounds middle, Bounds wanted) {
    return (north <= 0 || middle.north() <= wanted.north())
        && (north >= 0 || middle.south() >= wanted.south())
        && (east <= 0 || middle.east() <= wanted.east())
        && (east >= 0 || middle.west() >= wanted.west());
  }
}
