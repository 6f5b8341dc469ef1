package synod.benchmarks.counts;

import java.util.List;
import java.util.stream.IntStream;
import synod.benchmarks.redis.Shape;

/** What one connection sends to the leader. It waits for the replies after each round. */
enum CountedLoad {
  SET("`SET`", 1),
  LOCK("`LOCK` or `UNLOCK`", 1),
  PIPELINED_GET("`GET`, pipelines of 16", 16),
  PIPELINED_SET("`SET`, pipelines of 16", 16),
  LIMITER("limiter", 1);

  private static final int KEYS = 1_000;
  private static final String VALUE = "v".repeat(100);

  private final String title;
  private final int depth;

  CountedLoad(String title, int depth) {
    this.title = title;
    this.depth = depth;
  }

  /** Creates the keys. The last reply is the SHA-1 of the limiter's script. */
  static List<List<String>> preparation() {
    return IntStream.rangeClosed(0, KEYS)
        .mapToObj(
            i -> i < KEYS ? SET.request(i, "") : List.of("SCRIPT", "LOAD", Shape.LIMITER_SCRIPT))
        .toList();
  }

  String title() {
    return title;
  }

  /** The requests in a round. */
  int depth() {
    return depth;
  }

  List<List<String>> round(int round, String sha) {
    return IntStream.range(0, depth).mapToObj(i -> request(round * depth + i, sha)).toList();
  }

  private List<String> request(int number, String sha) {
    long key = number * 7_919L % KEYS;
    return switch (this) {
      case SET, PIPELINED_SET -> List.of("SET", "s" + key, VALUE);
      case PIPELINED_GET -> List.of("GET", "s" + key);
      case LIMITER -> List.of("EVALSHA", sha, "1", "b" + key % 100);
      case LOCK ->
          number % 2 == 0
              ? List.of("SYNOD", "LOCK", "lock", "owner", "PX", "30000")
              : List.of("SYNOD", "UNLOCK", "lock", "owner");
    };
  }
}
