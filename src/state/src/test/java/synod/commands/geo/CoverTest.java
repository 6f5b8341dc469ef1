package synod.commands.geo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the cells of a search with a test of every position. */
final class CoverTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  @Tag("slow")
  void theCellsHoldEachPositionOfAnAreaOnce() {
    int inside = 0;
    for (int i = 0; i < 3000; i++) {
      Position middle = near(new Position(0, 0), 180);
      double degrees = 180 * Math.pow(10, -random.nextDouble(i % 2 == 0 ? 1 : 5));
      Area area = area(i % 3, middle, degrees);
      List<Cell> cells = Cover.of(area);
      for (int j = 0; j < 100; j++) {
        long score = (long) Cell.scoreOf(near(middle, 2 * degrees));
        if (area.contains(Cell.positionOf((double) score))) {
          long holders =
              cells.stream()
                  .filter(cell -> cell.firstScore() <= score && score < cell.endScore())
                  .count();
          assertEquals(1, holders, () -> Cell.positionOf((double) score) + " in " + area);
          inside++;
        }
      }
    }

    assertTrue(inside > 30_000, "only " + inside + " positions were inside");
  }

  private Area area(int kind, Position middle, double degrees) {
    double meters = Position.radians(degrees) * Position.EARTH_RADIUS;
    return switch (kind) {
      case 0 -> new Area.Circle(middle, meters);
      case 1 -> new Area.Box(middle, meters, meters * random.nextDouble(2));
      default -> Area.Polygon.of(Stream.generate(() -> near(middle, degrees)).limit(5).toList());
    };
  }

  private Position near(Position middle, double degrees) {
    double longitude = middle.longitude() + random.nextDouble(-degrees, degrees);
    return new Position(
        (longitude + 900) % 360 - 180,
        random.nextDouble(
            Math.max(-85, middle.latitude() - degrees), Math.min(85, middle.latitude() + degrees)));
  }
}
