package synod.replica;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.config.Settings;
import synod.diagnostics.Events;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.RoleName;
import synod.diagnostics.StatusBoard;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.replica.hosting.HostedGateway;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.HostedRoles;
import synod.replica.hosting.RoleContext;
import synod.replica.hosting.Roles;
import synod.replica.hosting.TraceRecorder;
import synod.replica.peers.BusyNotices;
import synod.replica.platform.Hooks;
import synod.replica.platform.Links;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.transport.Clock;
import synod.transport.TcpNetwork;

/**
 * Assembles a replica, for a server, the simulator and the store for tests alike. These differ only
 * in their {@link Platform}, their {@link Links}, and the hosts of the roles:
 *
 * <pre>{@code
 * ReplicaAssembly assembly = new ReplicaAssembly(self, settings, platform);
 * Links links = ...;  // pass what arrives to assembly.listener()
 * Roles roles = ...;  // give each of assembly.roles() a mailbox
 * StartedReplica replica = assembly.start(links, roles);
 * }</pre>
 */
public final class ReplicaAssembly {
  private final ReplicaParts parts;
  private final Hooks hooks;
  private final Events events;
  private final MessageRouter router;
  private final HostedRoles roles;

  public ReplicaAssembly(ReplicaId self, Settings settings, Platform platform) {
    this.parts = ReplicaParts.of(self, settings, platform);
    this.hooks = platform.hooks();
    ReplicaStorage storage = platform.storage();
    this.events = new Events(new StatusBoard(self), flightRecorder(parts));
    this.router =
        new MessageRouter(parts, new TraceRecorder(self, storage.incarnation(), parts.loop()));
    this.roles = hostedRoles();
    storage.machine().changes().limitTo(settings.commands().maxHistory());
  }

  private static FlightRecorder flightRecorder(ReplicaParts parts) {
    Settings settings = parts.settings();
    FlightRecorder recorder =
        new FlightRecorder(
            settings.members().replicas(),
            microsSince1970(parts.loop()),
            settings.live().latencyThreshold());
    recorder.watchDisk(parts.storage().disk()::waitsForDisk);
    return recorder;
  }

  /**
   * Returns a clock that tells the microseconds since 1970. It reads the wall clock once, and then
   * follows the monotonic clock.
   */
  private static LongSupplier microsSince1970(Clock clock) {
    long startedAt = TimeUnit.MILLISECONDS.toMicros(clock.timeOfDayMs());
    long startNanos = clock.now();
    return () -> startedAt + TimeUnit.NANOSECONDS.toMicros(clock.now() - startNanos);
  }

  // ---------------------------------------------------------------- roles

  private HostedRoles hostedRoles() {

    RoleFactory factory = new RoleFactory(parts, router.busyReplicas(), router.flow());
    Outbox.Owner owner =
        new Outbox.Owner(
            parts.self(),
            parts.storage().journal(),
            hooks.network(router),
            this::happened,
            parts.storage().disk()::run);
    return new HostedRoles(
        hosted(RoleName.PROPOSER, Message.ToProposer.class, factory::proposer, owner),
        hosted(RoleName.ACCEPTOR, Message.ToAcceptor.class, factory::acceptor, owner),
        hosted(RoleName.LEARNER, Message.ToLearner.class, factory::learner, owner),
        hosted(RoleName.ELECTOR, Message.ToElector.class, factory::elector, owner),
        new HostedGateway(factory.gateway(router), factory.backlog(), context(owner)));
  }

  private <M extends Message> HostedRole<M> hosted(
      RoleName name, Class<M> messages, Supplier<Role<M>> maker, Outbox.Owner owner) {

    return new HostedRole<>(
        name, messages, () -> hooks.role(name, maker.get()), context(hooks.outbox(name, owner)));
  }

  private RoleContext context(Outbox.Owner owner) {
    return new RoleContext(
        owner,
        router,
        parts.storage().clock().source()::elapsed,
        new RoleContext.Observers(events.disk(), router.trace(), parts.loop()));
  }

  private void happened(Event event) {
    events.accept(event);
    router.trace().happened(event);
    if (event instanceof Event.Applied applied) {
      parts.checks().applied(applied.slot());
    } else if (event instanceof Event.EpochBegan began) {
      parts
          .membership()
          .enter(began, events.board().ballot(), router::rebuildRoles, router::deliver);
    }
    hooks.happened(event);
  }

  // ---------------------------------------------------------------- for the platform

  /** Returns the roles and the gateway, for which the platform must provide mailboxes. */
  public HostedRoles roles() {
    return roles;
  }

  /** Returns the receiver of messages from the links. It drops them until {@link #start}. */
  public TcpNetwork.Listener listener() {
    return router;
  }

  ReplicaParts parts() {
    return parts;
  }

  StatusBoard board() {
    return events.board();
  }

  /** Starts the roles and the timers. The replica serves as soon as a quorum answers. */
  public StartedReplica start(Links links, Roles mailboxes) {
    parts.membership().connectLinks(links);
    ReplicaHealth health = new ReplicaHealth(parts, events.recorder(), links::certificateEnds);
    Housekeeping timers = new Housekeeping(parts, events.board(), mailboxes, health, router);
    ReplicaService service = new ReplicaService(parts, events, router, mailboxes, timers, health);
    onLongSlot(() -> router.announceLongSlot(parts.membership().epoch().ids()));
    onLongSlot(timers::appliesLongSlot);
    parts
        .loop()
        .await(() -> {
          router.connect(links, mailboxes, timers.ticker()::wake);
          parts.gauges().start(links);
          mailboxes.start();
          timers.ticker().start();
        });
    return new StartedReplica(parts, service, timers, health);
  }

  /** Registers an action that runs on the event loop while a long slot is being applied. */
  private void onLongSlot(Runnable action) {
    parts.storage().machine().follow(new BusyNotices(parts.loop()::nowMs, action));
  }
}
