package synod.benchmarks.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.locks.RecipeUsers.Use;

/** The table of recipes in which Synod and Curator take turns, on servers that are warm. */
final class RecipeComparison {
  private static final String SEMAPHORE = "semaphore";
  private static final Use PERMIT = client -> client.acquirePermit(SEMAPHORE);
  private static final int FEW = 30;
  private static final int MANY = 300;
  private static final long HOLD_MS = 20;

  private static final List<Row> ROWS =
      List.of(
          new Row("lock and unlock", (users, time) -> users.alone(Recipes::lock, time)),
          new Row(
              "from an unlock until the waiter has the lock",
              (users, time) -> users.handOver(Recipes::lock, Recipes::lock, time)),
          new Row("acquire and release a permit", (users, time) -> users.alone(PERMIT, time)),
          new Row(
              "from a release until the waiter has the permit",
              (users, time) ->
                  users.withOnePermitOf(SEMAPHORE, () -> users.handOver(PERMIT, PERMIT, time))),
          contended(FEW),
          contended(MANY),
          new Row("read lock and unlock", (users, time) -> users.alone(Recipes::lockToRead, time)),
          new Row(
              "write lock and unlock", (users, time) -> users.alone(Recipes::lockToWrite, time)),
          new Row(
              "from a writer's unlock until the reader has the lock",
              (users, time) -> users.handOver(Recipes::lockToWrite, Recipes::lockToRead, time)),
          new Row(
              "from the removal of a barrier until the waiter passes",
              (users, time) -> users.handOver(Recipes::setBarrier, RecipeComparison::pass, time)),
          new Row(
              "create and close an ephemeral entry",
              (users, time) -> users.alone(Recipes::register, time)),
          new Row(
              "a conditional transaction of two writes",
              (users, time) -> users.alone(client -> client::writeIfUnchanged, time)));

  private interface Measurement {
    double ms(RecipeUsers users, Duration length) throws Exception;
  }

  private record Row(String title, Measurement measurement) {}

  private RecipeComparison() {}

  private static Row contended(int threads) {
    return new Row(
        "each permit, while " + threads + " threads compete",
        (users, time) -> users.compete(threads, 0, time).msOfEach());
  }

  private static Recipes.Step pass(Recipes client) throws Exception {
    client.awaitBarrier();
    return () -> {};
  }

  static void print(RecipeUsers synod, RecipeUsers curator, Options options) throws Exception {
    List<RecipeUsers> both = List.of(synod, curator);
    measureAll(0, both, options.warmUp(60).dividedBy(ROWS.size()));
    List<Map<Row, List<Double>>> rounds = new ArrayList<>();
    while (rounds.size() < options.rounds(5)) {
      rounds.add(measureAll(rounds.size(), both, options.turn(6).dividedBy(4)));
    }
    MarkdownTable table = MarkdownTable.print("ms, warm", List.of("Synod", "Curator", "ratio"));
    for (Row row : ROWS) {
      double ofSynod = median(rounds, row, both.indexOf(synod));
      double ofCurator = median(rounds, row, both.indexOf(curator));
      table.row(row.title(), List.of(ofSynod, ofCurator, ofSynod / ofCurator));
    }
    printTurns(synod, curator, options.turn(6));
  }

  /** Each round has all rows, so that the last row does not get warmer servers than the first. */
  private static Map<Row, List<Double>> measureAll(int round, List<RecipeUsers> both, Duration turn)
      throws Exception {
    Map<Row, List<Double>> times = new HashMap<>();
    for (Row row : ROWS) {
      times.put(row, Rounds.one(round, both, users -> row.measurement().ms(users, turn)));
    }
    return times;
  }

  private static double median(List<Map<Row, List<Double>>> rounds, Row row, int library) {
    return Figures.of(
            rounds.stream()
                .map(round -> Objects.requireNonNull(round.get(row)).get(library))
                .toList())
        .median();
  }

  private static void printTurns(RecipeUsers synod, RecipeUsers curator, Duration length)
      throws Exception {
    MarkdownTable table =
        MarkdownTable.print(
            "turns of six clients with two permits", List.of("fewest", "most", "ratio"));
    for (RecipeUsers users : List.of(synod, curator)) {
      IntSummaryStatistics turns = users.compete(RecipeUsers.CLIENTS, HOLD_MS, length).ofThreads();
      table.row(
          users.equals(synod) ? "Synod" : "Curator",
          List.of(turns.getMin(), turns.getMax(), (double) turns.getMax() / turns.getMin()));
    }
  }
}
