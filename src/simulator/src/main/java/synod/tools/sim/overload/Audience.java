package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.SimulatedLoop;

/**
 * Subscribers at a slow replica read everything, while publishers at any replica send as fast as
 * they get their replies. No subscriber may be closed, or miss a message.
 */
final class Audience {
  /** The plan then has 6 MiB for clients, which 20,000 queued messages fill. */
  static final int HEAP_MIB = 48;

  private static final long DURATION = 8 * SECOND;
  private static final long TIMEOUT = 60 * SECOND;

  private static final List<Source> SOURCES =
      List.of(
          new Source(List.of("SUBSCRIBE", "news"), List.of("PUBLISH", "news", "text")),
          new Source(List.of("PSUBSCRIBE", "n*"), List.of("PUBLISH", "news", "text")),
          new Source(List.of("SSUBSCRIBE", "news"), List.of("SPUBLISH", "news", "text")),
          new Source(
              List.of("SUBSCRIBE", "news"),
              List.of("EVAL", "return redis.call('publish', 'news', 'text')", "0")),
          new Source(List.of("SUBSCRIBE", "__keyspace@0__:news"), List.of("SET", "news", "text")));

  private final Testbed bed;
  private final int at;
  private final SplittableRandom random;
  private final Source source;
  private final int size;
  private long end;
  private long sent;
  private long received;

  /** Each {@code write} sends one message to the clients that have sent {@code subscription}. */
  private record Source(List<String> subscription, List<String> write) {}

  Audience(Testbed bed, int at, SplittableRandom random) {
    this.bed = bed;
    this.at = at;
    this.random = random;
    this.source = SOURCES.get(random.nextInt(SOURCES.size()));
    this.size = random.nextInt(3) == 0 ? 40 : 150;
  }

  void outrunByPublishers() {
    subscribe();
    var speed = new SimulatedLoop.Speed(random.nextLong(8_000, 15_000), 0);
    bed.replica(at).process().orElseThrow().loop().setSpeed(speed);
    end = bed.now() + DURATION;
    int depth = List.of(1, 100, 1_000).get(random.nextInt(3));
    int from = random.nextInt(1, bed.world().replicas().size() + 1);
    for (int publishers = depth == 1 ? 30 : 1; publishers > 0; publishers--) {
      publish(bed.connect(from), depth);
    }
    bed.pass(DURATION);
    bed.await("all have their messages", TIMEOUT, () -> received == size * sent);
  }

  private void subscribe() {
    List<Reply> confirmations = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      RedisConnection subscriber = bed.connect(at);
      subscriber.onClose(() -> Invariant.check(false, "I46: a subscriber is closed"));
      subscriber.send(
          source.subscription(),
          reply -> {
            confirmations.add(reply);
            subscriber.onMessage(message -> ++received > 0);
          });
    }
    bed.await("all have subscribed", TIMEOUT, () -> confirmations.size() == size);
  }

  /** Sends so many writes, waits for their replies, and repeats that. */
  private void publish(RedisConnection publisher, int depth) {
    for (int left = depth; left > 0; left--) {
      boolean isLast = left == 1;
      sent++;
      publisher.send(
          source.write(),
          reply -> {
            Invariant.check(!Replies.isError(reply), "I46: a publisher gets %s", reply);
            if (isLast && bed.now() < end) {
              publish(publisher, depth);
            }
          });
    }
  }
}
