package synod.commands.table;

import java.util.List;
import synod.base.Bytes;
import synod.commands.Database.Items.End;
import synod.commands.Popped;
import synod.commands.Popped.OfSortedSet.Member;
import synod.commands.Reply;
import synod.commands.types.ListCommands;
import synod.commands.usage.Blocking;
import synod.commands.usage.Keys;

/** Finds the removed elements in the reply of a pop. Every such reply begins with the key. */
final class PopReplies {
  private PopReplies() {}

  /** For the reply {@code [key, item]}. */
  static Blocking.Removal item(End end) {
    return (request, reply) ->
        new Popped.OfList(bytes(reply.get(0)), end, List.of(bytes(reply.get(1))));
  }

  /** For the reply {@code [key, [item, ...]]}. The request names the end after its keys. */
  static Blocking.Removal items() {
    return (request, reply) ->
        new Popped.OfList(
            bytes(reply.get(0)),
            ListCommands.end(request, 3 + Keys.COUNTED.of(request).size()),
            parts(reply.get(1)).stream().map(PopReplies::bytes).toList());
  }

  /** For the reply {@code [key, member, score]}. */
  static Blocking.Removal member() {
    return (request, reply) ->
        new Popped.OfSortedSet(bytes(reply.get(0)), List.of(member(reply.subList(1, 3))));
  }

  private static Member member(List<Reply> pair) {
    return new Member(bytes(pair.get(0)), ((Reply.Real) pair.get(1)).value());
  }

  /** For the reply {@code [key, [[member, score], ...]]}. */
  static Blocking.Removal members() {
    return (request, reply) ->
        new Popped.OfSortedSet(
            bytes(reply.get(0)),
            parts(reply.get(1)).stream().map(pair -> member(parts(pair))).toList());
  }

  private static List<Reply> parts(Reply array) {
    return ((Reply.Array) array).items();
  }

  private static Bytes bytes(Reply item) {
    return ((Reply.Bulk) item).bytes();
  }
}
