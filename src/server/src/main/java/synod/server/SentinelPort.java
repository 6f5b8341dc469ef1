package synod.server;

import java.util.List;
import java.util.Optional;
import synod.acl.User;
import synod.commands.Reply;
import synod.diagnostics.Subscription;
import synod.heap.Accounts;
import synod.replica.api.Replica;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Holds;
import synod.server.call.RequestLimits;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.server.call.StoreEvents;
import synod.server.discovery.CutOffHold;
import synod.server.discovery.SentinelCommands;
import synod.server.general.SentinelPortCommands;
import synod.server.net.Dispatcher;
import synod.server.net.Shared;
import synod.server.pubsub.BacklogReports;
import synod.server.pubsub.FanOut;
import synod.server.pubsub.PubSub;
import synod.server.pubsub.PubSubCommands;
import synod.server.pubsub.Publishers;
import synod.server.tracking.Tracking;

/**
 * The port that is only a sentinel. Its clients need no password.
 *
 * <p>Invariants: 1. no command in its table reads or changes the store; 2. its subscribers get only
 * the events of a sentinel; 3. its connections and their memory count apart from those of the
 * client port, so unauthenticated clients cannot use up the resources of that port.
 */
final class SentinelPort implements Dispatcher, AutoCloseable {
  /** The user of all its clients. Without a user, they would be closed by the login timeout. */
  private static final Optional<User> GUEST = Optional.of(User.create(User.DEFAULT));

  private final Shared shared;
  private final SentinelCommands sentinel;
  private final List<Subscription> followers;

  /** {@code settings} are those of this port. It shares the event loop with the client port. */
  SentinelPort(ServerSettings settings, Replica replica, Shared clientPort) {
    StoreEvents events = clientPort.events();
    var stats = new ServerStats(events.loop());
    var connections = new Connections(replica.self(), settings.limits(), stats, events.loop());
    var accounts = new Accounts(settings.limits()::maxMemoryBytes);
    var publishers = new Publishers(replica, events.loop());
    var reports = new BacklogReports(replica, events.loop(), accounts, publishers);
    var fanOut = new FanOut(clientPort.scheduler(), events.loop(), accounts, reports);
    var pubSub = new PubSub(replica.changes(), new PubSub.Counter() {}, Optional::empty, fanOut);
    int offset = settings.discovery().sentinelPortOffset();
    this.sentinel = new SentinelCommands(replica, settings, pubSub, offset);
    accounts.serve(events.loop()::post, settings.limits().maxMemoryBytes());
    var holds = new Holds();
    var commands = new CommandTable();
    commands.add(List.of(sentinel.spec()));
    commands.add(PubSubCommands.subscriptionSpecs());
    commands.add(
        new SentinelPortCommands(replica, settings, sentinel, connections, events.loop()).specs());
    this.shared =
        new Shared(
            settings,
            connections,
            commands,
            holds,
            this,
            pubSub,
            new Tracking(replica, accounts, events),
            events,
            stats,
            RequestLimits.of(settings.limits(), () -> 0),
            Runnable::run,
            clientPort.scheduler(),
            clientPort.overload(),
            clientPort.departedWrites(),
            replica,
            clientPort.estimates(),
            accounts);
    this.followers =
        List.of(
            sentinel.announceLeaders(events),
            new CutOffHold(replica, connections, holds, Call::reject).follow());
  }

  Shared shared() {
    return shared;
  }

  void publishChanges() {
    sentinel.publishChanges();
  }

  @Override
  public void execute(Call call) {
    call.client().setUser(GUEST);
    call.client().setLastCommand(call.command().name());
    call.run(() ->
        refusal(call).ifPresentOrElse(call::reject, () -> call.command().handler().accept(call)));
  }

  private static Optional<Reply> refusal(Call call) {
    if (call.client().mayOnlyAskReadiness()) {
      return Optional.of(Reply.error(Client.NO_TLS));
    }
    if (call.request().refusal().isPresent()) {
      return Optional.of(Reply.error("the request is too large for a sentinel"));
    }
    if (call.spec().isEmpty()) {
      return Optional.of(
          Reply.error(CommandTable.unknown(call.arguments()) + "(this port is only a sentinel)"));
    }
    return call.spec().get().mistake(call).or(() -> PubSubCommands.refusal(call));
  }

  @Override
  public void close() {
    followers.forEach(Subscription::close);
    shared.connections().all().forEach(Connection::close);
  }
}
