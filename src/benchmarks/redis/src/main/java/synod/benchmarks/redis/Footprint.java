package synod.benchmarks.redis;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.benchmarks.Workspace;

/** The resources that a replica keeps, as the JVM and Linux report them. */
final class Footprint {
  static final List<String> COLUMNS =
      List.of("live heap, MiB", "direct memory, MiB", "threads", "descriptors", "disk, MiB");

  /** With this option, the JVM counts direct memory, under the name "Other". */
  static final String OPTION = "-XX:NativeMemoryTracking=summary";

  private static final double MIB = 1 << 20;

  private Footprint() {}

  /** Each column has the largest figure of any replica, except for the mean use of the disk. */
  static List<Double> largest(SynodStore store) throws IOException, InterruptedException {
    List<Long> pids = store.cluster().pids();
    double disk = bytes(store.directory().resolve("run/data").toFile()) / MIB / pids.size();
    List<List<Double>> replicas = new ArrayList<>();
    for (long pid : pids) {
      replicas.add(
          List.of(
              liveHeap(pid) / MIB,
              ask(pid, "VM.native_memory", "Other \\(reserved=\\d+KB, committed=(\\d+)KB") / 1024,
              entries(pid, "task"),
              entries(pid, "fd"),
              disk));
    }
    return IntStream.range(0, COLUMNS.size())
        .mapToObj(
            column -> replicas.stream().mapToDouble(one -> one.get(column)).max().orElseThrow())
        .toList();
  }

  /** The bytes of all objects that survive a full collection. */
  static double liveHeap(long pid) throws IOException, InterruptedException {
    return ask(pid, "GC.class_histogram", "Total +\\d+ +(\\d+)");
  }

  private static double ask(long pid, String command, String figure)
      throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String output = Workspace.output(new ProcessBuilder(jcmd, "" + pid, command));
    Matcher found = Pattern.compile(figure).matcher(output);
    if (!found.find()) {
      throw new IOException(command + " has answered: " + output);
    }
    return Double.parseDouble(found.group(1));
  }

  private static double entries(long pid, String directory) throws IOException {
    try (Stream<Path> all = Files.list(Path.of("/proc", "" + pid, directory))) {
      return (double) all.count();
    }
  }

  /** A file that a replica deletes meanwhile counts as empty. */
  private static long bytes(File file) {
    File[] children = file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(Footprint::bytes).sum();
  }
}
