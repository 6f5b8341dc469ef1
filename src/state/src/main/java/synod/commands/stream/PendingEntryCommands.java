package synod.commands.stream;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.MemoryLimit;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands for entries that a consumer has got and not acknowledged. */
public final class PendingEntryCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.STREAMS,
          removes(
                  "xack",
                  -4,
                  Keys.FIRST,
                  O_M,
                  "group id ...: these entries are done",
                  PendingEntryCommands::acknowledge)
              .notifiesNothing()
              .fast()
              .onlyWrites(),
          reads(
              "xpending",
              -3,
              Keys.FIRST,
              O_M,
              "group [[IDLE ms] start end count [consumer]]: the pending entries",
              PendingEntryCommands::pending),
          removes(
                  "xclaim",
                  -6,
                  Keys.FIRST,
                  O_M,
                  "group consumer idle-ms id ... [options]: takes over pending entries",
                  claim(Claim::new))
              .returningData()
              .notifiesNothing()
              .fast()
              .onlyWrites()
              .mayTakeLong(),
          removes(
                  "xautoclaim",
                  -6,
                  Keys.FIRST,
                  O_M,
                  "group consumer idle-ms start [COUNT n] [JUSTID]: takes over idle entries",
                  PendingEntryCommands::claimIdle)
              .returningData()
              .notifiesNothing()
              .fast()
              .onlyWrites()
              .mayTakeLong());

  /** {@code XAUTOCLAIM} looks at so many entries for each that it may claim, as in Redis. */
  private static final int EXAMINED_PER_CLAIM = 10;

  private static final int DEFAULT_CLAIMS = 100;

  /** Redis refuses a greater count. */
  private static final long MAX_CLAIMS = Long.MAX_VALUE / 16;

  /** In a reply, besides the name of its consumer. */
  static final int PENDING_BYTES = 64;

  private PendingEntryCommands() {}

  /** The group that a command names after its key. */
  static ConsumerGroup group(Arguments arguments, Database database) {
    return new StreamValue(database, arguments.get(1))
        .group(arguments.get(2))
        .orElseThrow(() -> GroupCommands.noKeyOrGroup(arguments.get(1), arguments.get(2), ""));
  }

  private static Reply acknowledge(Arguments arguments, Database database) {
    Optional<ConsumerGroup> group =
        new StreamValue(database, arguments.get(1)).group(arguments.get(2));
    long done = 0;
    if (group.isPresent()) {
      for (EntryId id : arguments.map(3, EntryId::parse)) {
        done += group.get().acknowledge(id) ? 1 : 0;
      }
    }
    return new Reply.Int(done);
  }

  // ---------------------------------------------------------------- XPENDING

  private static Reply pending(Arguments arguments, Database database) {
    if (arguments.size() == 3) {
      return summary(group(arguments, database), database);
    }
    int at = arguments.is(3, "IDLE") ? 5 : 3;
    if (at == 5 && arguments.size() >= 6 && arguments.size() <= 9) {
      arguments.integer(4);
    }
    // Redis takes as many arguments without IDLE as with it, and then ignores the consumer.
    if (arguments.size() < at + 3 || arguments.size() > 9) {
      throw CommandError.syntax();
    }
    long minIdle = at == 5 ? arguments.integer(4) : 0;
    long count = arguments.integer(at + 2);
    EntryId start = EntryId.parseStart(arguments.get(at));
    EntryId end = EntryId.parseEnd(arguments.get(at + 1));
    ConsumerGroup group = group(arguments, database);
    MemoryLimit limit = MemoryLimit.ofEntries(database);
    long maxWork = database.work() + database.maxSteps();
    List<Reply> found = new ArrayList<>();
    Predicate<Pending> gather =
        pending -> {
          if (database.work() > maxWork) {
            throw RefusalCode.MANY_PENDING.error();
          }
          boolean isWanted = found.size() < count && !pending.id().isAfter(end);
          if (isWanted && pending.idle(database.now()) >= minIdle) {
            limit.add(PENDING_BYTES + pending.consumer().size());
            found.add(describe(pending, database.now()));
          }
          return isWanted;
        };
    if (arguments.size() > at + 3) {
      group
          .consumer(arguments.get(at + 3))
          .ifPresent(owner -> group.scanPending(owner, start, gather));
    } else {
      group.scanPending(start, gather);
    }
    return new Reply.Array(found);
  }

  private static Reply describe(Pending pending, long now) {
    return Reply.array(
        pending.id().reply(),
        new Reply.Bulk(pending.consumer()),
        new Reply.Int(pending.isReleased() ? -1 : pending.idle(now)),
        new Reply.Int(pending.deliveries()));
  }

  private static Reply summary(ConsumerGroup group, Database database) {
    Reply count = new Reply.Int(group.pendingCount());
    if (group.pendingCount() == 0) {
      return Reply.array(count, Reply.NIL, Reply.NIL, Reply.NO_ARRAY);
    }
    MemoryLimit limit = MemoryLimit.ofConsumers(database);
    List<Reply> owners = new ArrayList<>();
    group.scanConsumers(each ->
        each.pending() == 0
            || owners.add(
                Reply.array(limit.bulk(each.name()), limit.bulk(Decimal.write(each.pending())))));
    List<EntryId> ends = group.pendingEnds();
    return Reply.array(count, ends.get(0).reply(), ends.get(1).reply(), new Reply.Array(owners));
  }

  // ---------------------------------------------------------------- claims

  public static RedisCommand.Function claim(BiFunction<Arguments, Database, Claim> claims) {
    return (arguments, database) -> {
      ConsumerGroup group = group(arguments, database);
      Claim claim = claims.apply(arguments, database);
      List<EntryId> ids =
          arguments.from(5).stream()
              .map(EntryId::tryParse)
              .takeWhile(Optional::isPresent)
              .map(Optional::orElseThrow)
              .toList();
      claim.readOptions(arguments, 5 + ids.size());
      claim.begin(group);
      ids.forEach(id -> claim.take(group, id));
      return claim.taken();
    };
  }

  private static Reply claimIdle(Arguments arguments, Database database) {
    Claim claim = new Claim(arguments, database);
    EntryId start = EntryId.parseStart(arguments.get(5));
    long count = readIdleOptions(arguments, claim);
    ConsumerGroup group = group(arguments, database);
    claim.begin(group);
    long most = EXAMINED_PER_CLAIM * count;
    List<EntryId> ids = new ArrayList<>();
    group.scanPending(start, pending -> ids.add(pending.id()) && ids.size() <= most);
    int next = 0;
    while (next < Math.min(most, ids.size()) && claim.hasFewerThan(count)) {
      claim.take(group, ids.get(next++));
    }
    EntryId cursor = next < ids.size() ? ids.get(next) : EntryId.ZERO;
    return Reply.array(cursor.reply(), claim.taken(), claim.gone());
  }

  /** Returns how many entries {@code XAUTOCLAIM} may claim. */
  private static long readIdleOptions(Arguments arguments, Claim claim) {
    long count = DEFAULT_CLAIMS;
    for (int at = 6; at < arguments.size(); at++) {
      if (arguments.isOption(at, "COUNT")) {
        count = Decimal.parse(arguments.get(++at)).orElse(0);
        if (count <= 0 || count > MAX_CLAIMS) {
          throw CommandError.of("COUNT must be > 0");
        }
      } else if (arguments.is(at, "JUSTID")) {
        claim.onlyIds();
      } else {
        throw CommandError.syntax();
      }
    }
    return Math.min(count, Portion.MAX_PER_GROUP);
  }
}
