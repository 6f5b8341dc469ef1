package synod.replica;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.config.Settings;
import synod.diagnostics.Outages;
import synod.diagnostics.StatusBoard;
import synod.gateway.WriteBudget;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;
import synod.replica.figures.Gauges;
import synod.replica.hosting.Roles;
import synod.store.KvStateMachine;

/** Runs the periodic tasks of a replica. It runs on the event loop, with each tick of the roles. */
final class Housekeeping {
  private static final long RESOURCES_CHECK_MS = 100;

  /** How long links to former members are kept, so that they learn of their removal. */
  private static final long FAREWELL_MS = 3_000;

  /** The interval at which a replica syncs the slots that it has learned outside the quorum. */
  private static final long LEARNED_SYNC_MS = 1_000;

  /**
   * The interval between checks for expired keys, so that clients hear of an expiry within a
   * second. While a lock has waiters, each tick checks.
   */
  private static final long EXPIRY_CHECK_MS = 400;

  private final ReplicaParts parts;
  private final StatusBoard board;
  private final Roles roles;
  private final ReplicaHealth health;
  private final CutOffWatch cuts;
  private final BusyReplicas busy;
  private final PeerFlow flow;
  private final WriteBudget writes;
  private final Outages outages;
  private final IdleTicker ticker;
  private final CleanupDriver cleanup;
  private final Gauges.View view;

  /** The epoch whose members {@link #outages} monitors. */
  private Epoch followed;

  /**
   * The time in ms at which a tick noticed the current epoch. It is empty unless the links to
   * former members have yet to be dropped.
   */
  private OptionalLong enteredAt = OptionalLong.empty();

  private long resourcesCheckedAt;
  private long expiryCheckedAt;
  private long learnedSyncedAt;
  private long maxHistory;

  private record GaugesView(ReplicaParts parts, StatusBoard board, ReplicaHealth health)
      implements Gauges.View {
    @Override
    public List<ReplicaId> peers() {
      return parts.membership().others();
    }

    @Override
    public boolean reaches(ReplicaId peer) {
      return board.reaches(peer);
    }

    @Override
    public long waitsForDiskMs() {
      return health.waitsForDiskMs();
    }
  }

  Housekeeping(
      ReplicaParts parts,
      StatusBoard board,
      Roles roles,
      ReplicaHealth health,
      MessageRouter router) {
    this.parts = parts;
    this.board = board;
    this.roles = roles;
    this.health = health;
    this.cuts = new CutOffWatch(parts, board, router);
    this.view = new GaugesView(parts, board, health);
    this.busy = router.busyReplicas();
    this.flow = router.flow();
    this.writes = parts.writes();
    this.followed = parts.membership().epoch();
    long now = parts.loop().nowMs();
    Settings.Liveness liveness = parts.settings().liveness();
    this.outages =
        new Outages(
            parts.membership().others(),
            followed.voters(),
            liveness.suspect(),
            now,
            Housekeeping::log);
    IdleTicker.Timer timer = IdleTicker.Timer.of(parts.loop());
    this.ticker =
        new IdleTicker(timer, IdleTicker.Pace.of(liveness), this::hasUnfinishedWork, this::tick);
    this.cleanup = new CleanupDriver(timer, parts.storage().machine(), this::askForEmptySlot);
    this.resourcesCheckedAt = now - RESOURCES_CHECK_MS;
    this.expiryCheckedAt = now - EXPIRY_CHECK_MS;
    this.learnedSyncedAt = now - LEARNED_SYNC_MS;
  }

  IdleTicker ticker() {
    return ticker;
  }

  WriteBudget writes() {
    return writes;
  }

  CutOffWatch cuts() {
    return cuts;
  }

  void appliesLongSlot() {
    parts.wakeup().works(parts.loop().now());
    outages.appliesLongSlot();
    health.appliesLongSlot();
    parts.gauges().appliesLongSlot();
  }

  private boolean hasUnfinishedWork() {
    return lacksLeader() || board.openSlots() > 0 || parts.isWakingUp();
  }

  /**
   * Returns whether this replica is a member and knows no leader. A replica that was removed hears
   * of no leader, and needs none.
   */
  private boolean lacksLeader() {
    return board.leader().isEmpty() && parts.membership().isMember();
  }

  private void tick() {
    long now = parts.loop().nowMs();
    parts.wakeup().tick(parts.loop().now());
    if (parts.gauges().tick(ticker.interval(), view)) {
      health.checkBottleneck(parts.gauges().figures(), writes.isOverloaded());
    }
    flow.tick();
    roles.tick();
    health.checkPauses();
    cuts.check(now);
    writes.tick(cuts.lacksQuorum());
    health.checkLeader(
        !parts.checks().isDiverged() && lacksLeader() && parts.storage().machine().applied() > 0,
        cuts::tooManyHaveEnded);
    if (now - resourcesCheckedAt > RESOURCES_CHECK_MS) {
      resourcesCheckedAt = now;
      health.checkResources();
      limitHistory();
      parts.checks().report();
    }
    if (now - learnedSyncedAt > LEARNED_SYNC_MS) {
      learnedSyncedAt = now;
      parts.storage().disk().syncLearned();
    }
    if (now - expiryCheckedAt > EXPIRY_CHECK_MS || parts.storage().machine().lockWaiters() > 0) {
      expiryCheckedAt = now;
      if (needsCleanup()) {
        cleanup.hurry();
      }
    }
    followMembers(now);
    checkOutages(now);
  }

  /**
   * Returns whether this replica leads and should ask for an empty slot. It should if a key, or a
   * session that holds blocking pops, is due to expire, or if the state has a backlog of deferred
   * work. Only a slot removes these, and an idle cluster chooses no slot for seconds.
   */
  private boolean needsCleanup() {
    long now = parts.storage().clock().time();
    KvStateMachine machine = parts.storage().machine();
    return board.leader().equals(Optional.of(parts.self()))
        && (machine.nextExpiry() < now || machine.hasDueHolder(now) || machine.hasBacklog());
  }

  /**
   * Updates the size limit of the change history, which shrinks when a growing state needs the
   * heap.
   */
  private void limitHistory() {
    long limit = parts.maxHistory();
    if (limit != maxHistory) {
      maxHistory = limit;
      parts.storage().machine().changes().limitTo(limit);
    }
  }

  private void askForEmptySlot() {
    roles
        .proposer()
        .tell(new Envelope<>(parts.self(), parts.self(), new Message.Submit(Bytes.EMPTY)));
  }

  private void followMembers(long now) {
    if (!followed.equals(parts.membership().epoch())) {
      followed = parts.membership().epoch();
      outages.follow(parts.membership().others(), followed.voters(), now);
      enteredAt = OptionalLong.of(now);
    }
    if (enteredAt.isPresent() && now - enteredAt.getAsLong() > FAREWELL_MS) {
      enteredAt = OptionalLong.empty();
      parts.membership().forgetFormerMembers();
    }
  }

  private void checkOutages(long now) {
    // A replica that is no member, or is diverged, hears no answers to its pings.
    boolean isAnswered = parts.membership().isMember() && !parts.checks().isDiverged();
    outages.excuse(busy);
    outages.check(now, peer -> !isAnswered || board.reaches(peer), health.waitsForDiskMs());
  }

  private static void log(boolean begins, String text) {
    Logger log = LoggerFactory.getLogger(Outages.class);
    if (begins) {
      log.warn("{}", text);
    } else {
      log.info("{}", text);
    }
  }
}
