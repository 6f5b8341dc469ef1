package synod.tools.sim.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.remote.WireCodec;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldLimits;
import synod.tools.sim.script.WorldSettings;

/**
 * The network between the replicas. It loses, doubles, delays and reorders messages as the {@link
 * WorldSettings} say, and its links can be cut in each direction. With {@link Knob#BANDWIDTH}, all
 * messages but those of the ring travel on {@link SimulatedConnection}s.
 */
public final class SimulatedNetwork {
  /** In microseconds: long enough for another leader, another process or another disk. */
  public static final long MUCH_LATER = 3_000_000;

  private static final WireCodec CODEC = new WireCodec();
  private static final CBORMapper TREES = new CBORMapper();

  private final World world;
  private final WorldSettings settings;
  private final SplittableRandom random;
  private final SplittableRandom refusals;
  private final TreeMap<Link, Long> lastArrivals = new TreeMap<>();
  private final TreeSet<Link> cuts = new TreeSet<>();
  private long messages;
  private boolean calm;
  private long pingDelay;

  /** The two ways to a peer. Each has a port of its own. */
  enum Path {
    LINK,
    RING
  }

  private record Link(ReplicaId from, ReplicaId to) implements Comparable<Link> {
    @Override
    public int compareTo(Link that) {
      int byFrom = from.compareTo(that.from);
      return byFrom != 0 ? byFrom : to.compareTo(that.to);
    }
  }

  SimulatedNetwork(World world, SplittableRandom random) {
    this.world = world;
    this.settings = world.settings();
    this.random = random;
    this.refusals = new SplittableRandom(~settings.seed());
  }

  public void cut(ReplicaId from, ReplicaId to) {
    if (!from.equals(to)) {
      cuts.add(new Link(from, to));
    }
  }

  boolean isCut(ReplicaId from, ReplicaId to) {
    return cuts.contains(new Link(from, to));
  }

  /** Cuts all links of this replica. */
  public void isolate(ReplicaId one) {
    for (ReplicaId other : settings.all()) {
      cut(one, other);
      cut(other, one);
    }
  }

  public void heal() {
    cuts.clear();
  }

  /** From now on pings are late by so many microseconds, as behind large messages. */
  public void queuePings(long micros) {
    pingDelay = micros;
  }

  /** From now on no message is lost, doubled or late, and no link is cut. */
  void calm() {
    calm = true;
    heal();
  }

  // ---------------------------------------------------------------- messages

  /** Tells the observers that a message leaves, and returns its number. */
  long announce(Envelope<?> envelope) {
    long number = ++messages;
    if (envelope.message() instanceof Message.Change change) {
      world.proposed(Epoch.decode(change.epoch()));
    }
    world.publish(observer -> observer.sent(world.replica(envelope.from()), envelope, number));
    return number;
  }

  /** A replica with other members may send to a replica that is not in this world. */
  void send(Envelope<?> envelope, Path path) {
    long number = announce(envelope);
    if (!world.has(envelope.to())
        || cuts.contains(new Link(envelope.from(), envelope.to()))
        || !world.addresses().leadToReceiver(envelope, path)) {
      lose(envelope, number);
    } else if (chance(Knob.LOSS) || !WorldLimits.carries(settings, envelope)) {
      world.log(() -> "lost: " + CommandArguments.withRoute(envelope));
      lose(envelope, number);
    } else if (chance(Knob.OLD)) {
      checkThatAMissingFieldIsRefused(CODEC.encode(envelope.message()));
      lose(envelope, number);
    } else {
      carry(envelope, path, number);
    }
  }

  /** Sends a message on its connection, if there is one. A loss resets the connection. */
  void send(Envelope<?> envelope, Optional<SimulatedConnection> connection) {
    long number = announce(envelope);
    if (connection.isEmpty()
        || !world.addresses().leadToReceiver(envelope, Path.LINK)
        || !WorldLimits.carries(settings, envelope)) {
      lose(envelope, number);
    } else if (chance(Knob.LOSS)) {
      world.log(() -> "reset: " + CommandArguments.withRoute(envelope));
      connection.get().close();
      lose(envelope, number);
    } else {
      byte[] frame = CODEC.encode(envelope.message());
      Runnable arrival = arrival(envelope, frame, Path.LINK, number);
      connection
          .get()
          .send(
              new SimulatedConnection.Transit(
                  envelope.message(), frame.length, arrival, () -> lose(envelope, number)));
    }
  }

