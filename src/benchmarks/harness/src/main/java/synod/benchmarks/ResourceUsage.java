package synod.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What some processes have used, as Linux reports it; see proc(5).
 *
 * @param cpuSecondsByPid user and system time of each process
 * @param writtenBytes what a process has sent to the disk, on average
 * @param residentMb the resident size of a process, on average
 * @param stolenSeconds processor time that the host has withheld from this virtual machine
 */
public record ResourceUsage(
    Map<Long, Double> cpuSecondsByPid,
    double writtenBytes,
    double residentMb,
    double stolenSeconds) {
  /** USER_HZ, which is 100 on all common architectures. */
  private static final double TICKS_A_SECOND = 100;

  private static final int STEAL_COLUMN = 8;

  static ResourceUsage of(List<Long> pids) throws IOException {
    Map<Long, Double> cpu = new TreeMap<>();
    double written = 0;
    double residentKib = 0;
    for (long pid : pids) {
      cpu.put(
          pid,
          ProcessHandle.of(pid)
                  .flatMap(process -> process.info().totalCpuDuration())
                  .orElseThrow(() -> new IOException("process " + pid + " has ended"))
                  .toNanos()
              / 1e9);
      written += number("/proc/" + pid + "/io", "write_bytes:", 1);
      residentKib += number("/proc/" + pid + "/status", "VmRSS:", 1);
    }
    double stolen = number("/proc/stat", "cpu ", STEAL_COLUMN) / TICKS_A_SECOND;
    return new ResourceUsage(cpu, written / pids.size(), residentKib / 1024 / pids.size(), stolen);
  }

  /** The growth of the counters, with the present resident size. */
  public ResourceUsage since(ResourceUsage before) {
    Map<Long, Double> cpu = new TreeMap<>(cpuSecondsByPid);
    cpu.replaceAll((pid, seconds) -> seconds - before.cpuSecondsByPid.getOrDefault(pid, 0.0));
    return new ResourceUsage(
        cpu, writtenBytes - before.writtenBytes, residentMb, stolenSeconds - before.stolenSeconds);
  }

  /** The processor time of all processes together. */
  public double cpuSeconds() {
    return cpuSecondsByPid.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** The greatest processor time of one process. It limits a cluster of separate machines. */
  public double busiestCpuSeconds() {
    return Collections.max(cpuSecondsByPid.values());
  }

  /** The greatest resident size that a process has had. */
  static double peakResidentMb(long pid) throws IOException {
    return number("/proc/" + pid + "/status", "VmHWM:", 1) / 1024;
  }

  private static double number(String file, String label, int column) throws IOException {
    for (String line : Files.readAllLines(Path.of(file))) {
      if (line.startsWith(label)) {
        return Double.parseDouble(line.split("\\s+", -1)[column]);
      }
    }
    throw new IOException(file + " has no " + label);
  }
}
