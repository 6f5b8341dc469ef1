package synod.commands.types;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * One call of {@code SYNOD LOCKS}: a {@link Scan} that returns the keys which are locks, and the
 * queues that wait for these keys. A user sees a queue only through a key that it may read.
 */
public final class LockListing {
  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          reads(
                  "synod locks",
                  -3,
                  Keys.NONE,
                  O_M,
                  "cursor [MATCH pattern] [COUNT n]: some of the locks, with their owners and queues",
                  (arguments, database) -> new LockListing(database).run(arguments))
              .since(Level.COORDINATION));

  /** So many waiters of each queue are named. */
  private static final int MAX_WAITERS = 10;

  private final Database database;
  private final MemoryLimit limit;
  private final List<Reply> holders = new ArrayList<>();
  private final List<Reply> queues = new ArrayList<>();
  private final Set<Bytes> listedQueues = new TreeSet<>();

  private LockListing(Database database) {
    this.database = database;
    this.limit = MemoryLimit.ofReply(database);
  }

  private Reply run(Arguments arguments) {
    List<Bytes> names = new ArrayList<>();
    Scan scan = new Scan(arguments, 2, false, database);
    var page = (Reply.Array) scan.run(Scan.PAGING, database.names(), (key, none) -> names.add(key));
    Predicate<Bytes> listable = database.listableKeys();
    for (Bytes name : names) {
      if (listable.test(name) && database.key(name).isLock()) {
        add(database.key(name));
      }
    }
    return array(page.items().getFirst(), new Reply.Array(holders), new Reply.Array(queues));
  }

  private void add(Database.Key lock) {
    holders.add(
        array(
            limit.bulk(lock.name()),
            limit.bulk(lock.string().orElseThrow()),
            new Reply.Int(lock.token()),
            new Reply.Int(lock.timeToLive())));
    if (database.hasLockWaiters()) {
      addQueue(lock.name(), lock.name());
      LockMode.sharedQueueOf(lock.name()).ifPresent(queue -> addQueue(queue, lock.name()));
    }
  }

  private void addQueue(Bytes name, Bytes key) {
    if (listedQueues.contains(name)) {
      return;
    }
    DatabaseKey queue = new DatabaseKey(database.databases().selected(), name);
    List<Waiter> first = database.lockQueues().waiters(queue, MAX_WAITERS);
    if (first.isEmpty()) {
      return;
    }
    LockMode mode = first.getFirst().mode();
    if (!mode.isShared()
        || mode.indexOf(mode.lockOf(name), key).isPresent()
        || database.lockGrants().contains(key)) {
      listedQueues.add(name);
      queues.add(
          array(
              limit.bulk(mode.lockOf(name)),
              new Reply.Int(database.lockQueues().length(queue)),
              new Reply.Array(first.stream().map(this::describe).toList())));
    }
  }

  private Reply describe(Waiter waiter) {
    return array(
        limit.bulk(waiter.owner()),
        Reply.text(waiter.mode().kind().name().toLowerCase(Locale.ROOT)),
        new Reply.Int(waiter.expiry().left(database.now())));
  }

  private static Reply array(Reply... items) {
    return new Reply.Array(List.of(items));
  }
}
