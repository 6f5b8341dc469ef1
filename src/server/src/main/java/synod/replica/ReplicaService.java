package synod.replica;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.diagnostics.BackupState;
import synod.diagnostics.Bottleneck;
import synod.diagnostics.Contact;
import synod.diagnostics.Entry;
import synod.diagnostics.Events;
import synod.diagnostics.Fact;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.LogLine;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.StatusBoard;
import synod.diagnostics.Subscription;
import synod.diagnostics.TakeoverOutcome;
import synod.diagnostics.Upkeep;
import synod.gateway.ChangeOutcome;
import synod.gateway.Confirmation;
import synod.gateway.PiggybackedReads;
import synod.gateway.WriteBudget;
import synod.heap.Accounts;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.BackupSource;
import synod.replica.api.Replica;
import synod.replica.api.Wakeup;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.GatheredRequests;
import synod.replica.hosting.Roles;
import synod.replica.platform.ReplicaStorage;
import synod.replica.resources.DiskGuard;
import synod.replica.resources.Growth;
import synod.store.Audit;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.events.ChangeHistory;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.tables.StateSummary;

/** Answers the requests of the server. Commands and reads go to the gateway. */
final class ReplicaService implements Replica, AutoCloseable {
  /**
   * How long a takeover may last before its outcome is reported as unknown. The elector answers in
   * half of this time, unless it crashes and forgets the request.
   */
  private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(10);

  private final ReplicaParts parts;
  private final ReplicaStorage storage;
  private final KvStateMachine machine;
  private final AppliedLog log;
  private final Events events;
  private final StatusBoard board;
  private final FlightRecorder recorder;
  private final MessageRouter router;
  private final Roles roles;
  private final GatheredRequests requests;
  private final WriteBudget writes;
  private final IdleTicker ticker;
  private final DiskGuard space;
  private final ReplicaHealth health;
  private final StoreReader reader;
  private final StateVerifier verifier;
  private final CutOffWatch cuts;
  private final StatusReport status;
  private final SnapshotRequests copies;
  private volatile Duration syncDelay = Duration.ZERO;

  ReplicaService(
      ReplicaParts parts,
      Events events,
      MessageRouter router,
      Roles roles,
      Housekeeping timers,
      ReplicaHealth health) {
    this.parts = parts;
    this.storage = parts.storage();
    this.machine = storage.machine();
    this.log = new AppliedLog(storage.journal(), machine);
    this.events = events;
    this.board = events.board();
    this.recorder = events.recorder();
    this.router = router;
    this.roles = roles;
    this.requests = new GatheredRequests(roles.gateway()::tell);
    this.writes = timers.writes();
    this.ticker = timers.ticker();
    this.health = health;
    this.space = health.guard();
    this.reader = machine.reader(this::age);
    this.verifier =
        new StateVerifier(machine, parts.loop().worker("audit"), parts.platform().fatal());
    this.cuts = timers.cuts();
    this.status = new StatusReport(parts, board, router, health);
    this.copies = new SnapshotRequests(parts);
    machine.follow(new ScriptLog());
    machine.follow(verifier);
  }

  @Override
  public ReplicaId self() {
    return parts.self();
  }

  // ---------------------------------------------------------------- clients

  @Override
  public void write(Command command, PiggybackedReads piggybacked, Consumer<Outcome> then) {
    // A former member still reports its last deliveries. Otherwise those jobs would be repeated.
    boolean isReport = command instanceof Command.OfPops.Report && !parts.checks().isDiverged();
    if (!isReport && refusesAll(then)) {
      return;
    }
    Optional<NotDone> refusal = shortage(command);
    Optional<Command> admitted =
        refusal.isEmpty()
            ? Optional.of(command)
            : SessionRequest.Refuse.inPlaceOf(command, refusal.get());
    if (admitted.isPresent()) {
      ticker.wake();
      long number = writes.begin(CommandCodec.size(admitted.get()));
      Consumer<Outcome> end =
          outcome -> {
            writes.end(number, outcome);
            then.accept(firstOutcome(command, outcome));
          };
      requests.add(new ControlMessage.Write(admitted.get(), piggybacked, end));
    } else {
      then.accept(firstOutcome(command, refusal.orElseThrow()));
    }
  }

