package synod.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import synod.diagnostics.Contact;
import synod.diagnostics.Subscription;
import synod.heap.Accounts;
import synod.replica.api.Replica;
import synod.server.admin.AdminCommands;
import synod.server.admin.BackupCommands;
import synod.server.admin.EpochCommands;
import synod.server.admin.MemberCommands;
import synod.server.admin.SaveCommands;
import synod.server.audit.AuditLog;
import synod.server.auth.AccessControl;
import synod.server.auth.AclCommands;
import synod.server.auth.ConfiguredPassword;
import synod.server.auth.Logins;
import synod.server.auth.Passwords;
import synod.server.auth.ReserveConnections;
import synod.server.auth.RightsHold;
import synod.server.auth.StartupHold;
import synod.server.auth.Users;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Holds;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.server.call.StoreEvents;
import synod.server.data.BlockedClients;
import synod.server.data.CacheReads;
import synod.server.data.DatabaseSelection;
import synod.server.data.DoCommand;
import synod.server.data.NumberedTransactions;
import synod.server.data.SessionCommands;
import synod.server.data.StoreAccess;
import synod.server.data.StoreRead;
import synod.server.data.TransactionCommands;
import synod.server.discovery.ClusterCommands;
import synod.server.discovery.CutOffHold;
import synod.server.discovery.ReplicationRole;
import synod.server.discovery.SentinelCommands;
import synod.server.discovery.WakeupHold;
import synod.server.general.ClientCommands;
import synod.server.general.ClientLists;
import synod.server.general.CommandCommands;
import synod.server.general.ConnectionCommands;
import synod.server.general.Kills;
import synod.server.general.LoginCommands;
import synod.server.general.Pause;
import synod.server.general.ServerCommands;
import synod.server.general.SynodCommands;
import synod.server.monitoring.ClientInfo;
import synod.server.monitoring.CommandInfo;
import synod.server.monitoring.CommandMonitor;
import synod.server.monitoring.Costs;
import synod.server.monitoring.ExplainCommands;
import synod.server.monitoring.InfoText;
import synod.server.monitoring.LockHolders;
import synod.server.monitoring.MemoryCommands;
import synod.server.monitoring.Metrics;
import synod.server.monitoring.MetricsFile;
import synod.server.monitoring.MonitoringCommands;
import synod.server.monitoring.ReplicaInfo;
import synod.server.monitoring.SlowLogCommands;
import synod.server.net.CommandExecutor;
import synod.server.net.DepartedWrites;
import synod.server.net.Estimates;
import synod.server.net.OpenFiles;
import synod.server.net.Overload;
import synod.server.net.Shared;
import synod.server.pubsub.BacklogReports;
import synod.server.pubsub.BlockingAcquire;
import synod.server.pubsub.ChangeWaits;
import synod.server.pubsub.ChangesCommand;
import synod.server.pubsub.FanOut;
import synod.server.pubsub.NotificationSetting;
import synod.server.pubsub.PubSub;
import synod.server.pubsub.PubSubCommands;
import synod.server.pubsub.Publishers;
import synod.server.pubsub.SubscriberCounts;
import synod.server.pubsub.WatchCommands;
import synod.server.scripts.ScriptWrites;
import synod.server.scripts.Trials;
import synod.server.settings.CacheCommands;
import synod.server.settings.ConfigCommands;
import synod.server.settings.Host;
import synod.server.settings.RunningSettings;
import synod.server.tracking.Tracking;
import synod.server.tracking.TrackingCommands;
import synod.store.StoreReader;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Creates and wires up the parts of a server that all connections share. A {@link ClientService}
 * runs them.
 */
