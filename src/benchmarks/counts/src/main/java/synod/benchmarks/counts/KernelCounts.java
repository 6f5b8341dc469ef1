package synod.benchmarks.counts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.BlockingClient;
import synod.benchmarks.redis.SynodStore;

/** Counts the system calls and wake-ups of five real replicas, with {@code perf stat}. */
final class KernelCounts {
  private static final int ROUNDS = 2_000;
  private static final String SYSTEM_CALLS = "raw_syscalls:sys_enter";
  private static final String SWITCHES = "sched:sched_switch";

  /** A thread that goes to sleep has to be woken. A preempted one does not count. */
  private static final String SLEEPS = "prev_state & 3";

  private final SynodStore store;
  private final int leader;
  private final BlockingClient client;
  private final String sha;

  /** For one request. */
  record Count(double systemCalls, double wakeUps) {}

  /** {@code follower}: the busiest one. */
  record Counts(Count leader, Count follower) {}

  KernelCounts(Workspace workspace) throws Exception {
    store = new SynodStore(workspace);
    store.start();
    leader = store.leader();
    client = store.open(leader);
    sha = client.pipeline(CountedLoad.preparation());
  }

  Counts count(CountedLoad load) throws Exception {
    run(load);
    List<Process> counters = new ArrayList<>();
    for (long pid : store.cluster().pids()) {
      counters.add(attach(pid));
    }
    run(load);
    for (Process counter : counters) {
      counter.getOutputStream().close();
    }
    List<Count> counts = new ArrayList<>();
    for (Process counter : counters) {
      List<String> lines = counter.errorReader().lines().toList();
      double requests = (double) ROUNDS * load.depth();
      counts.add(new Count(read(lines, SYSTEM_CALLS) / requests, read(lines, SWITCHES) / requests));
    }
    return new Counts(
        counts.remove(leader),
        counts.stream().max(Comparator.comparingDouble(Count::systemCalls)).orElseThrow());
  }

  private void run(CountedLoad load) {
    for (int round = 0; round < ROUNDS; round++) {
      client.pipeline(load.round(round, sha));
    }
  }

  /** Returns when the counters run. They stop when the input of the process ends. */
  private static Process attach(long pid) throws IOException {
    ProcessBuilder perf = new ProcessBuilder("perf", "stat", "-x,", "-p", Long.toString(pid));
    perf.command().addAll(List.of("-e", SYSTEM_CALLS, "-e", SWITCHES, "--filter", SLEEPS));
    perf.command().addAll(List.of("sh", "-c", "echo; cat"));
    Process process = perf.start();
    process.inputReader().readLine();
    return process;
  }

  private static double read(List<String> lines, String event) throws IOException {
    return lines.stream()
        .filter(line -> line.matches("\\d+,.*" + event + ".*"))
        .map(line -> Double.valueOf(line.substring(0, line.indexOf(','))))
        .findFirst()
        .orElseThrow(() -> new IOException("perf has failed:\n" + String.join("\n", lines)));
  }
}