  private void lose(Envelope<?> envelope, long number) {
    world.publish(observer -> observer.lost(envelope, number));
  }

  private Runnable arrival(Envelope<?> sent, byte[] frame, Path path, long number) {
    SimulatedReplica sender = world.replica(sent.from());
    int erasures = sender.erasures();
    return () -> {
      Optional<SimulatedProcess> receiver = world.replica(sent.to()).process();
      if (sender.erasures() > erasures || receiver.isEmpty()) {
        lose(sent, number);
      } else {
        Message message = CODEC.decode(frame);
        var read = new Envelope<>(sent.from(), sent.to(), sent.cluster(), sent.members(), message);
        receiver.get().receive(read, path, number);
      }
    };
  }

  private void carry(Envelope<?> sent, Path path, long number) {
    Runnable arrival = arrival(sent, CODEC.encode(sent.message()), path, number);
    long queued = sent.message() instanceof Message.Ping ? pingDelay : 0;
    world
        .timeline()
        .at(queued + (calm ? inOrder(sent) : world.timeline().now() + delay()), arrival);
    if (chance(Knob.DOUBLE)) {
      long late = random.nextBoolean() ? delay() : random.nextLong(MUCH_LATER);
      world.timeline().in(late, arrival);
    }
  }

  /** A link keeps the order of its messages, as TCP does. */
  private long inOrder(Envelope<?> envelope) {
    Link link = new Link(envelope.from(), envelope.to());
    long soonest = world.timeline().now() + 100 + random.nextLong(400);
    long arrival = Math.max(soonest, lastArrivals.getOrDefault(link, 0L) + 1);
    lastArrivals.put(link, arrival);
    return arrival;
  }

  private long delay() {
    long usual = settings.get(Knob.DELAY) + random.nextLong(settings.get(Knob.JITTER) + 1);
    return chance(Knob.LATE) ? usual * (2 + random.nextInt(49)) : usual;
  }

  /** The knob is a chance in a thousand. */
  private boolean chance(Knob knob) {
    return settings.is(knob) && !calm && random.nextInt(1_000) < settings.get(knob);
  }

  // ---------------------------------------------------------------- refused connections

  /**
   * In some worlds the links of other replicas notice at once that a process has ended. Seldom they
   * are wrong, and report a replica that lives.
   */
  void processEnded(ReplicaId gone) {
    if (settings.hasRefusals()) {
      reportRefusal(gone);
      if (refusals.nextInt(4) == 0) {
        reportRefusal(settings.replicas().get(refusals.nextInt(settings.replicas().size())));
      }
    }
  }

  private void reportRefusal(ReplicaId gone) {
    for (SimulatedReplica other : world.replicas()) {
      boolean notices = refusals.nextInt(3) > 0 && !cuts.contains(new Link(gone, other.self()));
      if (notices && !other.self().equals(gone)) {
        world
            .timeline()
            .in(
                refusals.nextLong(20_000),
                () -> other.process().ifPresent(up -> up.refusedBy(gone)));
      }
    }
  }

  // ---------------------------------------------------------------- frames of other versions

  /** A version that lacks a field sends the frame. The codec must not read the field as zero. */
  private void checkThatAMissingFieldIsRefused(byte[] frame) {
    byte[] old = withoutAField(frame);
    Message taken;
    try {
      taken = CODEC.decode(old);
    } catch (UncheckedIOException refused) {
      return;
    }
    Invariant.check(old.length == frame.length, "wire: a field is missing in %s", taken);
  }

  /** Short frames have fields without names: these lose the end of the last field. */
  private byte[] withoutAField(byte[] frame) {
    try {
      JsonNode tree = TREES.readTree(frame);
      if (!(tree.get(1) instanceof ObjectNode fields)) {
        return Arrays.copyOf(frame, frame.length - 1);
      }
      List<String> names = new ArrayList<>();
      fields.fieldNames().forEachRemaining(names::add);
      if (!names.isEmpty()) {
        fields.remove(names.get(random.nextInt(names.size())));
      }
      return names.isEmpty() ? frame : TREES.writeValueAsBytes(tree);
    } catch (IOException e) {
      throw new UncheckedIOException("not a frame", e);
    }
  }
}
