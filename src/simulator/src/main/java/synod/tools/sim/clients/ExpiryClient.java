package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Database;
import synod.commands.Lifetime;
import synod.commands.Reply;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Sets one short-lived key after the other, and asks random replicas for its remaining time. Some
 * of these reads ride on a write. I28:
 *
 * <ol>
 *   <li>While the leader stays, a read counts from that leader's time when the read was sent, or
 *       from a later one. So it shows no key that was due then.
 *   <li>A read finds a key gone only after a slot has ended it.
 *   <li>A key that was seen gone never returns.
 * </ol>
 */
public final class ExpiryClient implements Observer {
  private static final int MAX_TIME_TO_LIVE_MS = 200;

  /** In microseconds. A key is read for about twice its longest life. */
  private static final long MAX_PAUSE = 80_000;

  private static final int READS_PER_KEY = 10;

  private final World world;
  private final ClientNetwork network;
  private final SplittableRandom random;
  private final long end;
  private Key key = new Key("");
  private int steps;

  /** The highest ballot at which a slot was proposed. */
  private Ballot ballot = Ballot.NONE;

  /** The replica of that ballot, once it serves. */
  private Optional<SimulatedReplica> leader = Optional.empty();

  /** The latest time that any state has had. */
  private long reached;

  private static final class Key {
    private final String name;
    private long expiresAt = Lifetime.NEVER;
    private boolean isSet;
    private boolean wasSeenGone;

    Key(String name) {
      this.name = name;
    }
  }

  /** What was known when a read was sent. {@code time}: that of the leader at the ballot. */
  private record Sent(Key key, boolean wasSeenGone, Ballot ballot, OptionalLong time) {}

  /** {@code end} is in microseconds. */
  public ExpiryClient(ClientNetwork network, long end) {
    this.world = network.world();
    this.network = network;
    this.random = new SplittableRandom(world.settings().seed() + 52);
    this.end = end;
  }

  // ---------------------------------------------------------------- the client

  public void pause() {
    world.timeline().in(1 + random.nextLong(MAX_PAUSE), this::act);
  }

  private void act() {
    List<SimulatedReplica> alive = world.alive();
    if (world.timeline().now() > end) {
      return;
    }
    if (!alive.isEmpty()) {
      RedisConnection connection = network.connect(alive.get(random.nextInt(alive.size())));
      if (steps++ % READS_PER_KEY == 0) {
        setNext(connection);
      } else if (key.isSet) {
        read(connection);
      }
      connection.send("QUIT");
    }
    pause();
  }

  private void setNext(RedisConnection connection) {
    Key next = new Key("t" + steps);
    key = next;
    String ms = String.valueOf(1 + random.nextInt(MAX_TIME_TO_LIVE_MS));
    connection.send(
        List.of("SET", next.name, "v", "PX", ms), reply -> next.isSet = reply.equals(Reply.OK));
  }

  private void read(RedisConnection connection) {
    Sent sent = new Sent(key, key.wasSeenGone, ballot, timeOfLeader());
    connection.send(
        List.of("PTTL", key.name),
        reply -> {
          if (reply instanceof Reply.Int left) {
            check(sent, left.value());
          }
        });
    if (random.nextInt(4) == 0) {
      connection.send("DEL", "nothing");
    }
  }

  // ---------------------------------------------------------------- the check

  private OptionalLong timeOfLeader() {
    return leader.stream().mapToLong(one -> one.logClock().time()).findAny();
  }

  private void check(Sent sent, long left) {
    Key read = sent.key();
    world.log(() -> read.name + " has " + left + " ms left");
    if (left == Database.Key.NO_KEY) {
      Invariant.check(read.expiresAt < reached, "I28: %s is gone without a slot", read.name);
      read.wasSeenGone = true;
      return;
    }
    Invariant.check(!sent.wasSeenGone(), "I28: %s was gone, and has returned", read.name);
    if (sent.time().isPresent() && sent.ballot().equals(ballot)) {
      long most = read.expiresAt - sent.time().getAsLong();
      Invariant.check(left <= most, "I28: %s has %s ms left, not %s", read.name, most, left);
    }
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Accept accept && accept.ballot().isAbove(ballot)) {
      ballot = accept.ballot();
      leader = Optional.empty();
    }
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    if (event instanceof Event.Led led && led.ballot().equals(ballot)) {
      leader = Optional.of(at);
    }
  }

  @Override
  public void processEnded(SimulatedReplica at) {
    leader = leader.filter(one -> !one.self().equals(at.self()));
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    reached = Math.max(reached, at.state().summary().time());
    if (key.expiresAt == Lifetime.NEVER) {
      Bytes name = Bytes.utf8(key.name);
      key.expiresAt = at.state().reader().inspect(0, keys -> keys.key(name).expiry().at());
    }
  }
}
