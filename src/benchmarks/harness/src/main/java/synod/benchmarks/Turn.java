package synod.benchmarks;

import org.HdrHistogram.Histogram;

/**
 * What was measured of one store under one load.
 *
 * @param operations those that succeeded
 * @param latencies in ns
 */
public record Turn(
    double seconds, long operations, long failures, Histogram latencies, ResourceUsage usage) {

  public double rate() {
    return operations / seconds;
  }

  public double latencyMs(double percentile) {
    return latencies.getValueAtPercentile(percentile) / 1e6;
  }

  /** The processor time of all servers for one operation. */
  public double cpuMicros() {
    return usage.cpuSeconds() * 1e6 / operations;
  }

  /** The processor time of the busiest server for one operation. */
  public double busiestCpuMicros() {
    return usage.busiestCpuSeconds() * 1e6 / operations;
  }

  public double stolenCores() {
    return usage.stolenSeconds() / seconds;
  }
}
