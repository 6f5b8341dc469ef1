package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.World;

/**
 * Clients that follow a prefix with {@code SYNOD ENTRIES} and {@code SYNOD CHANGES}, at any
 * replicas. Writers increment both of its keys in one script. I39:
 *
 * <ol>
 *   <li>A follower gets each value once and in order, with both keys in one reply.
 *   <li>Its version never goes back.
 *   <li>A reply without changes comes only if it has all values that were acknowledged before.
 *   <li>In the end it has the last value, although its request may have no timeout.
 * </ol>
 */
final class Followers implements Listeners.Listener {
  private static final String PREFIX = "followed:";
  private static final String SCRIPT =
      "redis.call('incr', KEYS[1]) return redis.call('incr', KEYS[2])";

  /** More would overload a slow world. */
  private static final int MAX_WRITES = 3;

  private final ClientNetwork network;
  private final World world;
  private final int most;
  private final SplittableRandom random;
  private final ConnectionPool writers;
  private final List<Follower> followers = new ArrayList<>();
  private long acknowledged;
  private int writes;

  private final class Follower {
    private Optional<RedisConnection> connection = Optional.empty();

    /** 0 until it has read the entries. */
    private long version;

    private long value;
    private boolean isAsking;

    void ask() {
      if (connection.filter(RedisConnection::isOpen).isEmpty()) {
        connection = world.anyAlive(random).map(network::connect);
      }
      isAsking = connection.isPresent();
      long owed = acknowledged;
      connection.ifPresent(at -> at.send(request(), reply -> answered(reply, owed)));
    }

    private List<String> request() {
      if (version == 0) {
        return List.of("SYNOD", "ENTRIES", PREFIX);
      }
      String count = List.of("", "", " COUNT 1", " COUNT 3").get(random.nextInt(4));
      String block = List.of("", " BLOCK 50", " BLOCK 0", " BLOCK 0").get(random.nextInt(4));
      return List.of(
          ("SYNOD CHANGES PREFIX " + PREFIX + " FROM " + version + count + block).split(" ", -1));
    }

    private void answered(Reply reply, long owed) {
      isAsking = false;
      world.log(() -> this + " gets " + Replies.show(reply));
      if (Replies.isError(reply, "TOOOLD")) {
        version = 0;
      } else if (Replies.isError(reply)) {
        connection.ifPresent(RedisConnection::close);
      } else if (version == 0) {
        begin(reply, owed);
      } else {
        apply(reply, owed);
      }
    }

    void askIfIdle() {
      if (!isAsking) {
        ask();
      }
    }

    private void begin(Reply entries, long owed) {
      long read = Reply.itemsOf(entries).size() == 1 ? 0 : number(entries, 3);
      Invariant.check(read >= Math.max(value, owed), "I39: %s reads the old value %s", this, read);
      version = number(entries, 0);
      value = read;
    }

    private void apply(Reply reply, long owed) {
      List<Reply> changes = Reply.itemsOf(Reply.itemsOf(reply).get(1));
      long next = number(reply, 0);
      boolean isRight =
          next >= version && changes.size() % 2 == 0 && (!changes.isEmpty() || value >= owed);
      for (int i = 0; isRight && i < changes.size(); i++) {
        long at = number(changes.get(i), 2);
        isRight = number(changes.get(i), 3) == value + 1 + i / 2 && at >= version && at < next;
      }
      Invariant.check(isRight, "I39: %s is owed %s, and gets %s", this, owed, Replies.show(reply));
      version = next;
      value += changes.size() / 2;
    }

    @Override
    public String toString() {
      return "a follower with the value " + value + " and the version " + version;
    }
  }

  Followers(ClientNetwork network, int most, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.most = most;
    this.random = random;
    this.writers = new ConnectionPool(network);
  }

  private static long number(Reply aggregate, int index) {
    return Long.parseLong(Replies.text(aggregate, index));
  }

  @Override
  public void act() {
    if (followers.size() < most) {
      followers.add(new Follower());
    }
    Follower one = followers.get(random.nextInt(followers.size()));
    switch (random.nextInt(12)) {
      case 0 -> one.connection.ifPresent(RedisConnection::close);
      case 1 -> one.connection.ifPresent(at -> Listeners.readLate(at, random));
      case 2, 3, 4, 5, 6, 7 -> world.anyAlive(random).map(writers::to).ifPresent(this::write);
      default -> followers.forEach(Follower::askIfIdle);
    }
  }

  private void write(RedisConnection to) {
    for (int left = 1 + random.nextInt(2); left > 0 && writes < MAX_WRITES; left--) {
      writes++;
      to.send(List.of("EVAL", SCRIPT, "2", PREFIX + "a", PREFIX + "b"), this::written);
    }
  }

  private void written(Reply reply) {
    writes--;
    if (reply instanceof Reply.Int count) {
      acknowledged = Math.max(acknowledged, count.value());
    }
  }

  /** It also makes the followers ask that lack something, since nothing else does in the end. */
  @Override
  public Optional<String> missing() {
    List<Follower> behind = followers.stream().filter(one -> one.value < acknowledged).toList();
    behind.forEach(Follower::askIfIdle);
    return behind.stream().findFirst().map(one -> one + " lacks " + acknowledged);
  }
}