final class ServerParts implements AutoCloseable {
  private final ServerSettings settings;
  private final EventLoop loop;
  private final ServerStats stats;
  private final StoreReader state;
  private final Accounts memory;
  private final Connections connections;
  private final Holds holds = new Holds();
  private final StartupHold startupHold;
  private final ConfiguredPassword configuredPassword;
  private final Pause pause;
  private final Kills kills;
  private final CommandTable commands = new CommandTable();
  private final AuditLog audit;
  private final RunningSettings running;
  private final AccessControl access;
  private final Logins logins;
  private final ReserveConnections reserve;
  private final RightsHold rightsHold;
  private final StoreAccess store;
  private final Trials trials;
  private final ScriptWrites writes;
  private final Shared shared;
  private final StoreEvents events;
  private final BlockedClients blocked;
  private final ChangeWaits changeWaits;
  private final ClientLists lists;
  private final Tracking tracking;
  private final SubscriberCounts subscribers;
  private final Publishers publishers;
  private final NotificationSetting notifications;
  private final List<Subscription> followers = new ArrayList<>();
  private final Overload overload;
  private final Costs costs;
  private final Metrics metrics;
  private final SentinelCommands sentinel;

  ServerParts(ServerSettings settings, Replica replica, EventLoop loop, Host host) {
    this.settings = settings;
    this.loop = loop;
    this.stats = new ServerStats(loop);
    this.audit = new AuditLog(commands, loop);
    int ports = settings.ofSentinelPort().isPresent() ? 2 : 1;
    this.running =
        new RunningSettings(
            settings,
            host,
            OpenFiles.maxClients(ports),
            () -> replica.status().resources().maxMemory(),
            loop.worker("settings"));
    this.state = replica.state();
    this.memory = replica.accounts();
    loop.await(() -> memory.serve(loop::post, settings.limits().maxMemoryBytes()));
    this.connections = new Connections(replica.self(), settings.limits(), stats, loop);
    running.follow(connections::apply);
    this.events = new StoreEvents(loop, memory, stats);
    this.startupHold = new StartupHold(replica, replica, events, this::triedToCatchUp);
    holds.add(startupHold);
    this.pause = new Pause(holds, replica, replica::lacksQuorum, loop, connections);
    this.kills = new Kills(replica, replica::lacksQuorum, loop, connections);
    this.metrics =
        new Metrics(settings.cluster(), replica, stats, connections, memory, commands, loop);
    Passwords passwords = new Passwords();
    Users users = new Users(replica, passwords, settings.access(), this::updateRights);
    this.configuredPassword = new ConfiguredPassword(replica, events, users, passwords);
    startupHold.endAfter(configuredPassword::record);
    this.access = new AccessControl(users, commands, settings.access().isProtected(), loop);
    this.rightsHold = new RightsHold(replica, replica, events, users);
    this.logins = new Logins(replica, events, access, passwords, connections);
    var ofReserve =
        new ReserveConnections.Limits(
            () -> OpenFiles.reserveConnections(ports, connections.ordinary()),
            settings.access().encryption().isPresent());
    this.reserve = new ReserveConnections(connections, access, holds, loop, ofReserve);
    connections.keepReserve(reserve);
    var databases = new DatabaseSelection(settings.databases());
    this.trials = new Trials(replica, events, stats.longScript, connections::free);
    this.writes = new ScriptWrites(pause.writes(), trials, loop);
    var reads =
        new StoreRead.Starter(replica, access, stats, new CacheReads(replica, loop), trials);
    this.blocked = new BlockedClients(replica, events, settings.orphans());
    this.store =
        new StoreAccess(replica, access, settings.limits(), reads, databases, blocked, writes);
    this.changeWaits = new ChangeWaits(replica.changes(), store);
    this.subscribers = new SubscriberCounts(replica, replica, events);
    this.notifications = new NotificationSetting(replica);
    ClientScheduler scheduler = ClientScheduler.of(loop);
    this.overload =
        new Overload(
            loop::now,
            isLasting -> {
              scheduler.serveNewestFirst(isLasting);
              replica.writeBudget().setOverloaded(isLasting);
              if (isLasting) {
                connections
                    .all()
                    .forEach(Connection::wake); // those that have left drop their requests
              }
            });
    this.publishers = new Publishers(replica, loop);
    var reports = new BacklogReports(replica, loop, memory, publishers);
    var fanOut = new FanOut(scheduler, loop, memory, reports);
    holds.addPermanent(fanOut);
    var pubSub = new PubSub(replica.changes(), subscribers, notifications::now, fanOut);
    this.tracking = new Tracking(replica, memory, events);
    this.sentinel = new SentinelCommands(replica, settings, pubSub, 0);
    this.costs = new Costs(replica.self(), loop::now);
    var monitor = new CommandMonitor(replica.self(), stats, commands, loop);
    running.follow(monitor::apply);
    var locks = new LockHolders(replica, loop);
    var transactions = new TransactionCommands(replica, store, events);
    this.lists = new ClientLists(scheduler);
    addRedisCommands(replica, pubSub, monitor, transactions);
    addSynodCommands(replica, pubSub, locks);
    var executor = new CommandExecutor(holds, access, transactions, monitor, costs, locks, audit);
    this.shared =
        new Shared(
            settings,
            connections,
            commands,
            holds,
            executor,
            pubSub,
            tracking,
            events,
            stats,
            store.requestLimits(),
            loop.worker("slow-reads"),
            scheduler,
            overload,
            new DepartedWrites(scheduler, memory, executor::mayRun),
            replica,
            new Estimates(state),
            memory);
    List.of(monitor, users, pause, kills, changeWaits, blocked, pubSub, tracking)
        .forEach(events::add);
  }

