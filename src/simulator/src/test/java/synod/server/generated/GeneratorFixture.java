package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Three simulated replicas, whose clients send random requests in rounds. The seed fixes the
 * requests and their timing.
 *
 * <pre>
 *   -Dgenerated.seed=N      tries other requests
 *   -Dgenerated.rounds=N    tries more of them
 * </pre>
 */
abstract class GeneratorFixture extends SimulatedFixture {
  static final long SEED = Long.getLong("generated.seed", 1);

  private static final Pattern COUNTERS =
      Pattern.compile(
          "(?m)^(connected_clients|blocked_clients|pubsub_clients|tracking_clients"
              + "|total_blocking_keys|tracking_total_items):[^0].*");

  final Random random = new Random(SEED);

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.SYNC, Knob.SYNC.calm());
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  static void repeat(int usualRounds, Runnable round) {
    int rounds = Integer.getInteger("generated.rounds", usualRounds);
    for (int number = 1; number <= rounds; number++) {
      try {
        round.run();
      } catch (AssertionError failure) {
        throw new AssertionError(
            "seed %s, round %s: %s".formatted(SEED, number, failure.getMessage()), failure);
      }
    }
  }

  @AfterEach
  void theCountersOfClientsReturnToZero() {
    network().checkRelease();
    for (SimulatedReplica at : world.replicas()) {
      String info = Replies.text(client(at).ask("INFO everything"));
      assertEquals(
          "connected_clients:1",
          COUNTERS.matcher(info).results().map(MatchResult::group).collect(Collectors.joining(" ")),
          "at " + at.self());
    }
  }

  // ---------------------------------------------------------------- clients

  FrameClient client(SimulatedReplica at) {
    return new FrameClient(network().connect(at, anyLine(random)));
  }

  List<FrameClient> clientOfEachReplica() {
    return world.replicas().stream().map(this::client).toList();
  }

  /** Small segments make a pipeline arrive in parts. */
  static Line anyLine(Random from) {
    int segment = List.of(40, 1_460, 64 << 10).get(from.nextInt(3));
    return new Line(64 << 10, segment, List.of(20, 20, 500).get(from.nextInt(3)), 0);
  }

  // ---------------------------------------------------------------- chance

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** So many different elements, in random order. */
  <T> List<T> sample(List<T> choices, int count) {
    List<T> all = new ArrayList<>(choices);
    Collections.shuffle(all, random);
    return all.subList(0, count);
  }

  /** Both bounds are included. */
  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
