package synod.tools.launcher;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import synod.config.HostAddress;
import synod.config.Settings;
import synod.heap.HeapPlan;

/**
 * Chooses the size of a replica's heap, and by that size its collector.
 *
 * @param given the JVM options of the user, which win
 * @param machine the bytes of memory of the machine, or the limit of the container
 */
record HeapOptions(String given, LongSupplier machine) {
  /** Beside a tenth of the memory: classes, compiled code, threads, buffers and a console. */
  private static final long OUTSIDE_THE_HEAP = 256 << 20;

  /** A replica with few clients takes about 125 MiB beside its heap, and 30 MiB of mapped files. */
  private static final long MIN_OUTSIDE_THE_HEAP = 160 << 20;

  /**
   * The serial collector costs the least time and memory. But it sometimes stops a replica for a
   * quarter of a second for each GiB of the state, so a larger heap gets G1.
   */
  private static final long MAX_SERIAL_HEAP = 2L << 30;

  /** References of 32 bits reach a little less than 32 GiB. */
  private static final long MAX_COMPRESSED_HEAP = (32L << 30) - (64 << 20);

  private static final long SMALL_START = 96 << 20;
  private static final long MIN_ADVISED = 512 << 20;
  private static final long YOUNG_BYTES = 64 << 20;
  private static final String YOUNG_SIZE = "-Xmn" + (YOUNG_BYTES >> 20) + "m";
  private static final String SERIAL = "-XX:+UseSerialGC";

  /** By default the JVM begins with 1/64 of the machine's memory. */
  private static final int USUAL_START_PART = 64;

