package synod.server.pubsub;

import static synod.commands.Topic.Kind.CHANNEL;
import static synod.commands.Topic.Kind.PATTERN;
import static synod.commands.Topic.Kind.SHARD;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.table.MessageCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Channels;
import synod.server.call.Call;
import synod.server.call.ClientSubscriptions;
import synod.server.call.CommandSpec;
import synod.server.call.Subcommands;
import synod.server.data.StoreAccess;
import synod.store.log.Command;

/**
 * {@code SUBSCRIBE}, {@code PUBLISH} and {@code PUBSUB}. The first message of a subscription
 * follows its reply. A change of subscriptions starts once the earlier reads and writes of its
 * connection are answered, unless it {@linkplain #isIndependentOfKeys is independent} of them.
 */
public final class PubSubCommands {
  static final String NO_MEMORY =
      "OOM subscriptions take all memory that they may (the heap, or clients.max-memory)";

  private static final String ONLY_FOR_SUBSCRIBERS =
      "only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";

  private static final Bytes RESERVED_CHANNELS = Bytes.utf8("__");

  private final StoreAccess store;

  public PubSubCommands(StoreAccess store) {
    this.store = store;
  }

  /** The commands that begin and end subscriptions. */
  public static List<CommandSpec> subscriptionSpecs() {
    return List.of(
        subscription("subscribe", CHANNEL, "Receives the messages of channels").on(Channels.ALL),
        subscription("psubscribe", PATTERN, "The same by patterns").on(Channels.PATTERNS),
        subscription("ssubscribe", SHARD, "The same of sharded channels").on(Channels.ALL),
        end("unsubscribe", CHANNEL),
        end("punsubscribe", PATTERN),
        end("sunsubscribe", SHARD));
  }

  /** The commands of the store. */
  public List<CommandSpec> specs() {
    Usage publish =
        RedisCommands.find(new Arguments(List.of(Bytes.utf8("publish")))).orElseThrow().usage();
    List<CommandSpec> questions =
        store.specsBelow("pubsub").stream().map(PubSubCommands::noneAtFollower).toList();
    return List.of(
        new CommandSpec(publish, this::publish),
        new Subcommands("pubsub", Category.SLOW, questions).spec("About subscribers"));
  }

  /** The error for a command that a subscriber cannot use in RESP2. */
  public static Optional<Reply> refusal(Call call) {
    if (!call.connection().isSubscriber()
        || call.client().protocol() == 3
        || call.has(Trait.FOR_SUBSCRIBERS)) {
      return Optional.empty();
    }
    String name = call.quoted(0).toLowerCase(Locale.ROOT);
    return Optional.of(Reply.error("Can't execute '" + name + "': " + ONLY_FOR_SUBSCRIBERS));
  }

  /**
   * Whether this change of subscriptions may start before earlier commands on keys have run. The
   * end of a subscription may not: it would lose messages that were published before these
   * commands. Neither may a subscription that could get their keyspace notifications.
   */
  public static boolean isIndependentOfKeys(Call call) {
    return (call.is(0, "subscribe") || call.is(0, "ssubscribe"))
        && call.from(1).stream().noneMatch(name -> name.startsWith(RESERVED_CHANNELS));
  }

  // ---------------------------------------------------------------- channels

  private static CommandSpec subscription(String name, Topic.Kind kind, String summary) {
    return CommandSpec.exclusive(name, -2, summary, call -> subscribe(call, name, kind))
        .with(Trait.FOR_SUBSCRIBERS, Trait.SUBSCRIBES);
  }

  private static CommandSpec end(String name, Topic.Kind kind) {
    return CommandSpec.exclusive(
            name, -1, "[name...]: ends subscriptions", call -> unsubscribe(call, name, kind))
        .with(Trait.FOR_SUBSCRIBERS, Trait.SUBSCRIBES)
        .on(Channels.NONE);
  }

  /** Answers once for each name. */
  private static void subscribe(Call call, String command, Topic.Kind kind) {
    ClientSubscriptions client = call.connection().subscriptions();
    if (!client.hasRoomFor(call.from(1))) {
      throw new CommandError(NO_MEMORY);
    }
    List<Reply> replies = new ArrayList<>();
    for (Bytes name : call.from(1)) {
      client.subscribe(new Topic(kind, name));
      replies.add(confirmation(command, new Reply.Bulk(name), count(client, kind)));
    }
    client.confirm(call, replies);
  }

  private static void unsubscribe(Call call, String command, Topic.Kind kind) {
    ClientSubscriptions client = call.connection().subscriptions();
    List<Reply> replies = new ArrayList<>();
    for (Bytes name : call.size() > 1 ? call.from(1) : client.all(kind)) {
      client.unsubscribe(new Topic(kind, name));
      replies.add(confirmation(command, new Reply.Bulk(name), count(client, kind)));
    }
    if (replies.isEmpty()) {
      replies.add(confirmation(command, Reply.NIL, count(client, kind)));
    }
    client.confirm(call, replies);
  }

  /** As in Redis, sharded channels count apart from the others. */
  private static int count(ClientSubscriptions client, Topic.Kind kind) {
    return kind == SHARD ? client.count(SHARD) : client.count(CHANNEL) + client.count(PATTERN);
  }

  private static Reply confirmation(String name, Reply channel, int count) {
    return new Reply.Message(List.of(Reply.text(name), channel, new Reply.Int(count)));
  }

  private void publish(Call call) {
    store.write(call, new Command.Call(call.arguments(), store.limits(call)), reply -> reply);
  }

  /**
   * A client with Cluster support adds up the counts of all nodes. Its master counts the
   * subscribers of all replicas, so its followers count none.
   */
  private static CommandSpec noneAtFollower(CommandSpec ofStore) {
    return new CommandSpec(
        ofStore.usage(),
        call -> {
          boolean isCount = !call.is(1, "CHANNELS") && !call.is(1, "SHARDCHANNELS");
          if (isCount && call.client().isToFollower()) {
            Arguments arguments = new Arguments(call.arguments());
            call.answer(MessageCommands.pubSub(arguments, new Topics(), MemoryLimit.none()));
          } else {
            ofStore.handler().accept(call);
          }
        });
  }
}