  /** Connects the parts with the replica. From here on they belong to the event loop. */
  void start(Replica replica) {
    replica.measureWith(costs);
    followers.addAll(List.of(replica.followStore(events), sentinel.announceLeaders(events)));
    followers.add(new CutOffHold(replica, connections, holds, blocked::refuse).follow());
    followers.add(replica.followBacklogs(publishers::heard));
    holds.addPermanent(rightsHold);
    var afterPauses = new WakeupHold(replica.wakeup(), connections, holds, loop);
    holds.addPermanent(afterPauses);
    holds.addPermanent(shared.departedWrites());
    followers.add(afterPauses.follow());
    followers.add(replica.followCuts(() -> giveUpScriptsIfCutOff(replica)));
    access.users().skipped();
    pause.skipped();
    kills.start();
    startupHold.tryAgain();
  }

  private void triedToCatchUp() {
    if (startupHold.isDone()) {
      holds.remove(startupHold);
    }
    wakeAll();
  }

  private void giveUpScriptsIfCutOff(Replica replica) {
    if (replica.contact() == Contact.CUT_OFF) {
      writes.giveUpAbandoned();
    }
  }

  private void wakeAll() {
    connections.all().forEach(Connection::wake);
  }

  private void updateRights() {
    for (Connection each : connections.all()) {
      rightsHold.confirm(each.client());
      access.update(each);
    }
  }

  private void addRedisCommands(
      Replica replica, PubSub pubSub, CommandMonitor monitor, TransactionCommands transactions) {
    var subscriptions = new PubSubCommands(store);
    commands.add(store.specs());
    commands.add(List.of(store.databases().spec()));
    commands.add(transactions.specs());
    commands.add(PubSubCommands.subscriptionSpecs());
    commands.add(subscriptions.specs());
    var role = new ReplicationRole(replica, settings.discovery());
    commands.add(List.of(sentinel.spec(), role.spec()));
    commands.add(new ClusterCommands(replica, replica, store, settings).specs());
    commands.add(new ConnectionCommands(access, tracking).specs());
    var caches =
        new TrackingCommands(tracking, connections, id -> replica.members().member(id).isPresent())
            .specs();
    commands.add(
        List.of(
            new ClientCommands(connections, access.users(), pause, kills, blocked, lists)
                .spec(caches)));
    commands.add(new LoginCommands(access, logins, role).specs());
    commands.add(new AclCommands(replica, events, access, logins, commands).specs());
    var saves = new SaveCommands(replica, replica, events::changes, loop);
    commands.add(saves.specs());
    InfoText info = info(replica, pubSub, role, saves);
    commands.add(new ServerCommands(commands, info, stats).specs());
    commands.add(List.of(new CommandCommands(commands).spec()));
    commands.addBelow("memory", new MemoryCommands(replica, stats, memory).specs());
    commands.add(new SlowLogCommands(monitor).specs());
    commands.add(
        new MonitoringCommands(monitor, replica.flightRecorder().slowSyncs(), commands).specs());
  }

