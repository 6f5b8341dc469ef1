package synod.testing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.config.Settings;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.time.TimeOfDay;
import synod.replica.hosting.Mailbox;
import synod.replica.platform.Links;
import synod.transport.EventLoop;
import synod.transport.TcpNetwork;

/** Carries the messages between the replicas of a store. Only their one thread uses it. */
final class TestNetwork implements Links {
  private final EventLoop loop;
  private final Settings settings;
  private final Map<ReplicaId, Port> listening = new TreeMap<>();

  private record Port(TcpNetwork.Listener listener, Mailbox<Message.ToElector> elector) {}

  TestNetwork(EventLoop loop, Settings settings) {
    this.loop = loop;
    this.settings = settings;
  }

  void open(ReplicaId id, TcpNetwork.Listener listener, Mailbox<Message.ToElector> elector) {
    listening.put(id, new Port(listener, elector));
  }

  /** As the machine of a dead process does, it tells the others that nobody listens there. */
  void close(ReplicaId id) {
    listening.remove(id);
    listening.values().forEach(other -> other.listener().stopped(id));
  }

  @Override
  public void send(Envelope<?> envelope) {
    deliver(envelope, port -> port.listener().received(withoutTimeOfDay(envelope), 0, 0));
  }

  @Override
  public void sendToElector(Envelope<Message.ToElector> envelope) {
    deliver(envelope, port -> port.elector().tell(envelope));
  }

  /**
   * The replicas share one wall clock, and must not compare readings of it. After a test has moved
   * the clock, a majority of older readings would set the time of day back.
   */
  private static Envelope<?> withoutTimeOfDay(Envelope<?> envelope) {
    return envelope.message() instanceof Message.Pong pong
        ? envelope.with(new Message.Pong(pong.at(), TimeOfDay.UNKNOWN))
        : envelope;
  }

  private void deliver(Envelope<?> envelope, Consumer<Port> arrival) {
    loop.post(() -> {
      Port port = listening.get(envelope.to());
      if (port != null && listening.containsKey(envelope.from())) {
        arrival.accept(port);
      }
    });
  }

  @Override
  public boolean hasEnded(ReplicaId peer) {
    return !listening.containsKey(peer);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return settings.member(replica).map(Settings.Member::address).stream().toList();
  }
}
