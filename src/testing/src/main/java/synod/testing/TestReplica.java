package synod.testing;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.LogLine;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.StatusBoard;
import synod.diagnostics.Subscription;
import synod.diagnostics.TakeoverOutcome;
import synod.gateway.ChangeOutcome;
import synod.gateway.Riders;
import synod.heap.Accounts;
import synod.heap.HeapPlan;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.AppliedLog;
import synod.replica.api.Replica;
import synod.store.Audit;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.keys.ChangeHistory;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;
import synod.store.tables.StateSummary;

/** What the server sees of a {@link ReplicaInMemory}. */
final class TestReplica implements Replica {
  private static final String FIXED = "a store for tests keeps its members";
  private static final String NO_DISK = "a store for tests has no disk";

  private final ReplicaId self;
  private final ReplicaInMemory process;
  private final TestNetwork network;
  private final AppliedLog log;
  private final Accounts accounts;
  private final long startedAt = System.nanoTime();

  TestReplica(ReplicaId self, ReplicaInMemory process, TestNetwork network) {
    this.self = self;
    this.process = process;
    this.network = network;
    this.log = new AppliedLog(process.journal(), process.machine());
    this.accounts =
        new Accounts(
            () ->
                new HeapPlan(Runtime.getRuntime().maxMemory(), process.machine().memory())
                    .clients());
  }

  @Override
  public ReplicaId self() {
    return self;
  }

  private KvStateMachine machine() {
    return process.machine();
  }

  // ---------------------------------------------------------------- clients

  @Override
  public void write(Command command, Riders riders, Consumer<Outcome> then) {
    network.now(
        () -> process.write(command, riders, outcome -> then.accept(first(command, outcome))));
  }

  /** A repeat that did not reach the log gets the first answer all the same. */
  private Outcome first(Command command, Outcome outcome) {
    return outcome instanceof Outcome.Done
        ? outcome
        : machine().firstAnswer(command).<Outcome>map(Outcome.Done::new).orElse(outcome);
  }

  @Override
  public void read(Consumer<Outcome> then) {
    network.now(() -> process.read(then));
  }

  @Override
  public void readAfterSlot(Consumer<Outcome> then) {
    network.now(() -> process.readAfterSlot(then));
  }

  @Override
  public SessionRequest.Limits sessionLimits() {
    return ReplicaInMemory.SESSIONS;
  }

  @Override
  public StoreReader state() {
    return machine().reader(this::age);
  }

  @Override
  public long age(StateSummary state) {
    return process.logClock().since(state.time(), state.timeOfDay());
  }

  @Override
  public Accounts accounts() {
    return accounts;
  }

  @Override
  public Command.Room room() {
    return Command.Room.FREE;
  }

  @Override
  public Subscription followStore(KvStateMachine.Follower follower) {
    machine().follow(follower);
    return () -> machine().unfollow(follower);
  }

  @Override
  public void measureWith(KvStateMachine.Meter meter) {
    machine().measureWith(meter);
  }

  @Override
  public ChangeHistory changes() {
    return machine().changes();
  }

  // ---------------------------------------------------------------- status

  @Override
  public Optional<ReplicaId> leader() {
    return process.board().leader();
  }

  @Override
  public Subscription followLeader(Runnable follower) {
    return process.events().followLeader(follower);
  }

  @Override
  public Status status() {
    StateSummary state = machine().summary();
    StatusBoard board = process.board();
    return new Status(
        self,
        board.leader(),
        board.ballot(),
        board.roles(),
        board.promised(),
        Math.max(board.chosen(), state.applied()),
        state.applied(),
        board.openSlots(),
        state.chain(),
        state.keys(),
        state.wholeDigest(),
        members().members().stream().map(this::peer).toList(),
        process.incarnation(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt),
        board.commands(),
        members().quorums(),
        List.copyOf(process.cut()),
        board.clock(),
        "right",
        new Status.Resources(machine().memory(), Runtime.getRuntime().maxMemory(), "right", "", ""),
        Map.of(),
        Status.Comparison.EQUAL);
  }

  private Status.Peer peer(Epoch.Member member) {
    Epoch.Address address = member.address();
    boolean reaches = process.board().reaches(member.id());
    return new Status.Peer(
        member.id(), address.host(), address.clientPort(), reaches, reaches ? "up" : "unreachable");
  }

  @Override
  public FlightRecorder flightRecorder() {
    return process.events().recorder();
  }

  @Override
  public Subscription follow(Consumer<Fact.Happened> listener) {
    return process.events().follow(listener);
  }

  /** Nothing is traced. */
  @Override
  public Subscription trace(Consumer<Entry> listener) {
    return () -> {};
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
    return machine().summaries(from, count);
  }

  @Override
  public void audit(Consumer<Audit> then) {
    then.accept(machine().audit());
  }

  @Override
  public void snapshot(Consumer<CopyResult> then) {
    then.accept(new CopyResult.Refused(NO_DISK));
  }

  @Override
  public void backup(Path to, Consumer<CopyResult> then) {
    then.accept(new CopyResult.Refused(NO_DISK));
  }

  // ---------------------------------------------------------------- members

  @Override
  public int level() {
    return process.level();
  }

  @Override
  public Epoch members() {
    return process.epoch();
  }

  @Override
  public Map<ReplicaId, Epoch.Address> newcomers() {
    return Map.of();
  }

  @Override
  public void change(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then) {
    then.accept(new ChangeOutcome.NotDone(ChangeOutcome.Cause.UNAVAILABLE, FIXED));
  }

  // ---------------------------------------------------------------- operations

  @Override
  public void crash(RoleName role) {
    network.later(() -> process.crash(role));
  }

  @Override
  public void repair(Runnable then) {
    throw new IllegalStateException(FIXED);
  }

  @Override
  public void cut(ReplicaId peer) {
    process.cut().add(peer);
  }

  @Override
  public void heal(ReplicaId peer) {
    process.cut().removeIf(peer::equals);
  }

  @Override
  public void healAll() {
    process.cut().clear();
  }

  @Override
  public void elect() {
    process.tell(new Message.Elect());
  }

  @Override
  public void lead(Consumer<TakeoverOutcome> then) {
    process.events().awaitTakeover(then);
    process.tell(new Message.TakeOver());
  }
}
