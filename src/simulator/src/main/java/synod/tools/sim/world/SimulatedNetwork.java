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
 * WorldSettings} say, and its links can be cut in each direction.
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
  private final TreeMap<ReplicaId, Long> lastInside = new TreeMap<>();
  private final TreeMap<Link, Long> lastArrivals = new TreeMap<>();
  private final TreeSet<Link> cuts = new TreeSet<>();
  private long messages;
  private boolean calm;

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

  /** From now on no message is lost, doubled or late, and no link is cut. */
  void calm() {
    calm = true;
    heal();
  }

  // ---------------------------------------------------------------- messages

  /** A replica with other members may send to a replica that is not in this world. */
  void send(Envelope<?> envelope) {
    long number = ++messages;
    if (envelope.message() instanceof Message.Change change) {
      world.proposed(Epoch.decode(change.epoch()));
    }
    world.publish(observer -> observer.sent(world.replica(envelope.from()), envelope, number));
    if (!world.has(envelope.to())
        || !world.replica(envelope.from()).checks().maySend(envelope)
        || cuts.contains(new Link(envelope.from(), envelope.to()))
        || !world.addresses().leadToReceiver(envelope)) {
      world.publish(observer -> observer.lost(envelope, number));
    } else if (envelope.message() instanceof Message.Timed timed) {
      deliverInside(envelope, number, world.timeline().now() + timed.afterMs() * 1_000);
    } else if (envelope.from().equals(envelope.to())) {
      sendInside(envelope, number);
    } else {
      sendOut(envelope, number);
    }
  }

  /** Gives a role of the replica a message that no role has sent, such as an operator's request. */
  public void inject(SimulatedReplica replica, Message message) {
    if (replica.isUp()) {
      Envelope<?> envelope = new Envelope<>(replica.self(), replica.self(), message);
      long number = ++messages;
      world.publish(observer -> observer.sent(replica, envelope, number));
      sendInside(envelope, number);
    }
  }

  /**
   * Messages between the roles of one replica are not lost or doubled, and stay in their order.
   * They are gone when the process ends.
   */
  private void sendInside(Envelope<?> envelope, long number) {
    long soonest = lastInside.getOrDefault(envelope.to(), 0L) + 1;
    long time = Math.max(soonest, world.timeline().now() + 1 + random.nextLong(30));
    lastInside.put(envelope.to(), time);
    deliverInside(envelope, number, time);
  }

  private void deliverInside(Envelope<?> envelope, long number, long time) {
    SimulatedReplica replica = world.replica(envelope.to());
    Optional<SimulatedProcess> process = replica.process();
    world
        .timeline()
        .at(
            time,
            () -> {
              if (replica.process().equals(process)) {
                replica.receive(envelope, number);
              } else {
                world.publish(observer -> observer.lost(envelope, number));
              }
            });
  }

  private void sendOut(Envelope<?> envelope, long number) {
    if (chance(Knob.LOSS) || !WorldLimits.carries(settings, envelope)) {
      world.log(() -> "lost: " + CommandArguments.withRoute(envelope));
      world.publish(observer -> observer.lost(envelope, number));
      return;
    }
    SimulatedPeerChecks checks = world.replica(envelope.from()).checks();
    byte[] frame = CODEC.encode(checks.withChecksum(envelope).message());
    if (chance(Knob.OLD)) {
      checkThatAMissingFieldIsRefused(frame);
      world.publish(observer -> observer.lost(envelope, number));
      return;
    }
    SimulatedReplica sender = world.replica(envelope.from());
    long cluster = checks.clusterId();
    long members = sender.mark();
    int erasures = sender.erasures();
    Runnable arrival =
        () -> {
          if (sender.erasures() > erasures) {
            world.publish(observer -> observer.lost(envelope, number));
            return;
          }
          Message message = CODEC.decode(frame);
          world
              .replica(envelope.to())
              .receive(
                  new Envelope<>(envelope.from(), envelope.to(), cluster, members, message),
                  number);
        };
    world.timeline().at(calm ? inOrder(envelope) : world.timeline().now() + delay(), arrival);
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
        world.timeline().in(refusals.nextLong(20_000), () -> inject(other, new Message.Gone(gone)));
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
