package synod.testing;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.transport.EventLoopThread;

/**
 * Carries the messages between the replicas of a store, and drives them. All that happens in a
 * store happens on its one thread.
 */
final class TestNetwork implements Network {
  private static final Duration TICK = Duration.ofMillis(20);

  private final EventLoopThread loop;
  private final Epoch epoch;
  private final TestClock time;
  private final Map<ReplicaId, ReplicaInMemory> running = new TreeMap<>();
  private boolean isOver;

  TestNetwork(EventLoopThread loop, Epoch epoch, TestClock time) {
    this.loop = loop;
    this.epoch = epoch;
    this.time = time;
    tickLater();
  }

  Epoch epoch() {
    return epoch;
  }

  TestClock time() {
    return time;
  }

  /** Runs a step at once if the caller is on the thread of the store. */
  void now(Runnable step) {
    loop.run(step);
  }

  /** Runs a step after those that wait already. */
  void later(Runnable step) {
    loop.executor().execute(step);
  }

  private void tick() {
    if (!isOver) {
      time.tick();
      running.values().forEach(ReplicaInMemory::tick);
      tickLater();
    }
  }

  private void tickLater() {
    var unused = loop.after(TICK, this::tick);
  }

  void end() {
    isOver = true;
  }

  void start(Map<ReplicaId, ReplicaInMemory> processes) {
    running.putAll(processes);
    processes.values().forEach(ReplicaInMemory::start);
  }

  /** As the system of a dead process does, it tells the others that nobody listens there. */
  void stop(ReplicaId id) {
    Optional.ofNullable(running.remove(id)).ifPresent(ReplicaInMemory::stop);
    running.values().forEach(other -> other.tell(new Message.Gone(id)));
  }

  @Override
  public void send(Envelope<?> envelope) {
    later(() -> deliver(envelope));
  }

  private void deliver(Envelope<?> envelope) {
    ReplicaInMemory sender = running.get(envelope.from());
    ReplicaInMemory receiver = running.get(envelope.to());
    if (sender != null
        && receiver != null
        && !sender.hasCut(envelope.to())
        && !receiver.hasCut(envelope.from())) {
      receiver.receive(envelope);
    }
  }
}
