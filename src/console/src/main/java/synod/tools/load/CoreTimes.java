package synod.tools.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time in which the cores had work since the machine has started, in ticks of the kernel.
 *
 * <p>Source: the line "cpu" in proc_stat(5).
 *
 * @param stolen the part of it in which the host of this virtual machine ran something else
 */
public record CoreTimes(long work, long stolen) {
  private static final Path STAT = Path.of("/proc/stat");

  /** Stolen time is the last of them. The later ones are parts of the first two. */
  private static final int FIELDS = 8;

  private static final int IDLE = 3;
  private static final int WAITS_FOR_DISK = 4;

  /** Empty if the system does not tell them. */
  public static Optional<CoreTimes> now() {
    try (Stream<String> lines = Files.lines(STAT, StandardCharsets.ISO_8859_1)) {
      return lines.findFirst().flatMap(CoreTimes::parse);
    } catch (IOException otherSystem) {
      return Optional.empty();
    }
  }

  static Optional<CoreTimes> parse(String line) {
    if (!line.matches("cpu( +[0-9]{1,17}){" + FIELDS + ",}")) {
      return Optional.empty();
    }
    long[] ticks =
        Arrays.stream(line.split(" +")).skip(1).limit(FIELDS).mapToLong(Long::parseLong).toArray();
    long work = Arrays.stream(ticks).sum() - ticks[IDLE] - ticks[WAITS_FOR_DISK];
    return Optional.of(new CoreTimes(work, ticks[FIELDS - 1]));
  }

  /** The stolen part of the time with work since then, from 0 to 1. */
  public double stolenSince(CoreTimes then) {
    return work > then.work ? (double) Math.max(0, stolen - then.stolen) / (work - then.work) : 0;
  }
}