  /**
   * Returns a refusal if this replica lacks the disk space or the memory for the command, and empty
   * otherwise.
   */
  private Optional<NotDone> shortage(Command command) {
    Optional<NotDone> found = space.refusal(command);
    found = found.isPresent() ? found : health.largeWrites().refusal(command);
    boolean isExempt =
        found.isPresent()
            && found.get().cause() != Cause.DISK_FULL
            && Growth.addsNothing(command, machine);
    return isExempt ? Optional.empty() : found;
  }

  /** Refuses the request and returns true if this replica is diverged or is not a member. */
  private boolean refusesAll(Consumer<Outcome> then) {
    boolean isDiverged = parts.checks().isDiverged();
    boolean refuses = isDiverged || !parts.membership().isMember();
    if (refuses) {
      then.accept(NotDone.of(isDiverged ? Cause.DIVERGED : Cause.NO_MEMBER));
    }
    return refuses;
  }

  /**
   * Replaces the failure of a retried command by its original answer, if the local state has saved
   * one. The log may fail to recognise a transaction whose hash included its limits.
   */
  private Outcome firstOutcome(Command command, Outcome outcome) {
    return outcome instanceof Outcome.Done done && !isUnrecognised(done.answer())
        ? outcome
        : machine.firstAnswer(command).<Outcome>map(Outcome.Done::new).orElse(outcome);
  }

  private static boolean isUnrecognised(Answer answer) {
    return answer instanceof SessionAnswer.Refusal refusal
        && (refusal.reason() == Reason.OTHER_COMMAND || refusal.reason() == Reason.UNPROVEN);
  }

  @Override
  public void read(Consumer<Outcome> then) {
    catchUp(parts.hasServedLevel() ? then : outcome -> then.accept(refuseAtOldLevel(outcome)));
  }

  /** Only a confirmed read tells an old level of the cluster from a replica that is behind. */
  private Outcome refuseAtOldLevel(Outcome ofRead) {
    return ofRead instanceof Outcome.Done && !parts.hasServedLevel()
        ? NotDone.of(Cause.OLD_LEVEL)
        : ofRead;
  }

  @Override
  public void catchUp(Consumer<Outcome> then) {
    if (refusesAll(then)) {
      return;
    }
    if (parts.lease().allowsRead()) {
      then.accept(Confirmation.at(storage.clock().time()));
      return;
    }
    ticker.wake();
    requests.add(new ControlMessage.Read(then));
  }

  @Override
  public void readAfterSlot(Consumer<Outcome> then) {
    if (!refusesAll(then)) {
      ticker.wake();
      requests.add(new ControlMessage.ReadAfterSlot(then));
    }
  }

  @Override
  public SessionRequest.Limits sessionLimits() {
    return parts.settings().sessions().limits();
  }

  @Override
  public long heap() {
    return parts.platform().heap();
  }

  @Override
  public WriteBudget writeBudget() {
    return writes;
  }

  @Override
  public Accounts accounts() {
    return parts.accounts();
  }

  @Override
  public Command.SpacePressure pressure() {
    return space.pressure();
  }

  @Override
  public Subscription followStore(KvStateMachine.ApplyListener listener) {
    machine.follow(listener);
    return () -> machine.unfollow(listener);
  }

  @Override
  public void announce(Message.Backlog backlog) {
    members().ids().stream()
        .filter(member -> !member.equals(self()))
        .forEach(peer -> router.send(new Envelope<>(self(), peer, backlog)));
  }

  @Override
  public Subscription followBacklogs(BiConsumer<ReplicaId, Message.Backlog> listener) {
    router.followBacklogs(listener);
    return () -> router.followBacklogs((peer, backlog) -> {});
  }

  @Override
  public void measureWith(KvStateMachine.Meter meter) {
    machine.measureWith(meter);
  }

  @Override
  public ChangeHistory changes() {
    return machine.changes();
  }

  @Override
  public StoreReader state() {
    return reader;
  }

  @Override
  public long age(StateSummary state) {
    return storage.clock().since(state.time(), state.timeOfDay());
  }

  // ---------------------------------------------------------------- status

  @Override
  public Optional<ReplicaId> leader() {
    return board.leader();
  }

  @Override
  public Subscription followLeader(Runnable listener) {
    return events.followLeader(listener);
  }

  @Override
  public Contact contact() {
    return cuts.contact();
  }

  @Override
  public boolean lacksQuorum() {
    return cuts.lacksQuorum();
  }

  @Override
  public Subscription followCuts(Runnable listener) {
    return cuts.follow(listener);
  }

  @Override
  public void giveUpPending() {
    roles.gateway().tell(new ControlMessage.GiveUp());
  }

