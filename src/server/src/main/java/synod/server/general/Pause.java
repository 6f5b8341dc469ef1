package synod.server.general;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.script.ReadOnlyScripts;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Hold;
import synod.server.call.Holds;
import synod.server.call.Outcomes;
import synod.server.call.PausedWrites;
import synod.server.call.StoreEvents;
import synod.server.call.WaitReason;
import synod.store.keys.ClientOrders;
import synod.store.log.Command;
import synod.store.log.Command.OfClients;
import synod.store.log.Outcome;
import synod.transport.EventLoop;

/**
 * Holds back the requests of clients for a time: {@code CLIENT PAUSE}. As in Redis, a later pause
 * neither shortens nor loosens an earlier one.
 *
 * <p>The pause is in the state ({@link ClientOrders}), and runs by the time of the log. It is first
 * announced, so that all replicas hold new writes while those in flight end. Then it is enforced,
 * and its caller gets the reply. A write that has started and not ended by then waits in {@link
 * PausedWrites}.
 */
public final class Pause implements Hold, StoreEvents.Listener {
  static final long MAX_MS = TimeUnit.DAYS.toMillis(365);

  /** The time that other replicas get to obey an order, and to end their writes in flight. */
  private static final Duration NOTICE = Duration.ofMillis(100);

  /** The pause is enforced after this many notices, even if {@link #exempt} clients remain. */
  private static final int MAX_NOTICES = 20;

  private final Holds holds;
  private final ReplicatedStore store;
  private final BooleanSupplier lacksQuorum;
  private final EventLoop loop;
  private final Connections connections;
  private final ClientOrders orders;
  private final PausedWrites startedWrites;

  /**
   * The ids of the clients that had left before the pause began. Redis would have run their
   * requests by then, so the pause does not drop them, and holds their writes only once it is
   * enforced.
   */
  private final Set<Long> exempt = new HashSet<>();

  private Optional<ClientOrders.Pause> ofCluster = Optional.empty();

  /** Present during a pause. */
  private Optional<EventLoop.Timer> expectedEnd = Optional.empty();

  /** As in Redis, {@code PUBLISH} counts as a write, and so does a script that may write. */
  private boolean mayWrite(Call call) {
    if (call.has(Trait.RUNS_QUEUED)) {
      return call.client().transaction().calls().stream().anyMatch(this::isWriteOfStore);
    }
    return writes(call.command().usage(), call.arguments());
  }

  private boolean isWriteOfStore(List<Bytes> request) {
    return writes(RedisCommands.find(new Arguments(request)).orElseThrow().usage(), request);
  }

  private boolean writes(Usage usage, List<Bytes> request) {
    return usage.kind().isWrite()
        && !store
            .state()
            .inspect(0, keys -> ReadOnlyScripts.includes(new Arguments(request), keys));
  }

  /** {@code holds} contains this one during a pause. */
  public Pause(
      Holds holds,
      ReplicatedStore store,
      BooleanSupplier lacksQuorum,
      EventLoop loop,
      Connections connections) {
    this.lacksQuorum = lacksQuorum;
    this.store = store;
    this.loop = loop;
    this.orders = new ClientOrders(name -> store.state().setting(name));
    this.holds = holds;
    this.connections = connections;
    this.startedWrites = new PausedWrites(store, this::holdsStarted, this::hasLeftInPause);
  }

  public PausedWrites writes() {
    return startedWrites;
  }

  private boolean holdsStarted(Command write) {
    return ofCluster.isPresent()
        && ofCluster.get().isEnforced()
        && holdsRequests()
        && write.calls().stream().anyMatch(this::isPausedWrite);
  }

  private boolean isPausedWrite(List<Bytes> request) {
    return RedisCommands.find(new Arguments(request))
        .filter(known -> writes(known.usage(), request) && !known.usage().has(Trait.PASSES_PAUSE))
        .isPresent();
  }

  private boolean hasLeftInPause(Connection connection) {
    return connection.state().hasEnded() && !exempt.contains(connection.client().id());
  }

  @Override
  public WaitReason reasonToWait(Call call) {
    return admits(call) ? WaitReason.NONE : WaitReason.CLIENT_PAUSE;
  }

