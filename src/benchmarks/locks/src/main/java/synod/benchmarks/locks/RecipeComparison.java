package synod.benchmarks.locks;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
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
    Duration warmUp = options.warmUp(60).dividedBy(ROWS.size());
    for (Row row : ROWS) {
      Rounds.one(0, both, users -> row.measurement().ms(users, warmUp));
    }
    Duration turn = options.turn(6).dividedBy(4);
    MarkdownTable table = MarkdownTable.print("ms, warm", List.of("Synod", "Curator", "ratio"));
    for (Row row : ROWS) {
      List<Double> medians =
          Rounds.run(options.rounds(5), both, users -> row.measurement().ms(users, turn)).stream()
              .map(rounds -> Figures.of(rounds).median())
              .toList();
      table.row(
          row.title(), List.of(medians.get(0), medians.get(1), medians.get(0) / medians.get(1)));
    }
    printTurns(synod, curator, options.turn(6));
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
