package synod.server.aging;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.commands.CommandLimits;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.server.ServerConfiguration;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.store.log.Command;
import synod.tools.sim.checks.HeapCensus;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Clients come and go with ever new names. The replicas reach as many objects after 3N rounds as
 * after N (rule 43).
 */
@Tag("slow")
final class LeaksTest extends SimulatedFixture {
  /** How often each {@link Visit} happens at each of the three replicas in a round. */
  private static final int VISITS = 9;

  private static final int CLIENTS_PER_ROUND = 3 * VISITS * Visit.values().length;

  /**
   * Two counts of a field may differ by this number plus 5 %, because of timers, heartbeats and the
   * mix in a full cache. A leak triples the count of its field.
   */
  private static final int TOLERANCE = 12;

  /** The flight recorder keeps so many slots. */
  private static final int RECORDED_SLOTS = 16_384;

  /** Longer than each time to live and each timeout that a client leaves behind. */
  private static final long QUIET_MS = 125_000;

  /**
   * These stand for disks, snapshots, other machines and the test. Each is a prefix of names of
   * fields.
   */
  private static final List<String> OUTSIDE =
      List.of(
          "synod.memory.",
          "synod.store.tables.FrozenLeaves.",
          "synod.server.SimulatedFixture",
          "synod.tools.sim.world.World.",
          "synod.tools.sim.world.SimulatedJournal.",
          "synod.tools.sim.world.SimulatedNetwork",
          "synod.tools.sim.world.SimulatedReplica.",
          "synod.tools.sim.world.State",
          "synod.tools.sim.world.Storage.");

  /**
   * Two caches of a fixed size, which fill ever more slowly, and the nodes of the tables. The
   * census counts records instead of nodes.
   */
  private static final List<String> UNCOUNTED =
      List.of(
          "synod.server.net.Estimates.costs",
          "synod.server.scripts.ScriptHistory.recent",
          "synod.store.tables.BPlusTree.root");

  /** Bounded histories and caches that only the long run fills. */
  private static final List<String> SLOW_TO_FILL =
      List.of(
          "synod.commands.CompiledScripts.scripts",
          "synod.diagnostics.SlotColumn.pages",
          "synod.server.auth.AccessLog.entries",
          "synod.server.call.ServerStats.errors",
          "synod.server.monitoring.LockHolders.holders",
          "synod.server.monitoring.LockHolders.waiters",
          "synod.store.scripts.TemporaryScripts.hashes",
          "synod.store.tables.StateSummary$History.ring",
          "table SCRIPTS",
          "table WATCHED");

  private long nextName = 1_000_000;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.RETAIN, 1000).with(Knob.SESSION_TIME, 1000);
  }

  /** The small limits of the fixture allow too few connections. */
  @Override
  public ServerSettings serverSettings() {
    Settings settings = world.settings().configuration(machine.self(), world.settings().members());
    return ServerConfiguration.of(settings, settings.member(machine.self()).orElseThrow());
  }

  @Test
  void aThousandClientsLeaveNothing() {
    assertNoGrowth(1000, SLOW_TO_FILL);
  }

  @Test
  @Tag("limits")
  void aHundredThousandClientsLeaveNothing() {
    fillHistoriesAndCaches();
    assertNoGrowth(100_000, List.of());
  }

  /** Fills or shrinks the bounded structures that the first N rounds would leave partly empty. */
  private void fillHistoriesAndCaches() {
    for (int slot = 0; slot < RECORDED_SLOTS; slot++) {
      write("ping");
    }
    world.replicas().forEach(at -> at.state().changes().limitTo(MIB));
    // The caches of scripts shrink with the limit of code.
    var limits = new CommandLimits(25_000_000, 64 * MIB, 256 * MIB, 4 * MIB, 16 << 10);
    write(
        new Command.Announce(
            new ReplicaId(9), new Command.Capacity(256 * MIB, 1024 * MIB, 8 * MIB, limits)));
    world.replicas().forEach(this::lockAndWatchManyKeys);
  }

  private void lockAndWatchManyKeys(SimulatedReplica at) {
    TestClient client = connect(at, Line.FAST);
    for (int batch = 0; batch < 20; batch++) {
      List<String> names = Stream.generate(this::newName).limit(500).toList();
      String lockAndWait = "SYNOD LOCK #:lock a PX 5000\nSYNOD LOCK #:lock b PX 5000 WAIT\n";
      String requests =
          "WATCH "
              + String.join(" ", names)
              + "\nUNWATCH\n"
              + names.stream().map(name -> lockAndWait.replace("#", name)).collect(joining());
      client.send(requests);
      requests.lines().forEach(request -> client.reply());
    }
  }

  private String newName() {
    return "N" + nextName++;
  }

  private void assertNoGrowth(int allClients, List<String> skipped) {
    int rounds = allClients / CLIENTS_PER_ROUND / 3 + 1;
    run(rounds);
    Map<String, Long> before = census(skipped);

    run(2 * rounds);

    List<String> grown = new ArrayList<>();
    census(skipped)
        .forEach((field, count) -> {
          long earlier = before.getOrDefault(field, 0L);
          if (count > earlier + earlier / 20 + TOLERANCE) {
            grown.add(field + ": " + earlier + " -> " + count);
          }
        });
    assertEquals(List.of(), grown);
  }

  private void run(int rounds) {
    for (int round = 0; round < rounds; round++) {
      runRound();
    }
    pass(QUIET_MS);
    // The statistics of the last minute are dropped by the next request.
    world.replicas().forEach(at -> connect(at, Line.FAST).ask("PING"));
    network().checkRelease();
  }

  private void runRound() {
    List<RedisConnection> done = new ArrayList<>();
    for (SimulatedReplica at : world.replicas()) {
      for (Visit visit : Visit.values()) {
        for (int i = 0; i < VISITS; i++) {
          RedisConnection client = network().connect(at, Line.FAST);
          visit.start(client, newName(), () -> done.add(client));
        }
      }
    }
    await("all clients are served", () -> done.size() == CLIENTS_PER_ROUND);
    pass(10);
    for (int i = 0; i < done.size(); i += 2) {
      done.get(i).wire().reset();
    }
    network().checkRelease();
    takeLog();
  }

  private Map<String, Long> census(List<String> skipped) {
    List<Object> roots = new ArrayList<>(List.of(world.timeline()));
    for (SimulatedReplica at : world.replicas()) {
      SimulatedProcess process = at.process().orElseThrow();
      roots.add(process);
      roots.add(process.service().state());
    }
    List<String> prefixes = Stream.of(OUTSIDE, UNCOUNTED, skipped).flatMap(List::stream).toList();
    return HeapCensus.of(roots, field -> prefixes.stream().anyMatch(field::startsWith))
        .references();
  }
}
