package synod.replica;

import synod.config.Settings;
import synod.gateway.Capacities;
import synod.gateway.WriteBudget;
import synod.heap.Accounts;
import synod.heap.HeapPlan;
import synod.paxos.ReplicaId;
import synod.paxos.lease.ReadLease;
import synod.replica.api.Wakeup;
import synod.replica.figures.Gauges;
import synod.replica.peers.Membership;
import synod.replica.peers.PeerChecks;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.replica.resources.OwnCapacity;
import synod.store.KvStateMachine;
import synod.transport.EventLoop;

/** The parts of a replica that most others need. {@link ReplicaAssembly} makes the rest. */
record ReplicaParts(
    ReplicaId self,
    Platform platform,
    Membership membership,
    PeerChecks checks,
    ReadLease lease,
    OwnCapacity capacity,
    Accounts accounts,
    Wakeup wakeup,
    WriteBudget writes,
    Gauges gauges) {
  static ReplicaParts of(ReplicaId self, Settings settings, Platform platform) {
    ReplicaStorage storage = platform.storage();
    KvStateMachine machine = storage.machine();
    Membership membership = new Membership(self, settings, storage);
    return new ReplicaParts(
        self,
        platform,
        membership,
        new PeerChecks(self, storage, membership, platform.loop()),
        new ReadLease(storage.clock().source(), machine::applied, machine::begun),
        new OwnCapacity(settings, platform.heap()),
        new Accounts(() -> heapPlan(platform).clients()),
        new Wakeup(settings.liveness().suspect(), platform.loop()::cpuTime),
        new WriteBudget(platform.loop()::nowMs, () -> platform.loop().cpuTime() / 1_000_000),
        new Gauges(platform.loop(), storage));
  }

  private static HeapPlan heapPlan(Platform platform) {
    KvStateMachine machine = platform.storage().machine();
    return new HeapPlan(platform.heap(), machine.memory(), machine.changes().memory());
  }

  /** The present limit of the change history, in bytes. */
  long maxHistory() {
    return Math.min(settings().commands().maxHistory(), heapPlan(platform).maxHistory());
  }

  ReplicaStorage storage() {
    return platform.storage();
  }

  EventLoop loop() {
    return platform.loop();
  }

  boolean isWakingUp() {
    return wakeup.isInProgress(loop().now());
  }

  /** Whether the local state has a level that this process serves. The level never falls. */
  boolean hasServedLevel() {
    return storage().machine().level() >= platform().hooks().levels().oldest();
  }

  /** The configuration with the current members. */
  Settings settings() {
    return membership.settings();
  }

  /** Returns the size limits of this process, and those that the members have announced. */
  Capacities capacities() {
    return new Capacities(capacity::get, storage().machine()::capacities);
  }
}
