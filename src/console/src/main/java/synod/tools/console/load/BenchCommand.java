package synod.tools.console.load;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;
import synod.tools.load.CoreTimes;
import synod.tools.load.Interval;
import synod.tools.load.LoadPlan;
import synod.tools.load.LoadRun;
import synod.tools.load.Result;
import synod.tools.load.SyncedWrites;

/**
 * {@code bench}: what the disk, the network and the processor of this machine allow, what the store
 * reaches, and which of them holds it back.
 */
public final class BenchCommand {
  private static final int SECONDS = 5;

  /** The store is warm when a load is no longer so much faster than the one before. */
  private static final double FASTER = 1.1;

  private static final int MAX_LOADS = 12;

  private static final int VALUE_BYTES = 100;
  private static final int MANY = 64;
  private static final int ROUND_TRIPS = 1_000;
  private static final int PING_TIMEOUT_MS = 2_000;
  private static final double NS_PER_MS = 1e6;

  private final ClusterClient client;
  private final Screen screen;
  private final Path directory;

  /** {@code directory}: on the disk of the replicas. */
  public BenchCommand(ClusterClient client, Screen screen, Path directory) {
    this.client = client;
    this.screen = screen;
    this.directory = directory;
  }

  public ConsoleCommand command() {
    return ConsoleCommand.ofLauncher(
        "bench",
        "what limits the store; takes up to two minutes",
        arguments ->
            run(arguments.isEmpty() ? SECONDS : LoadCommand.parseSeconds(arguments.get(0))));
  }

  /**
   * The use of the cores during a load.
   *
   * @param busy the part of all cores that was in use
   * @param stolenPercent see {@link CoreTimes}; 0 if the system does not tell
   */
  record Use(double busy, long stolenPercent) {
    /** A request passes several threads, and waits whenever one of them does not run. */
    private static final int DISTURBING_PERCENT = 5;

    boolean isDisturbed() {
      return stolenPercent >= DISTURBING_PERCENT;
    }
  }

  /**
   * The limits of a machine.
   *
   * @param syncMs a small write that is synced
   * @param tripMs a request to a replica that needs no other one, and its answer
   */
  record Machine(double syncMs, double tripMs, int cores) {
    private static final double BUSY = 0.85;

    /**
     * A put waits for one sync, and for the trips to the replica, from there to the leader, and to
     * the acceptors; a get for the trips alone. The processor has the rest of the time.
     *
     * @param medianMs of the requests
     */
    String limit(LoadPlan.Kind kind, Use use, double medianMs) {
      if (use.isDisturbed()) {
        return "host";
      }
      double disk = kind == LoadPlan.Kind.GET ? 0 : syncMs;
      double network = 3 * tripMs;
      double rest = medianMs - disk - network;
      if (use.busy() >= BUSY || rest > Math.max(disk, network)) {
        return "processor";
      }
      return disk > network ? "disk" : "network";
    }
  }

  // ---------------------------------------------------------------- the run

  private void run(int seconds) throws ConsoleCommand.Failed {
    client.firstReachable();
    long here = client.replicas().stream().filter(Address::isOnThisMachine).count();
    if (here == 0 && !client.isRemote()) {
      throw new ConsoleCommand.Failed("no replica runs on this machine: call bench where one does");
    }
    LoadPlan warmUp = new LoadPlan(LoadPlan.Kind.MIX, MANY, 2 * seconds, VALUE_BYTES);
    LoadCommand.Keys keys = new LoadCommand.Keys(client, warmUp);
    Machine machine = measureMachine();
    screen.print(
        "puts the keys "
            + LoadPlan.KEY_PREFIX
            + "*; if it is interrupted, the next bench or load removes them");
    try {
      keys.put();
      warmUp(warmUp);
      measureStore(machine, seconds);
      if (here < client.replicas().size() || client.isRemote()) {
        screen.print("replicas on other machines may have slower disks and processors");
      }
      keys.remove();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConsoleCommand.Failed("interrupted; the keys " + LoadPlan.KEY_PREFIX + "* remain");
    } catch (ConsoleCommand.Failed e) {
      throw new ConsoleCommand.Failed(
          e.getMessage() + "; the keys " + LoadPlan.KEY_PREFIX + "* may remain");
    }
  }

