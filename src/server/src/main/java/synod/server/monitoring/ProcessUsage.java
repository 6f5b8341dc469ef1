package synod.server.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The memory and the processor time of this process, from {@code /proc}: see proc(5). Other systems
 * have none of these values. They are at most a second old, so frequent INFO requests do not block
 * the event loop with reads of files.
 */
final class ProcessUsage {
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** {@code USER_HZ}, on all processors that Java supports. */
  private static final double TICKS_PER_SECOND = 100;

  /** The places of {@code utime} and {@code stime} after the name of the program. */
  private static final int USER_TIME = 11;

  private static final int SYSTEM_TIME = 12;

  private record Sample(
      OptionalLong resident, OptionalLong ofMachine, Map<String, Object> cpu, long takenAt) {}

  private @Nullable Sample last;

  private Sample sample() {
    long now = System.nanoTime();
    if (last == null || now - last.takenAt() >= MAX_AGE_NANOS) {
      last =
          new Sample(
              bytes(read("self/status"), "VmRSS"),
              bytes(read("meminfo"), "MemTotal"),
              cpu(read("self/stat")),
              now);
    }
    return last;
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of("/proc", file));
    } catch (IOException notLinux) {
      return "";
    }
  }

  OptionalLong residentBytes() {
    return sample().resident();
  }

  OptionalLong bytesOfMachine() {
    return sample().ofMachine();
  }

  private static OptionalLong bytes(String file, String name) {
    return file.lines()
        .filter(line -> line.startsWith(name) && line.matches(name + ":\\s+[0-9]+ kB"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst();
  }

  /** The section CPU of INFO, in seconds. */
  Map<String, Object> cpu() {
    return sample().cpu();
  }

  private static Map<String, Object> cpu(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    Map<String, Object> lines = new LinkedHashMap<>();
    if (fields.length > SYSTEM_TIME) {
      lines.put("used_cpu_sys", seconds(fields[SYSTEM_TIME]));
      lines.put("used_cpu_user", seconds(fields[USER_TIME]));
    }
    return lines;
  }

  private static String seconds(String ticks) {
    return String.format(Locale.ROOT, "%.6f", Long.parseLong(ticks) / TICKS_PER_SECOND);
  }
}
