package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.SimulatedLoop;

/**
 * Connections at one replica, for which a few requests cause seconds of work. The replica is slow,
 * so that a hundred connections stand for thousands.
 */
final class Crowd {
  private static final int SIZE = 100;
  private static final long TIMEOUT = 120 * SECOND;

  private final Testbed bed;
  private final int at;
  private final SplittableRandom random;
  private final List<RedisConnection> all;
  private long received;

  Crowd(Testbed bed, int at, SplittableRandom random) {
    this.bed = bed;
    this.at = at;
    this.random = random;
    this.all = Stream.generate(() -> bed.connect(at)).limit(SIZE).toList();
  }

  private void slowDown(long nanosOfCall) {
    bed.pass(SECOND);
    bed.replica(at)
        .process()
        .orElseThrow()
        .loop()
        .setSpeed(new SimulatedLoop.Speed(nanosOfCall, 0));
  }

  void listedByADashboard() {
    slowDown(random.nextLong(150_000, 300_000));
    RedisConnection dashboard = bed.connect(at);
    int lists = 100;
    for (int i = 0; i < lists; i++) {
      dashboard.send(
          List.of("CLIENT", "LIST"), reply -> received += Replies.isError(reply) ? 0 : 1);
    }
    bed.await("the dashboard has its lists", TIMEOUT, () -> received == lists);
  }

  void getsMessages() {
    boolean watches = random.nextBoolean();
    for (RedisConnection connection : all) {
      connection.onMessage(reply -> {
        received += Replies.show(reply).contains("news") ? 1 : 0;
        return true;
      });
      connection.onClose(() -> Invariant.check(false, "I46: a subscriber is closed"));
      connection.send(
          watches ? new String[] {"SYNOD", "WATCH", "a"} : new String[] {"PSUBSCRIBE", "*"});
    }
    slowDown(random.nextLong(100_000, 200_000));
    RedisConnection publisher = bed.connect(3);
    int messages = 600;
    for (int i = 0; i < messages; i++) {
      publisher.send(watches ? "SET" : "PUBLISH", watches || i % 2 == 0 ? "a" : "b", "news");
    }
    bed.await("all have their messages", TIMEOUT, () -> received == (long) SIZE * messages);
  }
}
