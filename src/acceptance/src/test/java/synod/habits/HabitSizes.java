package synod.habits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sizes and the choices of one run of a habit. A habit names a usual shape, such as 100 values
 * of 100 KB. The scale multiplies its volume. The seed 0 raises only the count; other seeds also
 * trade the count against the size.
 */
public final class HabitSizes {
  /** A seed makes the items up to so many times larger or smaller. */
  private static final double TRADE = 8;

  private final int scale;
  private final boolean isUsual;
  private final SplittableRandom random;

  /** So many items of such a size. */
  record Shape(int count, int size) {
    /** The same volume, unless there would be more than {@code most} items. */
    Shape withAtMost(int most) {
      return count <= most ? this : new Shape(most, (int) ((long) count * size / most));
    }
  }

  public HabitSizes(int scale, long seed) {
    this.scale = scale;
    this.isUsual = seed == 0;
    this.random = new SplittableRandom(seed);
  }

  int scaled(int usual) {
    return usual * scale;
  }

  Shape shape(int count, int size) {
    double larger = isUsual ? 1 : Math.pow(TRADE, random.nextDouble(-1, 1));
    return new Shape((int) Math.ceil(scaled(count) / larger), (int) Math.ceil(size * larger));
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  /** Any bytes, one in each character. */
  String value(int size) {
    StringBuilder value = new StringBuilder(size);
    random.ints(size, 0, 256).forEach(each -> value.append((char) each));
    return value.toString();
  }

  /**
   * The default of a setting, from the page of settings. A habit may stay below what Valkey takes
   * only if the page of limits names the case and this setting.
   */
  static int limit(String setting) throws IOException {
    String limits = Files.readString(Path.of("docs/reference/limits.md"));
    String settings = Files.readString(Path.of("docs/reference/settings.md"));
    String cell = "| `" + setting + "` |";
    Matcher row = Pattern.compile(Pattern.quote(cell) + " (\\d+)( MiB)? \\|").matcher(settings);
    if (!limits.contains(cell) || !row.find()) {
      throw new AssertionError("the page of limits does not name " + setting);
    }
    return Integer.parseInt(row.group(1)) << (row.group(2) == null ? 0 : 20);
  }
}
