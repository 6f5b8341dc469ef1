package synod.benchmarks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures stores in turns. Every second round runs backwards, because a store goes on compiling
 * and flushing after its turn, which slows the next one down.
 */
public final class Rounds {
  private Rounds() {}

  /** One turn of a store. */
  public interface Measurement<S, R> {
    R of(S store) throws Exception;
  }

  /** Runs the round with this number, and returns the results in the order of the stores. */
  public static <S, R> List<R> one(int round, List<S> stores, Measurement<S, R> measurement)
      throws Exception {
    List<S> order = new ArrayList<>(stores);
    List<R> results = new ArrayList<>();
    if (round % 2 == 1) {
      Collections.reverse(order);
    }
    for (S store : order) {
      results.add(round % 2 == 1 ? 0 : results.size(), measurement.of(store));
    }
    return results;
  }

  /** Returns, for each store, its results of all rounds. */
  public static <S, R> List<List<R>> run(int rounds, List<S> stores, Measurement<S, R> measurement)
      throws Exception {
    List<List<R>> results = new ArrayList<>();
    stores.forEach(store -> results.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      List<R> ofRound = one(round, stores, measurement);
      for (int store = 0; store < stores.size(); store++) {
        results.get(store).add(ofRound.get(store));
      }
    }
    return results;
  }
}
