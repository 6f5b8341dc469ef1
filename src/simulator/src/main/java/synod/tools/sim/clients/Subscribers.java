package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Subscribers of one channel at any replicas, and a publisher that sends one numbered message after
 * the other. I39: a subscriber gets no message twice. It gets each one in order that was published
 * after its confirmation, or is disconnected. See also {@link BriefSubscriber}.
 */
final class Subscribers implements Listeners.Listener {
  private static final String CHANNEL = "numbers";

  private final ClientNetwork network;
  private final World world;
  private final int most;
  private final SplittableRandom random;
  private final ConnectionPool publisher;
  private final List<Subscriber> subscribers = new ArrayList<>();

  /** The messages that were acknowledged. Each precedes all that were sent later. */
  private final NavigableSet<Long> published = new TreeSet<>();

  private long lastSent;
  private int briefs;

  /** The connection of the last brief subscriber. More at once would overload a slow world. */
  private Optional<RedisConnection> brief = Optional.empty();

  private boolean isPublishing;

  private final class Subscriber {
    private final RedisConnection connection;
    private final Set<Long> received = new TreeSet<>();

    /** It is owed the messages after this one. */
    private long owedAfter = Long.MAX_VALUE;

    Subscriber(RedisConnection connection) {
      this.connection = connection;
      connection.onMessage(this::takes);
      if (random.nextBoolean()) {
        connection.send("HELLO", "3");
      }
      connection.send(
          random.nextBoolean() ? List.of("SUBSCRIBE", CHANNEL) : List.of("PSUBSCRIBE", "num*"),
          this::confirmed);
    }

    private void confirmed(Reply reply) {
      if (Replies.isError(reply)) {
        connection.close();
      } else {
        owedAfter = lastSent;
      }
    }

    private boolean takes(Reply reply) {
      if (!Replies.text(reply, 0).matches("p?message")) {
        return false;
      }
      long number = Long.parseLong(Replies.text(reply, Reply.itemsOf(reply).size() - 1).strip());
      Invariant.check(received.add(number), "I39: %s gets message %s twice", this, number);
      Optional<Long> skipped = firstMissing(published.headSet(number, false));
      Invariant.check(
          skipped.isEmpty(), "I39: %s gets message %s without %s", this, number, skipped);
      return true;
    }

    Optional<Long> firstMissing(NavigableSet<Long> among) {
      return among.stream()
          .filter(number -> number > owedAfter && !received.contains(number))
          .findFirst();
    }

    @Override
    public String toString() {
      return "a subscriber at " + connection.replica().self();
    }
  }

  Subscribers(ClientNetwork network, int most, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.most = most;
    this.random = random;
    this.publisher = new ConnectionPool(network);
  }

  @Override
  public void act() {
    subscribers.removeIf(one -> !one.connection.isOpen());
    Optional<SimulatedReplica> at = world.anyAlive(random);
    if (subscribers.size() < most) {
      at.ifPresent(replica -> subscribers.add(new Subscriber(network.connect(replica))));
    } else if (random.nextInt(10) == 0) {
      disturb(subscribers.get(random.nextInt(subscribers.size())).connection);
    } else if (random.nextInt(8) == 0 && brief.filter(RedisConnection::isOpen).isEmpty()) {
      brief = at.map(network::connect);
      brief.ifPresent(to -> new BriefSubscriber(to, "brief:" + briefs++, random).sendPipeline());
    } else if (!isPublishing) {
      at.map(publisher::to).ifPresent(this::publish);
    }
  }

  private void disturb(RedisConnection connection) {
    switch (random.nextInt(4)) {
      case 0 -> connection.close();
      case 1 -> connection.send("PING");
      default -> Listeners.readLate(connection, random);
    }
  }

  private void publish(RedisConnection to) {
    long number = ++lastSent;
    isPublishing = true;
    String padding = " ".repeat(random.nextInt(20) == 0 ? 1_500 : 0);
    to.send(
        List.of("PUBLISH", CHANNEL, number + padding),
        reply -> {
          isPublishing = false;
          if (reply instanceof Reply.Int) {
            published.add(number);
          }
        });
  }

  @Override
  public Optional<String> missing() {
    return subscribers.stream()
        .filter(one -> one.connection.isOpen())
        .flatMap(one ->
            one.firstMissing(published).map(number -> one + " lacks message " + number).stream())
        .findFirst();
  }
}
