package synod.server.tracking;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.paxos.ReplicaId;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.tracking.TrackingOptions.Flag;

/** The subcommands of {@code CLIENT} for client-side caches. */
public final class TrackingCommands {
  private final Tracking tracking;
  private final Connections connections;
  private final Predicate<ReplicaId> isMember;

  public TrackingCommands(
      Tracking tracking, Connections connections, Predicate<ReplicaId> isMember) {
    this.isMember = isMember;
    this.tracking = tracking;
    this.connections = connections;
  }

  /** {@code TRACKING} is exclusive, so the options do not change while a read or write runs. */
  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.exclusive(
                "tracking",
                -3,
                "ON|OFF [REDIRECT id] [BCAST] [PREFIX prefix...] [OPTIN|OPTOUT] [NOLOOP]:"
                    + " messages when cached keys change",
                this::tracking)
            .with(Trait.OF_CONNECTION)
            .in(Category.CONNECTION)
            .with(Trait.NOT_IN_TRANSACTION),
        CommandSpec.basic(
                "caching", 3, "YES or NO: whether the next command is tracked", this::caching)
            .with(Trait.OF_CONNECTION, Trait.NOT_IN_TRANSACTION),
        CommandSpec.basic(
                "getredir",
                2,
                "The connection that gets the messages of tracking",
                call -> call.answer(new Reply.Int(call.client().redirect())))
            .with(Trait.OF_CONNECTION),
        CommandSpec.basic("trackinginfo", 2, "The options of tracking", this::info)
            .with(Trait.OF_CONNECTION));
  }

  private void tracking(Call call) {
    TrackingOptions options = TrackingOptions.of(call);
    if (call.is(2, "ON")) {
      tracking.start(call.connection(), options, receiver(call, options.redirect()));
    } else if (call.is(2, "OFF")) {
      tracking.stop(call.client());
    } else {
      throw CommandError.syntax();
    }
    call.answer(Reply.OK);
  }

  /** Another user must neither learn names of keys nor get messages that it does not expect. */
  private Connection receiver(Call call, long id) {
    Connection receiver =
        id == 0 ? call.connection() : connections.find(id).orElseThrow(() -> noSuchReceiver(id));
    if (!receiver.client().user().map(User::name).equals(call.client().user().map(User::name))) {
      throw new CommandError("NOPERM REDIRECT needs a connection of the same user");
    }
    return receiver;
  }

  private CommandError noSuchReceiver(long id) {
    return connections
        .otherReplicaOf(id)
        .filter(isMember)
        .map(other ->
            CommandError.of(
                "The client ID you want redirect to does not exist here: it is one of replica "
                    + other
                    + ". Open both connections to one replica, or use RESP3 without REDIRECT"))
        .orElseGet(TrackingOptions::noSuchClient);
  }

  private void caching(Call call) {
    Optional<Tracker> tracker = tracking.trackerOf(call.client());
    if (tracker.isEmpty()) {
      throw CommandError.of(
          "CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
              + " OPTOUT mode enabled");
    }
    if (!call.is(2, "YES") && !call.is(2, "NO")) {
      throw CommandError.syntax();
    }
    Flag mode = call.is(2, "YES") ? Flag.OPTIN : Flag.OPTOUT;
    if (!tracker.get().options().has(mode)) {
      String argument = call.text(2).toUpperCase(Locale.ROOT);
      throw CommandError.formatted(
          "CLIENT CACHING %s is only valid when tracking is enabled in %s mode.", argument, mode);
    }
    tracker.get().opt();
    call.answer(Reply.OK);
  }

  private void info(Call call) {
    Optional<Tracker> tracker = tracking.trackerOf(call.client());
    List<String> flags = tracker.map(TrackingCommands::flags).orElse(List.of("off"));
    List<Bytes> prefixes = tracker.map(on -> on.options().prefixes()).orElse(List.of());
    call.answer(
        new Reply.Pairs(
            List.of(
                Reply.text("flags"), new Reply.Members(flags.stream().map(Reply::text).toList()),
                Reply.text("redirect"), new Reply.Int(call.client().redirect()),
                Reply.text("prefixes"),
                    new Reply.Array(prefixes.stream().<Reply>map(Reply.Bulk::new).toList()))));
  }

  private static List<String> flags(Tracker tracker) {
    List<String> flags = new ArrayList<>(List.of("on"));
    for (Flag flag : tracker.options().flags()) {
      flags.add(flag.name().toLowerCase(Locale.ROOT));
      if (tracker.hasOpted() && (flag == Flag.OPTIN || flag == Flag.OPTOUT)) {
        flags.add(flag == Flag.OPTIN ? "caching-yes" : "caching-no");
      }
    }
    if (tracker.isRedirectBroken()) {
      flags.add("broken_redirect");
    }
    return flags;
  }
}