  @Override
  public Wakeup wakeup() {
    return parts.wakeup();
  }

  @Override
  public Status status() {
    return status.now();
  }

  @Override
  public Figures figures() {
    return parts.gauges().figures();
  }

  @Override
  public Optional<Bottleneck> bottleneck() {
    return health.bottleneck();
  }

  @Override
  public long clusterId() {
    return parts.checks().clusterId();
  }

  @Override
  public List<ReplicaId> minMemory() {
    return machine.capacities().minMemory();
  }

  @Override
  public Epoch.Announced announced(Epoch.Member member) {
    return parts.membership().configured().announced(member);
  }

  @Override
  public LeaseUse leaseUse() {
    return new LeaseUse(parts.lease().remainingMs(), parts.lease().reads());
  }

  @Override
  public void watchClientCertificate(Supplier<Instant> expiry) {
    health.watchClientCertificate(expiry);
  }

  @Override
  public Upkeep upkeep() {
    return health.upkeep();
  }

  @Override
  public Optional<BackupState> backupState() {
    return health.backupState();
  }

  @Override
  public FlightRecorder flightRecorder() {
    return recorder;
  }

  @Override
  public Subscription follow(Consumer<Fact.Happened> listener) {
    return events.follow(listener);
  }

  @Override
  public Subscription trace(Consumer<Entry> listener) {
    return router.trace().follow(listener);
  }

  // ---------------------------------------------------------------- log and state

  @Override
  public List<LogLine> log(long from, int count) {
    return log.lines(from, count);
  }

  @Override
  public Optional<Batch> applied(long slot) {
    return log.batch(slot);
  }

  @Override
  public List<StateSummary> summaries(long from, int count) {
    return machine.summaries(from, count);
  }

  @Override
  public void audit(Consumer<Audit> then) {
    verifier.audit(then);
  }

  @Override
  public void snapshot(Consumer<CopyResult> then) {
    copies.snapshot(then);
  }

  @Override
  public void backup(Path to, Consumer<CopyResult> then) {
    copies.backup(to, then);
  }

  @Override
  public BackupSource backupSource() {
    return copies.source();
  }

  // ---------------------------------------------------------------- members

  @Override
  public int level() {
    return machine.level();
  }

  @Override
  public long applied() {
    return machine.applied();
  }

  @Override
  public Epoch members() {
    return parts.membership().epoch();
  }

  @Override
  public Map<ReplicaId, Epoch.Address> newcomers() {
    return router.newcomers();
  }

  @Override
  public List<ReplicaId> unprovenMembers() {
    return parts.membership().others().stream().filter(router::wouldRefuseWithPassword).toList();
  }

  @Override
  public void change(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then) {
    ticker.wake();
    roles.gateway().tell(new ControlMessage.ChangeMembers(wanted, needed, then));
  }

  // ---------------------------------------------------------------- operations

  @Override
  public void crash(RoleName role) {
    ticker.wake();
    roles.crash(role, "crashed on purpose");
  }

  @Override
  public void repair(Runnable then) {
    storage
        .disk()
        .askForRepair(() -> {
          then.run();
          parts
              .platform()
              .fatal()
              .accept("exits for its repair: start it again, and it copies the state from a peer");
        });
  }

  @Override
  public void cut(ReplicaId peer) {
    router.cut(peer);
  }

  @Override
  public void heal(ReplicaId peer) {
    router.heal(peer);
    ticker.run(cuts::healed);
  }

  @Override
  public void delaySyncs(Duration delay) {
    syncDelay = delay;
    storage.disk().delaySyncs(delay);
  }

  @Override
  public Duration syncDelay() {
    return syncDelay;
  }

  @Override
  public void healAll() {
    delaySyncs(Duration.ZERO);
    router.healAll();
    ticker.run(cuts::healed);
  }

  @Override
  public void elect() {
    ticker.wake();
    roles.elector().tell(new Envelope<>(self(), self(), new Message.Elect()));
  }

  @Override
  public void lead(Consumer<TakeoverOutcome> then) {
    CompletableFuture<TakeoverOutcome> end = events.nextTakeover();
    parts.loop().after(TAKEOVER_TIMEOUT, () -> end.complete(new TakeoverOutcome.Unknown()));
    var _ = end.thenAccept(then);
    ticker.wake();
    roles.elector().tell(new Envelope<>(self(), self(), new Message.TakeOver()));
  }

  @Override
  public void close() {
    verifier.close();
  }
}
