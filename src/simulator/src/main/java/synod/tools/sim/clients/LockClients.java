package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.Level;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;

/**
 * Clients at all replicas that wait for one lock in its queue, as the manual describes it. Each
 * owner watches the lock or blocks, and then releases it, gives up, or dies. A {@link LockLedger}
 * checks what they were promised, and a {@link WakeUpCheck} that blocked owners are told in time.
 */
public final class LockClients {
  static final String KEY = "lock:fair";

  /** In microseconds. */
  private static final long MAX_PAUSE = 30_000;

  private final ClientNetwork network;
  private final World world;
  private final Timeline timeline;
  private final SplittableRandom random;
  private final LockLedger ledger;
  private final WakeUpCheck wakeUps;
  private final long end;
  private int owners;

  /** {@code end} is in microseconds. */
  public LockClients(ClientNetwork network, long end) {
    this.network = network;
    this.world = network.world();
    this.timeline = world.timeline();
    this.random = new SplittableRandom(world.settings().seed() + 56).split();
    this.ledger = new LockLedger(world, end);
    this.wakeUps = new WakeUpCheck(timeline);
    this.end = end;
  }

  public void start(int clients) {
    world.addObserver(ledger);
    world.addObserver(wakeUps);
    for (int i = 0; i < clients; i++) {
      beginNextOwner();
    }
  }

  private void beginNextOwner() {
    int spread = world.settings().number(Knob.LOCK_TIME);
    afterPause(() -> new Owner("owner" + ++owners, 60 + random.nextInt(spread)).begin());
  }

  private void afterPause(Runnable step) {
    after(1 + random.nextLong(MAX_PAUSE), step);
  }

  private void after(long micros, Runnable step) {
    if (timeline.now() + micros < end) {
      timeline.in(micros, step);
    }
  }

  private final class Owner {
    private final String name;
    private final int ms;
    private final LockLedger.Claim claim;
    private Optional<RedisConnection> connection = Optional.empty();
    private final boolean prefersToBlock = random.nextBoolean();
    private boolean isWatching;
    private boolean hasEnded;

    /** A later change that names this owner is the hand-over, unless it may have missed that. */
    private long watchedAfter = Long.MAX_VALUE;

    Owner(String name, int ms) {
      this.name = name;
      this.ms = ms;
      this.claim = ledger.add(name, ms);
    }

    void begin() {
      ask();
      after(1 + random.nextLong(3_000L * ms), this::end);
    }

    private Optional<RedisConnection> connected() {
      if (connection.filter(RedisConnection::isOpen).isEmpty()) {
        connection = world.anyAlive(random).map(network::connect);
        isWatching = false;
        connection.ifPresent(fresh -> fresh.onMessage(this::takes));
        connection.ifPresent(fresh -> fresh.send("HELLO", "3"));
      }
      return connection;
    }

    private void ask() {
      if (hasEnded) {
        return;
      }
      if (connected().isEmpty()) {
        afterPause(this::ask);
        return;
      }
      RedisConnection at = connection.orElseThrow();
      if (prefersToBlock && !claim.holds() && at.replica().state().level() >= Level.COORDINATION) {
        block(at);
        return;
      }
      List<String> request =
          claim.holds()
              ? List.of("SYNOD", "RENEW", KEY, name, "PX", "" + ms)
              : List.of("SYNOD", "LOCK", KEY, name, "PX", "" + ms, "WAIT");
      claim.asks();
      at.send(request, this::answered);
    }

    private void block(RedisConnection at) {
      long timeoutAt = timeline.now() + 1_000L * (ms / 3);
      var wait = new WakeUpCheck.Wait(at.replica(), name, timeline.now(), timeoutAt);
      claim.asks();
      at.send(
          List.of("SYNOD", "ACQUIRE", KEY, name, "PX", "" + ms, "BLOCK", "0"),
          reply -> unblocked(wait, reply));
    }

    private void unblocked(WakeUpCheck.Wait wait, Reply reply) {
      List<Reply> items = Reply.itemsOf(reply);
      if (items.size() < 3) {
        answered(items.isEmpty() ? reply : items.getLast());
        return;
      }
      world.log(() -> name + " gets " + Replies.show(reply));
      claim.answered(reply);
      if (claim.isKnown() && !hasEnded) {
        wakeUps.checkInVain(wait, Long.parseLong(Replies.text(reply, 2)));
      }
      after(1, this::ask);
    }

    private void answered(Reply reply) {
      world.log(() -> name + " gets " + Replies.show(reply));
      claim.answered(reply);
      if (hasEnded) {
        return;
      } else if (reply.equals(Reply.NIL)) {
        end();
      } else if (reply instanceof Reply.Int) {
        works();
      } else if (reply instanceof Reply.Array) {
        watchFrom(Replies.text(reply, 3));
      }
      after(Replies.isError(reply) ? MAX_PAUSE : 1_000L * ms / 3, this::ask);
    }

    private void watchFrom(String version) {
      watchedAfter = Long.parseLong(version);
      if (!isWatching) {
        isWatching = true;
        connection.orElseThrow().send("SYNOD", "WATCH", KEY, "FROM", version);
      }
    }

    private boolean takes(Reply reply) {
      String kind = Replies.text(reply, 0);
      boolean isOwn = kind.equals("set") && Replies.text(reply, 3).equals(name);
      if (kind.equals("lost") || (isOwn && claim.isAsking())) {
        connection.orElseThrow().close();
      } else if (isOwn && !claim.holds() && Long.parseLong(Replies.text(reply, 2)) > watchedAfter) {
        world.log(() -> name + " hears " + Replies.show(reply));
        claim.granted(Long.parseLong(Replies.text(reply, 2)));
        works();
      }
      return List.of("set", "gone", "lost").contains(kind);
    }

    /** Most owners are quick. The others keep the lock until their own end. */
    private void works() {
      if (random.nextInt(4) > 0) {
        afterPause(this::end);
      }
    }

    private void end() {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      if (random.nextInt(4) == 0) {
        world.log(() -> name + " dies");
        connection.ifPresent(RedisConnection::close);
      } else {
        connected().ifPresent(this::unlock);
      }
      beginNextOwner();
    }

    private void unlock(RedisConnection at) {
      claim.leaves();
      at.send(
          List.of("SYNOD", "UNLOCK", KEY, name),
          reply -> {
            world.log(() -> name + " leaves: " + Replies.show(reply));
            claim.left(reply);
            at.close();
          });
    }
  }
}