  private static final Pattern LAYOUT =
      Pattern.compile("-XX:[+-]Use(CompressedOops|CompactObjectHeaders)\\b");
  private static final Pattern FIXED_GENERATIONS = Pattern.compile("-XX:\\+Use(Serial|Parallel)GC");
  private static final Pattern YOUNG = Pattern.compile("-Xmn|NewSize=|NewRatio=");
  private static final Pattern START =
      Pattern.compile("-Xm[sn]|NewSize=|(Initial|Min)HeapSize=|InitialRAMPercentage=");
  private static final String SIZE = "(\\d{1,15})([kKmMgGtT]?)\\b";
  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC\\b");
  private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)" + SIZE);
  private static final Pattern FIRST_HEAP = Pattern.compile("(?:-Xms|-XX:InitialHeapSize=)" + SIZE);
  private static final Pattern MEMORY = Pattern.compile("-XX:MaxRAM=" + SIZE);
  private static final Pattern PERCENT = Pattern.compile("-XX:MaxRAMPercentage=(\\d+(?:\\.\\d+)?)");

  /** The part of a machine's memory that a heap may take. */
  interface Share {
    /** For a replica that has its machine or container for itself. */
    Share ALONE =
        memory ->
            Math.max(
                Math.min(memory / 2, memory - MIN_OUTSIDE_THE_HEAP),
                memory / 10 * 9 - OUTSIDE_THE_HEAP);

    long of(long memory);

    static Share halfAmong(int replicas) {
      return memory -> memory / 2 / replicas;
    }

    /** For a replica in the background, beside which the others may run. */
    static Share of(Settings settings, Settings.Member own) {
      return replicasOnHost(settings, own) == 1 ? ALONE : halfAmong(settings.replicas().size());
    }

    private static long replicasOnHost(Settings settings, Settings.Member own) {
      return settings.replicas().stream().filter(one -> shareAHost(own, one)).count();
    }

    private static boolean shareAHost(Settings.Member one, Settings.Member other) {
      return one.host().equalsIgnoreCase(other.host())
          || (HostAddress.isLoopback(one.host()) && HostAddress.isLoopback(other.host()));
    }
  }

  static HeapOptions onThisMachine(String given) {
    return new HeapOptions(given, HeapOptions::memoryOfThisMachine);
  }

  private static long memoryOfThisMachine() {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    return Math.min(system.getTotalMemorySize(), new CgroupLimit(Path.of("/")).bytes());
  }

  /** Otherwise the kernel would end the replica later, when its keys have filled the heap. */
  void requireMemory() throws Refused {
    long least = MIN_OUTSIDE_THE_HEAP + Math.min(SMALL_START, size(HEAP).orElse(SMALL_START));
    if (memory() < least) {
      throw new Refused(
          Refused.FAILED,
          String.format(
              Locale.ROOT,
              "a replica needs at least %d MiB of memory, and this machine or container has %d MiB",
              least >> 20,
              memory() >> 20));
    }
  }

  List<String> options(Share share) {
    List<String> options = new ArrayList<>();
    long heap = size(HEAP).orElseGet(() -> addSize(share, options));
    // A heap never shrinks below its initial size.
    boolean replacesTheJvmsStart =
        size(HEAP).isPresent() && heap >= SMALL_START && !START.matcher(given).find();
    if (size(HEAP).isEmpty() || replacesTheJvmsStart) {
      options.add(0, "-Xms" + (SMALL_START >> 20) + "m");
    }
    if (!COLLECTOR.matcher(given).find()) {
      options.addAll(heap <= MAX_SERIAL_HEAP ? serial() : garbageFirst());
    } else if (heap > MAX_SERIAL_HEAP && hasLargeYoungGeneration()) {
      options.add(YOUNG_SIZE);
    }
    if (replacesTheJvmsStart && options.contains(SERIAL)) {
      // The replica grows to the JVM's usual start at once, while a collection is still short.
      long usual = Math.min(heap, memory() / USUAL_START_PART);
      if (usual > SMALL_START) {
        options.add("-Dsynod.old-generation=" + (usual - YOUNG_BYTES));
      }
    }
    return options;
  }

  /** The greatest size of the heap. */
  long bytes(Share share) {
    return size(HEAP).orElseGet(() -> addSize(share, new ArrayList<>()));
  }

  /**
   * Has the JVM name a larger heap before it ends for lack of memory. No Java code can run then, so
   * a shell prints the advice, and the JVM ends that line with its own words. A log that was
   * written for a larger heap ends the replica earlier, with a {@link synod.store.HeapTooSmall}.
   */
  String adviceWhenFull(Share share) {
    long mebibytes = bytes(share) >> 20;
    // The text is in two parts so that a list of processes shows only one -Xmx.
    return String.format(
        Locale.ROOT,
        "-XX:OnOutOfMemoryError=printf %%s 'the heap of %d MiB is too small, and nothing is lost:"
            + " if the machine has the memory, try SYNOD_JAVA_OPTS=-X' 'mx%dm. '",
        mebibytes,
        Math.max(MIN_ADVISED >> 20, 2 * mebibytes));
  }

  /** These collectors keep a third of the heap for new objects, and a full state needs that. */
  private boolean hasLargeYoungGeneration() {
    return last(FIXED_GENERATIONS).isPresent() && last(YOUNG).isEmpty();
  }

  /** Options for an unusual layout of objects. A class-data archive fits only one layout. */
  List<String> layout(Share share) {
    List<String> options = new ArrayList<>();
    if (bytes(share) > MAX_COMPRESSED_HEAP || given.contains("-XX:+UseZGC")) {
      options.add("-XX:-UseCompressedOops");
    }
    LAYOUT.matcher(given).results().map(MatchResult::group).forEach(options::add);
    return options;
  }

  /**
   * The heap begins small, and grows as the keys need it. Returns how far. The JVM gets bytes: with
   * a percentage it would look for the size of the machine again, and may find another.
   */
  private long addSize(Share share, List<String> options) {
    long memory = memory();
    long part =
        last(PERCENT)
            .map(found -> (long) (memory * Double.parseDouble(found.group(1)) / 100))
            .orElseGet(() -> share.of(memory));
    long heap = Math.max(part, size(FIRST_HEAP).orElse(SMALL_START));
    options.add("-Xmx" + (Math.max(heap, SMALL_START) >> 10) + "k");
    return heap;
  }

  private long memory() {
    return size(MEMORY).orElseGet(machine::getAsLong);
  }

  /**
   * The young generation has room, since what a command leaves behind is garbage at once. One
   * collection gives back all that it can, for {@code MEMORY PURGE}.
   */
  private static List<String> serial() {
    return List.of(SERIAL, YOUNG_SIZE, "-XX:-ShrinkHeapInSteps");
  }

  private static List<String> garbageFirst() {
    return List.of(
        "-XX:+UseG1GC",
        // Left alone, it grows to more than half of the heap, and its pauses with it.
        YOUNG_SIZE,
        "-XX:MaxGCPauseMillis=40",
        "-XX:G1HeapRegionSize=" + HeapPlan.REGION,
        // With the default of 45 %, G1 would search a full state for garbage without a break.
        "-XX:-G1UseAdaptiveIHOP",
        "-XX:InitiatingHeapOccupancyPercent=80",
        // G1 enlarges a heap whose pauses take 8 % of the time. With a fixed young generation that
        // saves no pause, and the process would take twice the memory of its state.
        "-XX:GCTimeRatio=1");
  }

  private Optional<Long> size(Pattern option) {
    return last(option)
        .map(found -> {
          String unit = found.group(2).toLowerCase(Locale.ROOT);
          int powers = unit.isEmpty() ? 0 : 1 + "kmgt".indexOf(unit);
          return Long.parseLong(found.group(1)) << (10 * powers);
        });
  }

  private Optional<MatchResult> last(Pattern option) {
    return option.matcher(given).results().reduce((earlier, later) -> later);
  }
}
