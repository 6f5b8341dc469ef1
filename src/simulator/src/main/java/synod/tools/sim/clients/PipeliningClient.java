package synod.tools.sim.clients;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.commands.Reply;
import synod.tools.check.Operation;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.World;

/**
 * A client that sends several reads and writes on one connection without waiting for the replies.
 * It may send more while those are under way, as threads do that share a connection. It repeats
 * nothing. When all replies have come, it may connect to another replica.
 */
final class PipeliningClient {
  /** The most requests without a reply. */
  private static final int DEPTH = 8;

  /** So many of them may be writes. Each unknown outcome doubles the work of the checker. */
  private static final int MAX_WRITES = 3;

  /** The longest pause between two pipelines, in microseconds: usually, and in a burst. */
  private static final long PAUSE = 400_000;

  private static final long SHORT_PAUSE = 3_000;

  private final String name;
  private final World world;
  private final SimulatedClients clients;
  private final SplittableRandom random;
  private final Deque<Sent> open = new ArrayDeque<>();
  private Optional<RedisConnection> connection = Optional.empty();
  private int requests;

  /**
   * Changes only between pipelines, so that the checker can part the earlier keys from the later.
   */
  private int firstKey;

  private boolean resting;

  /** {@code doneBefore}: {@link SlotOrderCheck#done} when the request was sent. */
  private record Sent(long id, SimulatedRequest request, long time, long doneBefore) {}

  PipeliningClient(String name, SimulatedClients clients, SplittableRandom random) {
    this.name = name;
    this.world = clients.network().world();
    this.clients = clients;
    this.random = random;
  }

  /** Sends no new requests from now on. */
  void rest() {
    resting = true;
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  void pause() {
    long longest = random.nextInt(3) == 0 ? SHORT_PAUSE : PAUSE;
    world.timeline().in(1 + random.nextLong(longest), this::sendMore);
  }

  private void sendMore() {
    if (resting) {
      return;
    }
    if (isIdle()) {
      firstKey = clients.pipelinedKeys().first();
      if (connection.filter(RedisConnection::isOpen).isEmpty() || random.nextBoolean()) {
        connect();
      }
    }
    int count = Math.min(2 + random.nextInt(DEPTH - 2), DEPTH - open.size());
    for (int i = 0; i < count; i++) {
      connection.filter(RedisConnection::isOpen).ifPresent(this::send);
    }
    pause();
  }

  private void connect() {
    connection.ifPresent(RedisConnection::close);
    connection = world.anyAlive(random).map(clients.network()::connect);
  }

  private void send(RedisConnection to) {
    SimulatedRequest request = draw();
    long now = world.timeline().now();
    open.add(new Sent(clients.nextNumber(), request, now, clients.slotOrder().done()));
    clients.log(() -> name + " sends " + to.replica().self() + ": " + request.arguments());
    to.send(request.command(), reply -> told(open.remove(), reply));
  }

  private SimulatedRequest draw() {
    String mark = SimulatedClients.MARK + name + "." + ++requests;
    long writes = open.stream().filter(sent -> sent.request().writes()).count();
    SimulatedRequest request;
    do {
      request = SimulatedRequest.any(random, firstKey, clients.pipelinedKeys().size(), mark);
    } while (writes >= MAX_WRITES && request.writes());
    return request;
  }

  private void told(Sent sent, Reply reply) {
    clients.log(() -> name + " is told: " + Replies.show(reply));
    SimulatedRequest request = sent.request();
    if (Replies.isUnknown(reply)) {
      unknown(sent);
    } else if (Replies.asksForRetry(reply) || Replies.isRefusal(reply)) {
      request.mark().ifPresent(clients.slotOrder()::notDone);
    } else {
      request.mark().ifPresent(mark -> clients.slotOrder().done(mark, sent.doneBefore()));
      record(sent, Optional.of(request.answer(reply)), world.timeline().now());
      clients.succeeded(name);
    }
  }

  private void unknown(Sent sent) {
    if (sent.request().writes()) {
      record(sent, Optional.empty(), Operation.NEVER);
    }
  }

  private void record(Sent sent, Optional<String> answer, long returned) {
    if (sent.request().isRecorded()) {
      List<String> arguments = sent.request().arguments();
      clients.record(
          new Operation(sent.id(), name, arguments, sent.time(), answer, returned),
          clients.pipelinedKeys());
    }
  }
}
