package synod.server.auth;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.acl.RightsChange;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Glob;
import synod.commands.Topic;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Usage;
import synod.server.call.Client;
import synod.server.call.ClientSubscriptions;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Watch;

/**
 * Decides whether one change of a user's rights revokes a right that a connection uses between its
 * requests. Each request is checked when it starts, and a blocked one after each change.
 *
 * <p>A connection uses the right to each request whose messages it still receives. A watch of a
 * prefix and keyspace notifications also use the right to read their keys: messages about those may
 * be queued already, and the client could not tell that later ones are missing.
 */
final class UsedRights {
  /** The channels of keyspace notifications begin with it. */
  private static final Bytes NOTIFICATIONS = Bytes.utf8("__key");

  /** The channel of a key's notifications ends with the key. */
  private static final Pattern BEFORE_KEY = Pattern.compile("__keyspace@[0-9]+__:");

  private final User before;
  private final User after;
  private final RightsChange change;
  private final CommandTable commands;
  private Optional<Boolean> keepsCaches = Optional.empty();

  UsedRights(User before, User after, CommandTable commands) {
    this.before = before;
    this.after = after;
    this.change = new RightsChange(before.rights(), after.rights());
    this.commands = commands;
  }

  boolean isOf(User otherBefore, User otherAfter) {
    return before.equals(otherBefore) && after.equals(otherAfter);
  }

  /** Whether the client may still read all that it can have cached. */
  boolean keepsCaches() {
    if (keepsCaches.isEmpty()) {
      List<Usage> cached =
          commands.withSubcommands().values().stream()
              .map(UsedRights::usageOf)
              .filter(usage -> usage.keys() != Keys.NONE)
              .filter(usage -> usage.kind() == Usage.Kind.READ || usage.isIn(Category.SCRIPTING))
              .toList();
      keepsCaches = Optional.of(change.keepsReadsBy(cached));
    }
    return keepsCaches.get();
  }

  /** Whether the connection may still get all messages that it has asked for. */
  boolean keepsMessages(Connection connection) {
    Client client = connection.client();
    int database = client.database();
    return client.feedRequests().stream().allMatch(request -> allows(request, database))
        && (client.tracker().isEmpty() || allows(words("client", "tracking", "on"), database))
        && (!connection.isSubscriber() || keepsAll(connection.subscriptions(), database));
  }

  private boolean keepsAll(ClientSubscriptions all, int database) {
    return Stream.of(Topic.Kind.values())
            .allMatch(kind -> all.all(kind).stream().allMatch(name -> keeps(kind, name, database)))
        && all.watches().stream().allMatch(watch -> keeps(watch, all.watchedDatabase()));
  }

  private boolean keeps(Topic.Kind kind, Bytes name, int database) {
    String command =
        switch (kind) {
          case CHANNEL -> "subscribe";
          case PATTERN -> "psubscribe";
          case SHARD -> "ssubscribe";
        };
    return allows(List.of(Bytes.utf8(command), name), database)
        && notifiedKeys(kind, name).map(change::keepsReads).orElse(true);
  }

  /** A prefix of all keys whose notifications a subscription may get. Empty if it gets none. */
  private static Optional<Bytes> notifiedKeys(Topic.Kind kind, Bytes name) {
    boolean isPattern = kind == Topic.Kind.PATTERN;
    Bytes start = isPattern ? Glob.literalStart(name) : name;
    boolean getsSome =
        start.startsWith(NOTIFICATIONS) || (isPattern && NOTIFICATIONS.startsWith(start));
    if (kind == Topic.Kind.SHARD || !getsSome) {
      return Optional.empty();
    }
    Matcher head = BEFORE_KEY.matcher(start.utf8());
    int keyAt = head.lookingAt() ? head.end() : start.size();
    return Optional.of(Bytes.of(Arrays.copyOfRange(start.array(), keyAt, start.size())));
  }

  private boolean keeps(Watch watch, int database) {
    List<Bytes> ofPrefix = words("synod", "watch", "prefix", "");
    Usage usage = usageOf(resolve(ofPrefix));
    return allows(ofPrefix, database)
        && (watch.kind().isOfPrefix()
            ? change.keepsReads(watch.key(), database, usage)
            : after.rights().allowRead(database, watch.key(), usage));
  }

  private boolean allows(List<Bytes> request, int database) {
    CommandSpec spec = resolve(request);
    return after
        .check(new User.Request(spec.name(), spec.usage(), new Arguments(request), database))
        .isEmpty();
  }

  private CommandSpec resolve(List<Bytes> request) {
    return commands.find(request.get(0)).orElseThrow().resolve(request);
  }

  private static Usage usageOf(CommandSpec spec) {
    return spec.usage().named(spec.name());
  }

  private static List<Bytes> words(String... words) {
    return Stream.of(words).map(Bytes::utf8).toList();
  }
}
