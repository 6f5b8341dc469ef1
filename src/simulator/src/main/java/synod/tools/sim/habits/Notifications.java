package synod.tools.sim.habits;

import java.util.List;
import java.util.stream.IntStream;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.Replies;

/** Clients that hear of the changes of keys. */
final class Notifications {
  private Notifications() {}

  /** A watcher that reads late gets each change once, in the order of the log. */
  static void watchedKeys(Program program) {
    String key = program.key("watched:value");
    int size = program.between(10, 10_000);
    int count = Math.min(50, program.volume() / size);
    BlockingClient watcher = program.connect();
    watcher.call("SYNOD", "WATCH", "PREFIX", program.name("watched:"));
    BlockingClient writer = program.connectElsewhere();
    IntStream.range(0, count).forEach(i -> writer.send("SET", key, Program.value(i, size)));
    IntStream.range(0, count).forEach(i -> writer.expect(Reply.OK));
    writer.call("DEL", key);
    for (int i = 0; i < count; i++) {
      Reply change = watcher.reply();
      Invariant.check(
          Replies.text(change, 3).equals(Program.value(i, size)),
          "I37: change %s is %s",
          i,
          Replies.show(change));
    }
    Reply last = watcher.reply();
    Invariant.check(
        Replies.text(last, 0).equals("gone"), "I37: a deletion is told so: %s", Replies.show(last));
    watcher.call("SYNOD", "UNWATCH", "PREFIX", program.name("watched:"));
  }

  /** Nobody touches the key while it expires. */
  static void keyspaceEvents(Program program) {
    String key = program.key("short-lived");
    String channel = "__keyspace@0__:" + key;
    BlockingClient subscriber = program.connect();
    subscriber.send("SUBSCRIBE", channel);
    subscriber.expectItems("subscribe", channel, "1");
    program.connectElsewhere().ok("SET", key, "value", "PX", "" + program.between(1, 300));
    for (String event : List.of("set", "expire", "expired")) {
      subscriber.expectItems("message", channel, event);
    }
    subscriber.send("UNSUBSCRIBE");
    subscriber.expectItems("unsubscribe", channel, "0");
  }

  /** A cache in RESP2 gets its invalidations on a second connection. */
  static void redirectedInvalidations(Program program) {
    BlockingClient subscriber = program.connect();
    String id = Replies.text(subscriber.call("CLIENT", "ID"));
    subscriber.call("SUBSCRIBE", "__redis__:invalidate");
    BlockingClient cache = program.connect();
    cache.ok("CLIENT", "TRACKING", "ON", "REDIRECT", id);
    cache.call("CLIENT", "TRACKINGINFO");
    BlockingClient writer = program.connectElsewhere();
    for (int i = program.between(1, 5); i > 0; i--) {
      String key = program.key("cached" + i);
      cache.call("GET", key);
      writer.ok("SET", key, "new");
      expectInvalidation(subscriber, key);
    }
    cache.ok("CLIENT", "TRACKING", "OFF");
  }

  /** A cache hears of its own writes unless it has said NOLOOP, and always of those of others. */
  static void ownWrites(Program program) {
    String own = program.key("own");
    String other = program.key("other");
    boolean hearsItself = program.between(0, 1) == 0;
    BlockingClient cache = program.connect();
    cache.call("HELLO", "3");
    cache.ok(("CLIENT TRACKING ON" + (hearsItself ? "" : " NOLOOP")).split(" ", -1));
    cache.call("MGET", own, other);
    cache.ok("SET", own, "new");
    if (hearsItself) {
      expectInvalidation(cache, own);
    }
    program.connectElsewhere().ok("SET", other, "new");
    expectInvalidation(cache, other);
  }

  private static void expectInvalidation(BlockingClient client, String key) {
    List<Reply> message = Reply.itemsOf(client.reply());
    Invariant.check(
        !message.isEmpty() && Replies.text(message.getLast(), 0).equals(key),
        "I37: %s is invalidated so: %s",
        key,
        message);
  }
}
