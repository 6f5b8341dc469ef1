package synod.commands.table;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Database.Items.End;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.types.ListCommands;
import synod.commands.usage.Blocking;
import synod.commands.usage.Keys;

/** The ways to undo a pop: each is a {@link Blocking.Undo}. Every reply begins with the key. */
final class PutBack {
  /** A member that was added again meanwhile keeps its new score. */
  private static final Bytes IF_NEW = Bytes.utf8("nx");

  private PutBack() {}

  /** For the reply {@code [key, item]}. */
  static Blocking.Undo item(End end) {
    return (request, reply) -> List.of(push(end), bytes(reply.get(0)), bytes(reply.get(1)));
  }

  /** For the reply {@code [key, [item, ...]]}. The request names the end after its keys. */
  static Blocking.Undo items() {
    return PutBack::pushAll;
  }

  private static List<Bytes> pushAll(Arguments request, List<Reply> reply) {
    End end = ListCommands.end(request, 3 + Keys.COUNTED.of(request).size());
    List<Bytes> command = new ArrayList<>(List.of(push(end), bytes(reply.get(0))));
    List<Reply> items = parts(reply.get(1));
    for (int i = items.size() - 1; i >= 0; i--) {
      command.add(bytes(items.get(i)));
    }
    return command;
  }

  /** For the reply {@code [key, member, score]}. */
  static Blocking.Undo member() {
    return (request, reply) -> add(reply.get(0), List.of(new Reply.Array(reply.subList(1, 3))));
  }

  /** For the reply {@code [key, [[member, score], ...]]}. */
  static Blocking.Undo members() {
    return (request, reply) -> add(reply.get(0), parts(reply.get(1)));
  }

  private static List<Bytes> add(Reply key, List<Reply> pairs) {
    List<Bytes> command = new ArrayList<>(List.of(Bytes.utf8("zadd"), bytes(key), IF_NEW));
    for (Reply pair : pairs) {
      command.add(Bytes.utf8(Reals.text(((Reply.Real) parts(pair).get(1)).value())));
      command.add(bytes(parts(pair).get(0)));
    }
    return command;
  }

  private static Bytes push(End end) {
    return Bytes.utf8(end == End.FIRST ? "lpush" : "rpush");
  }

  private static List<Reply> parts(Reply array) {
    return ((Reply.Array) array).items();
  }

  private static Bytes bytes(Reply item) {
    return ((Reply.Bulk) item).bytes();
  }
}