  private boolean admits(Call call) {
    return call.answered()
        || passes(call)
        || (isOfWrites() && !mayWrite(call))
        || exempt.contains(call.client().id())
        || !holdsRequests();
  }

  /** Without a quorum the time of the log stands still, and a request could wait for good. */
  private boolean holdsRequests() {
    return remainingMs() > 0 && !lacksQuorum.getAsBoolean();
  }

  /** The commands that show or end a pause are never held. */
  private static boolean passes(Call call) {
    return call.has(Trait.PASSES_PAUSE)
        || (call.kind() == Kind.LOCAL && call.command().name().startsWith("synod|"));
  }

  /** Names the pause in the status of this replica; empty if there is none. */
  String describe() {
    long left = remainingMs();
    if (left <= 0) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "%s of its clients wait for another %d s, as CLIENT PAUSE asked for; CLIENT UNPAUSE"
            + " ends that",
        isOfWrites() ? "writes" : "all commands",
        TimeUnit.MILLISECONDS.toSeconds(left - 1));
  }

  private long remainingMs() {
    return ofCluster.map(pause -> pause.until() - store.state().time()).orElse(0L);
  }

  boolean isOfWrites() {
    return ofCluster.map(ClientOrders.Pause::isOfWrites).orElse(true);
  }

  // ---------------------------------------------------------------- commands

  /** Answers the call once the pause holds. {@code ms}: from 0 to {@link #MAX_MS}. */
  void begin(Call call, long ms, boolean onlyWrites) {
    var announced = new OfClients.Pause(ms + NOTICE.toMillis(), onlyWrites, false);
    var enforced = new OfClients.Pause(ms, onlyWrites, true);
    announce(store, announced, call, () -> enforce(enforced, call, 1));
  }

  /** Writes an order, and goes on when the replicas that follow the log have had time for it. */
  static void announce(ReplicatedStore store, OfClients order, Call call, Runnable then) {
    // A follower may hear only with the next slot that this one is chosen.
    Consumer<Outcome> afterNextSlot = Outcomes.ifDone(call, slot -> call.after(NOTICE, then));
    store.write(order, Outcomes.ifDone(call, done -> store.readAfterSlot(afterNextSlot)));
  }

  private void enforce(OfClients.Pause pause, Call call, int notices) {
    exempt.removeIf(id -> id == call.client().id() || connections.find(id).isEmpty());
    if (!exempt.isEmpty() && notices < MAX_NOTICES) {
      call.after(NOTICE, () -> enforce(pause, call, notices + 1));
    } else {
      store.write(pause, Outcomes.ifDone(call, done -> call.answer(Reply.OK)));
    }
  }

  /** Answers the call once the pause has ended. */
  void end(Call call) {
    store.write(new OfClients.Unpause(), Outcomes.ifDone(call, done -> call.answer(Reply.OK)));
  }

  // ---------------------------------------------------------------- the state

  @Override
  public void usersChanged() {
    update();
  }

  @Override
  public void skipped() {
    update();
  }

  private void update() {
    boolean wasOn = expectedEnd.isPresent();
    expectedEnd.ifPresent(EventLoop.Timer::cancel);
    expectedEnd = Optional.empty();
    ofCluster = orders.pauseAt(store.state().time());
    if (remainingMs() > 0) {
      if (!wasOn) {
        connections.all().stream()
            .filter(each -> each.state().hasEnded())
            .forEach(left -> exempt.add(left.client().id()));
      }
      holds.add(this);
      Duration left = Duration.ofMillis(remainingMs() + 1);
      expectedEnd = Optional.of(loop.after(left, this::endIfOver));
    } else if (wasOn) {
      holds.remove(this);
      startedWrites.release();
      exempt.clear();
      connections.all().forEach(Connection::wake);
    }
  }

  /** Only a slot advances the time of the log. */
  private void endIfOver() {
    if (remainingMs() > 0) {
      store.readAfterSlot(outcome ->
          loop.after(outcome instanceof Outcome.Done ? Duration.ZERO : NOTICE, this::update));
    } else {
      update();
    }
  }
}
