package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.Timeline;

/**
 * Sends requests at a given rate, however slow the answers are. After a timeout a client closes its
 * connection, and the next request opens another one. Times are in microseconds.
 */
final class ImpatientClients {
  static final long TIMEOUT = 2 * SECOND;

  private final Timeline timeline;
  private final IntFunction<RedisConnection> connect;
  private final List<String> request;
  private final SplittableRandom random;
  private final List<RedisConnection> idle = new ArrayList<>();
  private final List<Request> all = new ArrayList<>();
  private @Nullable RedisConnection[] shared = {};
  private int opened;
  private boolean haveTimedOut;

  private static final class Request {
    private long sentAt;
    private long took = Long.MAX_VALUE;
  }

  /** {@code connect} gets the number of each new connection. */
  ImpatientClients(
      Timeline timeline,
      IntFunction<RedisConnection> connect,
      List<String> request,
      SplittableRandom random) {
    this.timeline = timeline;
    this.connect = connect;
    this.request = request;
    this.random = random;
  }

  /** The requests are pipelined on so many connections. By default each has one to itself. */
  void share(int connections) {
    shared = new RedisConnection[connections];
  }

  /** Sends so many requests a second for this long. */
  void offer(double perSecond, long micros) {
    long end = timeline.now() + micros;
    for (long at = timeline.now();
        at < end;
        at += (long) (2 * SECOND * random.nextDouble() / perSecond)) {
      timeline.at(at, this::send);
    }
    timeline.run(end);
  }

  private void send() {
    RedisConnection connection = connection();
    Request sent = new Request();
    sent.sentAt = timeline.now();
    all.add(sent);
    connection.send(
        request,
        reply -> {
          if (connection.isOpen() && !Replies.isError(reply)) {
            sent.took = timeline.now() - sent.sentAt;
            if (shared.length == 0) {
              idle.add(connection);
            }
          }
        });
    timeline.in(
        TIMEOUT,
        () -> {
          if (sent.took > TIMEOUT) {
            haveTimedOut = true;
            connection.close();
          }
        });
  }

  private RedisConnection connection() {
    if (shared.length == 0) {
      return idle.isEmpty() ? connect.apply(opened++) : idle.removeLast();
    }
    int index = random.nextInt(shared.length);
    RedisConnection old = shared[index];
    RedisConnection next = old != null && old.isOpen() ? old : connect.apply(opened++);
    shared[index] = next;
    return next;
  }

  boolean haveTimedOut() {
    return haveTimedOut;
  }

  int sent() {
    return all.size();
  }

  /** The answers a second that have come in time, between these two moments. */
  double answersInTime(long from, long to) {
    long count =
        all.stream()
            .filter(one -> one.took <= TIMEOUT)
            .filter(one -> one.sentAt + one.took >= from && one.sentAt + one.took < to)
            .count();
    return (double) count * SECOND / (to - from);
  }

  /** The latency that nine in ten of the requests between these moments have kept. */
  long latency(long from, long to) {
    long[] times =
        all.stream()
            .filter(one -> one.sentAt >= from && one.sentAt < to)
            .mapToLong(one -> one.took)
            .sorted()
            .toArray();
    return times[times.length * 9 / 10];
  }
}
