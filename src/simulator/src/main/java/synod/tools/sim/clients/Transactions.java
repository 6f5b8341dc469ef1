package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/**
 * Sends transactions as client libraries do: whole, without waiting for the first reply. I38: a
 * command of a transaction never runs alone.
 */
final class Transactions {
  private static final Reply QUEUED = new Reply.Simple("QUEUED");

  private Transactions() {}

  /** {@code then} gets the reply of {@code EXEC}, or the error of {@code MULTI}. */
  static void send(RedisConnection to, List<List<String>> commands, Consumer<Reply> then) {
    List<Reply> begun = new ArrayList<>();
    to.send(List.of("MULTI"), begun::add);
    for (List<String> command : commands) {
      to.send(
          command,
          reply ->
              Invariant.check(
                  reply.equals(QUEUED) || Replies.isError(reply),
                  "I38: %s runs outside its transaction, whose MULTI got %s",
                  command.get(0),
                  Replies.show(begun.get(0))));
    }
    to.send(
        List.of("EXEC"),
        reply ->
            then.accept(
                Replies.isError(begun.get(0)) && !Replies.isUnknown(reply) ? begun.get(0) : reply));
  }

  /** I10: reads and watches the key of the first command, which must find the same value. */
  static void sendWatching(RedisConnection to, List<List<String>> commands, Consumer<Reply> then) {
    List<Reply> watched = new ArrayList<>();
    to.send(List.of("WATCH", commands.get(0).get(1)), watched::add);
    to.send(
        commands.get(0),
        seen -> {
          if (Replies.isError(watched.get(0)) || Replies.isError(seen)) {
            to.send("UNWATCH");
            then.accept(Reply.NO_ARRAY);
          } else {
            send(to, commands, reply -> then.accept(unchanged(seen, reply)));
          }
        });
  }

  private static Reply unchanged(Reply seen, Reply ofExec) {
    if (ofExec instanceof Reply.Array replies && !Replies.isError(replies.items().get(0))) {
      Reply found = replies.items().get(0);
      Invariant.check(found.equals(seen), "I10: a watched key has changed unnoticed");
    }
    return ofExec;
  }
}
