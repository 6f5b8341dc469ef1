package synod.commands.table;

import static synod.commands.Topic.Kind.CHANNEL;
import static synod.commands.Topic.Kind.PATTERN;
import static synod.commands.Topic.Kind.SHARD;
import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Glob;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.SentinelEvent;
import synod.commands.Topic;
import synod.commands.usage.Category;
import synod.commands.usage.Complexity;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** Publishes messages, and counts the subscribers of all replicas. */
public final class MessageCommands {
  static final List<RedisCommand> ALL =
      List.of(
          publisher(
              "publish", CHANNEL, O_N, "channel message: sends it; answers how many receive it"),
          publisher("spublish", SHARD, O_1, "The same for a sharded channel")
              .since(Level.SUBSCRIBERS),
          question("channels", -2, O_N, "[pattern]: the channels with subscribers"),
          question("shardchannels", -2, O_N, "[pattern]: the same of sharded channels"),
          question("numsub", -2, O_M, "[channel...]: the subscribers of each"),
          question("shardnumsub", -2, O_M, "[channel...]: the same of sharded channels"),
          question("numpat", 2, O_N, "The number of patterns with subscribers"));

  private static final Topic NEW_MASTER = SentinelEvent.NEW_MASTER.channel();

  private MessageCommands() {}

  private static RedisCommand publisher(
      String name, Topic.Kind kind, Complexity cost, String summary) {
    return removes(name, 3, Keys.NONE, cost, summary, (args, db) -> publish(kind, args, db))
        .publishes()
        .fast();
  }

  private static RedisCommand question(String name, int arity, Complexity cost, String summary) {
    return reads(
            "pubsub " + name,
            arity,
            Keys.NONE,
            cost,
            summary,
            (arguments, database) ->
                pubSub(arguments, database.subscribers(), MemoryLimit.ofReply(database)))
        .since(Level.SUBSCRIBERS)
        .in(Category.PUBSUB);
  }

  private static Reply publish(Topic.Kind kind, Arguments arguments, Database database) {
    Topic channel = new Topic(kind, arguments.get(1));
    database.publish(channel, arguments.get(2));
    return new Reply.Int(receivers(channel, database.subscribers()));
  }

  /** How many subscriptions receive a message that a client publishes. */
  private static long receivers(Topic channel, Topic.Subscribers subscribers) {
    if (channel.equals(NEW_MASTER)) {
      return 0;
    }
    long ofPatterns = channel.kind() == CHANNEL ? subscribers.ofPatterns(channel.name()) : 0;
    return subscribers.count(channel) + ofPatterns;
  }

  /** Answers a subcommand of {@code PUBSUB} that is in the table. */
  public static Reply pubSub(
      Arguments arguments, Topic.Subscribers subscribers, MemoryLimit limit) {
    if (arguments.is(1, "NUMPAT")) {
      Set<Bytes> patterns = new TreeSet<>();
      subscribers.forEach(PATTERN, (pattern, count) -> patterns.add(pattern));
      return new Reply.Int(patterns.size());
    }
    boolean isSharded = arguments.is(1, "SHARDCHANNELS") || arguments.is(1, "SHARDNUMSUB");
    Topic.Kind kind = isSharded ? SHARD : CHANNEL;
    return arguments.is(1, "NUMSUB") || arguments.is(1, "SHARDNUMSUB")
        ? counts(kind, arguments, subscribers)
        : channels(kind, arguments, subscribers, limit);
  }

  private static Reply counts(Topic.Kind kind, Arguments arguments, Topic.Subscribers subscribers) {
    List<Reply> counts = new ArrayList<>();
    for (Bytes channel : arguments.all().subList(2, arguments.size())) {
      counts.add(new Reply.Bulk(channel));
      counts.add(new Reply.Int(subscribers.count(new Topic(kind, channel))));
    }
    return new Reply.Array(counts);
  }

  private static Reply channels(
      Topic.Kind kind, Arguments arguments, Topic.Subscribers subscribers, MemoryLimit limit) {
    if (arguments.size() > 3) {
      throw CommandError.of(
          "unknown subcommand or wrong number of arguments for '"
              + arguments.get(1).utf8()
              + "'. Try PUBSUB HELP.");
    }
    Glob pattern = new Glob(arguments.size() > 2 ? arguments.get(2) : Bytes.utf8("*"));
    Map<Bytes, Reply> found = new TreeMap<>();
    subscribers.forEach(
        kind,
        (name, count) -> {
          if (pattern.matches(name)) {
            found.computeIfAbsent(name, limit::bulk);
          }
        });
    pattern.check();
    return new Reply.Array(List.copyOf(found.values()));
  }
}
