package synod.commands.table;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.HeldPops;
import synod.commands.HeldPops.Pop;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.RedisCommand;

/**
 * {@code SYNOD HELD [session number]} lists the {@link HeldPops} of all databases for {@code
 * export}, in pages. A page begins before the named pop, and the last page is empty. Each pop is:
 *
 * <pre>
 *   session, number, database, expiry of its key in ms since 1970 or -1, the command that returns it
 * </pre>
 */
final class HeldCommand {
  static final RedisCommand LINE =
      reads(
              "synod held",
              -2,
              Keys.NONE,
              O_M,
              "[session number]: the elements of blocking pops whose delivery is not reported yet",
              (arguments, database) -> new HeldCommand(database).page(arguments))
          .since(Level.HELD_POPS)
          .uses(NamedDatabases.EVERY)
          .in(Category.KEYSPACE);

  /** A page ends with the pop that exceeds this size. */
  private static final long PAGE_BYTES = 1 << 20;

  private final Database database;
  private final List<Reply> pops = new ArrayList<>();
  private long bytes;

  private HeldCommand(Database database) {
    this.database = database;
  }

  private Reply page(Arguments arguments) {
    if (arguments.size() != 2 && arguments.size() != 4) {
      throw LINE.usage().wrongArity();
    }
    HeldPops.Id before =
        arguments.size() == 2
            ? HeldPops.Id.END
            : new HeldPops.Id(arguments.integer(2), arguments.integer(3));
    database.heldPops().scanBefore(before, this::add);
    return new Reply.Array(pops);
  }

  private boolean add(Pop pop) {
    if (mayRead(pop) && pop.expiry().at() >= database.now()) {
      Reply entry =
          Reply.array(
              new Reply.Int(pop.id().session()),
              new Reply.Int(pop.id().number()),
              new Reply.Int(pop.database()),
              new Reply.Int(pop.expiry().isNever() ? -1 : pop.expiry().timeOfDay(database)),
              new Reply.Array(
                  pop.elements().command().stream().<Reply>map(Reply.Bulk::new).toList()));
      pops.add(entry);
      bytes += Reply.memoryOf(entry);
    }
    return bytes < PAGE_BYTES;
  }

  private boolean mayRead(Pop pop) {
    int selected = database.databases().selected();
    database.databases().select(pop.database());
    try {
      return database.listableKeys().test(pop.elements().key());
    } finally {
      database.databases().select(selected);
    }
  }
}