  private void addSynodCommands(Replica replica, PubSub pubSub, LockHolders locks) {
    var eviction = new CacheCommands(replica, settings);
    var config = new ConfigCommands(settings, running, access, eviction, notifications);
    commands.addBelow("config", config.belowConfig());
    var synod = new SynodCommands(replica, store, stats.eventsDropped, costs, pause);
    commands.add(synod.specs());
    commands.addBelow("synod", new AdminCommands(replica).specs());
    commands.addBelow("synod", new BackupCommands(replica, replica).specs());
    commands.addBelow("synod", metrics.specs());
    commands.addBelow("synod", config.belowSynod());
    commands.addBelow("synod", eviction.belowSynod());
    commands.addBelow("synod", new MemberCommands(replica, settings.discovery()).specs());
    commands.addBelow("synod", new EpochCommands(replica, replica).specs());
    commands.addBelow("synod", new ExplainCommands(replica, replica, locks, connections).specs());
    var numbered = new NumberedTransactions(replica, store, events, commands, audit);
    commands.addBelow(
        "synod",
        new SessionCommands(
                replica, access, new DoCommand(replica, access, commands, audit, numbered))
            .specs());
    var turns = new BlockingAcquire(changeWaits, access);
    commands.addBelow("synod", store.specsBelow("synod").stream().map(turns::addTo).toList());
    commands.addBelow("synod", new WatchCommands(pubSub, replica, store, access).specs());
    commands.addBelow("synod", List.of(new ChangesCommand(replica, changeWaits, access).spec()));
  }

  private InfoText info(Replica replica, PubSub pubSub, ReplicationRole role, SaveCommands saves) {
    return new InfoText(
        new ReplicaInfo(replica, settings, stats, loop),
        new ClientInfo(connections, memory, stats, access.log(), tracking, pubSub, blocked),
        new CommandInfo(commands),
        role::info,
        saves);
  }

  RunningSettings running() {
    return running;
  }

  /** Runs the periodic work, such as checks of timeouts. {@code now}: by the clock of the loop. */
  void sweep(long now) {
    stats.sampleRates(now);
    stats.peakMemory(state.footprint());
    audit.sweep(now);
    logins.sweep();
    reserve.sweep();
    tracking.sweep(now);
    subscribers.sweep(now);
    blocked.sweep();
    changeWaits.sweep();
    trials.sweep();
    pause.writes().release();
    sentinel.publishChanges();
  }

  /** Starts to write the metrics to a file, if the settings have a directory for it. */
  Optional<MetricsFile> writeMetrics() {
    return settings
        .monitoring()
        .metrics()
        .map(directory -> new MetricsFile(directory, metrics, loop));
  }

  Shared shared() {
    return shared;
  }

  /** Ends all waits. The result completes when each client has its last reply. */
  CompletableFuture<Void> finish() {
    blocked.stop();
    trials.stop();
    pause.writes().refuseAll(NotDone.of(Cause.STOPPING));
    return CompletableFuture.allOf(
        connections.all().stream().map(Connection::finish).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Closes all connections. Unanswered requests get no reply. The result completes when the log
   * knows which pops were delivered.
   */
  CompletableFuture<Void> closeConnections() {
    connections.all().forEach(Connection::close);
    return blocked.settled();
  }

  @Override
  public void close() {
    followers.forEach(Subscription::close);
    rightsHold.close();
    logins.close();
    configuredPassword.close();
    blocked.close();
    trials.close();
    audit.close();
  }
}
