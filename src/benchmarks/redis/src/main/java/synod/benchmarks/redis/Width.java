package synod.benchmarks.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.Family.Case;
import synod.benchmarks.redis.Family.Row;
import synod.benchmarks.redis.SingleServer.Sample;
import synod.benchmarks.redis.WidthReport.Result;

/**
 * The processor time of each row of {@code width.txt}, at one replica and at one Valkey. The cases
 * share the planned time, and what one of them does not need goes to the warm-up of later ones.
 */
final class Width {
  private static final int WARM_UP_SIZE = 1000;
  private static final Duration MAX_TURN = Duration.ofMillis(200);
  private static final Duration MAX_WARM_UP = Duration.ofSeconds(10);

  /** A case is warm after two turns in which the compilers were busy for less than this share. */
  private static final double QUIET = 0.1;

  private final Options options;

  Width(Options options) {
    this.options = options;
  }

  void run(Workspace workspace) throws Exception {
    long end = System.nanoTime() + options.total(10).toNanos();
    List<Family> families = Family.read("width.txt");
    List<Case> cases = selected(families);
    List<SingleServer> servers = SingleServer.startAll(workspace, options);
    for (SingleServer server : servers) {
      if (server.isSynod()) {
        runAllOnce(server, families);
      }
      server.measureIdle();
    }
    WidthReport report = new WidthReport(servers.stream().map(SingleServer::title).toList());
    int replicas = servers.size() - 1;
    Duration planned = options.total(10).dividedBy((long) cases.size() * replicas);
    // The turns take about a third of the time. The rest is for fills and warm-ups.
    Duration turn = min(MAX_TURN, planned.dividedBy(6L * options.rounds(3)));
    for (int i = 0; i < cases.size(); i++) {
      Duration share = Duration.ofNanos((end - System.nanoTime()) / (cases.size() - i) / replicas);
      // Most cases are warm early. A run that is behind its plan ends late rather than cold.
      Duration warmUp = min(MAX_WARM_UP, Collections.max(List.of(share.multipliedBy(2), planned)));
      long began = System.nanoTime();
      List<Result> results;
      // The compilers can pause during the warm-up, and resume during the turns.
      do {
        results = measure(servers, cases.get(i), turn, warmUp);
      } while (results.stream().anyMatch(Result::isCold)
          && System.nanoTime() - began < warmUp.toNanos() * replicas);
      report.add(cases.get(i), results);
    }
    report.printSummary();
  }

  private List<Case> selected(List<Family> families) {
    Predicate<String> selection = Family.selection(options);
    List<Case> cases = new ArrayList<>();
    for (Family family : families) {
      for (int size : options.sizes(family.sizes())) {
        family.rows().stream()
            .filter(row -> row.allows(size))
            .map(row -> new Case(family, row, options.scaled(size)))
            .filter(each -> selection.test(each.name() + ": " + each.size()))
            .forEach(cases::add);
      }
    }
    if (cases.isEmpty()) {
      throw new Options.Invalid("no row of width.txt matches the pattern and the sizes");
    }
    return cases;
  }

  /** The compiled code of a real replica has seen many commands, whichever are measured here. */
  private void runAllOnce(SingleServer replica, List<Family> families) throws Exception {
    int rows = families.stream().mapToInt(family -> family.rows().size()).sum();
    for (Family family : families) {
      int size = Math.min(WARM_UP_SIZE, Collections.max(family.sizes()));
      for (Row row : family.rows()) {
        Case each = new Case(family, row, size);
        unlessRefused(
            replica,
            new Result(),
            () -> {
              replica.prepare(each);
              replica.turn(each, options.warmUp(60).dividedBy(rows));
            });
      }
    }
  }

  private List<Result> measure(
      List<SingleServer> servers, Case current, Duration turn, Duration warmUp) throws Exception {
    List<Result> results = new ArrayList<>();
    for (SingleServer server : servers) {
      Result result = new Result();
      results.add(result);
      unlessRefused(server, result, () -> warmUp(server, current, turn, warmUp));
    }
    Rounds.run(
        options.rounds(3),
        servers,
        server -> {
          Result result = results.get(servers.indexOf(server));
          Duration length = server.isSynod() ? turn : turn.dividedBy(2);
          unlessRefused(server, result, () -> result.add(server.turn(current, length)));
          return result;
        });
    return results;
  }

  private static void warmUp(SingleServer server, Case current, Duration turn, Duration limit)
      throws Exception {
    server.prepare(current);
    if (!server.isSynod()) {
      server.turn(current, turn.dividedBy(4));
      return;
    }
    long end = System.nanoTime() + limit.toNanos();
    int quietTurns = 0;
    do {
      Sample sample = server.turn(current, turn);
      quietTurns = sample.compiling() < QUIET ? quietTurns + 1 : 0;
    } while (quietTurns < 2 && System.nanoTime() < end);
  }

  /** An error reply ends the case at this server, and the benchmark goes on. */
  private static void unlessRefused(SingleServer server, Result result, SingleServer.Action action)
      throws Exception {
    try {
      if (!result.isRefused()) {
        action.run();
      }
    } catch (RawClient.Refused error) {
      result.refuse(String.valueOf(error.getMessage()));
      server.reconnect();
    }
  }

  private static Duration min(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }
}