  /** For a minute or two a fresh store becomes faster, while its JVMs compile it. */
  private void warmUp(LoadPlan plan) throws InterruptedException {
    double before = 0;
    double now = 1;
    for (int load = 0; load < MAX_LOADS && now > FASTER * before; load++) {
      before = now;
      now = measure(plan).total().rate();
      screen.print(String.format(Locale.ROOT, "warm-up: %s: %.0f ops/s", plan, now));
    }
  }

  private Machine measureMachine() throws ConsoleCommand.Failed {
    Machine machine;
    try {
      machine =
          new Machine(
              SyncedWrites.medianNs(directory) / NS_PER_MS,
              roundTripMs(),
              Runtime.getRuntime().availableProcessors());
    } catch (IOException e) {
      throw new ConsoleCommand.Failed("cannot measure this machine: " + e.getMessage());
    }
    TextTable table = new TextTable("this machine", "ms", "ops/s", "what");
    table.add(row("disk", machine.syncMs(), "a synced write in " + directory));
    table.add(row("network", machine.tripMs(), "a PING to a replica, one after the other"));
    table.add(List.of("processor", "", "", machine.cores() + " cores"));
    screen.print(table);
    return machine;
  }

  private static List<String> row(String name, double ms, String what) {
    return List.of(
        name,
        String.format(Locale.ROOT, "%.3f", ms),
        String.format(Locale.ROOT, "%.0f", 1000 / ms),
        what);
  }

  /** The median of the replica that answers first: others may be paused or far away. */
  private double roundTripMs() throws ConsoleCommand.Failed, IOException {
    try (RespConnection connection = new RespConnection(client.firstReachable(), PING_TIMEOUT_MS)) {
      long[] times = new long[ROUND_TRIPS];
      for (int i = 0; i < 2 * ROUND_TRIPS; i++) {
        long began = System.nanoTime();
        connection.call(List.of("PING"));
        times[i % ROUND_TRIPS] = System.nanoTime() - began;
      }
      Arrays.sort(times);
      return times[ROUND_TRIPS / 2] / NS_PER_MS;
    }
  }

  private void measureStore(Machine machine, int seconds)
      throws ConsoleCommand.Failed, InterruptedException {
    List<LoadPlan> plans =
        List.of(
            new LoadPlan(LoadPlan.Kind.PUT, 1, seconds, VALUE_BYTES),
            new LoadPlan(LoadPlan.Kind.PUT, MANY, seconds, VALUE_BYTES),
            new LoadPlan(LoadPlan.Kind.GET, MANY, seconds, VALUE_BYTES));
    TextTable table =
        new TextTable(
            "the store", "ops/s", "p50 ms", "p99 ms", "busy %", "stolen %", "held back by");
    boolean isDisturbed = false;
    for (LoadPlan plan : plans) {
      OperatingSystemMXBean system =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
      system.getCpuLoad(); // the next call tells the load since this one
      Optional<CoreTimes> before = CoreTimes.now();
      Interval total = measure(plan).total();
      Use use = new Use(Math.max(0, system.getCpuLoad()), Math.round(100 * stolenSince(before)));
      isDisturbed |= use.isDisturbed();
      if (total.isOutage()) {
        throw new ConsoleCommand.Failed("no request succeeded; 'status' shows the replicas");
      }
      table.add(
          List.of(
              plan.kind() + ", " + plan.clients() + (plan.clients() == 1 ? " client" : " clients"),
              String.valueOf(Math.round(total.rate())),
              String.format(Locale.ROOT, "%.2f", total.latency().p50()),
              String.format(Locale.ROOT, "%.2f", total.latency().p99()),
              String.valueOf(Math.round(use.busy() * 100)),
              String.valueOf(use.stolenPercent()),
              machine.limit(plan.kind(), use, total.latency().p50())));
    }
    screen.print(table);
    if (isDisturbed) {
      screen.print(
          "the host gave the cores of this virtual machine to others: measure again later");
    }
  }

  private static double stolenSince(Optional<CoreTimes> before) {
    return before.flatMap(then -> CoreTimes.now().map(now -> now.stolenSince(then))).orElse(0.0);
  }

  private Result measure(LoadPlan plan) throws InterruptedException {
    LoadRun run =
        LoadRun.start(plan, Address.sockets(client.replicas()), client.access(), progress -> {});
    run.done().await();
    return run.stop();
  }
}
