package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import java.util.Optional;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.stream.Claim;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.ConsumerGroup.Consumer;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.GroupCommands;
import synod.commands.stream.PendingEntryCommands;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamReadCommands;
import synod.commands.table.WaitingCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.StreamRead;

/** The commands that read streams, and those of groups. */
final class OldStreams {
  static final List<Difference> ALL =
      List.of(
          below(Level.UNINDEXED_CLAIMS, "xreadgroup")
              .runs((arguments, database) -> new IndexedClaims(arguments, database).readAll()),
          below(Level.POLL_REPORTS, "synod take").runs(WaitingCommands::takeInTime),
          below(Level.COORDINATION, "synod take").checks(OldStreams::checkHasNoClaim),
          below(Level.WHOLE_STREAM_READS, "xread", "xreadgroup")
              .runs((arguments, database) -> new PortionedRead(arguments, database).readAll()),
          below(
                  Level.CONSUMER_REFUSALS,
                  "xinfo stream",
                  "xinfo groups",
                  "xinfo consumers",
                  "xpending")
              .wraps(OldStreams::askingForSmallerCount),
          below(Level.FAIR_STREAM_READS, "xread", "xreadgroup")
              .runs((arguments, database) -> new GreedyRead(arguments, database).readAll()),
          below(Level.APPLIED_LIMITS, "xgroup delconsumer").runs(OldStreams::deleteConsumer),
          below(Level.EDGE_CASES, "xreadgroup")
              .runs((arguments, database) -> new GroupRead(arguments, database).readAll()),
          below(Level.DATA_COMMANDS, "xread", "xreadgroup").translates(OldStreams::withoutNewest),
          below(Level.EDGE_CASES, "xclaim").runs(PendingEntryCommands.claim(UncountedClaim::new)),
          below(Level.EDGE_CASES, "xautoclaim").translates(OldStreams::withSmallerCount),
          below(Level.EDGE_CASES, "xpending").checks(OldStreams::checkLength));

  /** Pending entries are removed one by one. */
  private static final int MAX_FORGOTTEN = 50_000;

  private OldStreams() {}

  private static RedisCommand.Function askingForSmallerCount(RedisCommand.Function later) {
    return (arguments, database) -> {
      try {
        return later.run(arguments, database);
      } catch (CommandError error) {
        throw error.is(RefusalCode.MANY_CONSUMERS)
            ? RefusalCode.LARGE_ENTRIES.error(database.limits().maxReply())
            : error;
      }
    };
  }

  private static void checkHasNoClaim(Arguments take, Database database) {
    if (WaitingCommands.waitOf(take, 0).claims()) {
      throw WaitingCommands.doesNotWait(take.get(4));
    }
  }

  private static Reply deleteConsumer(Arguments arguments, Database database) {
    ConsumerGroup group =
        GroupCommands.group(GroupCommands.existing(arguments, database), arguments);
    Optional<Consumer> consumer = group.consumer(arguments.get(4));
    long pending = consumer.map(Consumer::pending).orElse(0L);
    if (pending > MAX_FORGOTTEN) {
      throw CommandError.of(
          "the consumer has more than 50,000 pending entries: XACK or XAUTOCLAIM them first");
    }
    consumer.ifPresent(found -> group.delete(found, (all, names) -> names.forEach(all::remove)));
    return new Reply.Int(pending);
  }

  /** {@code +} is no id. */
  private static Arguments withoutNewest(Arguments arguments) {
    return Translations.replaceEach(
        arguments,
        arguments.size() - StreamRead.parseWithoutClaim(arguments).ids().size(),
        at -> arguments.get(at).equals(StreamRead.NEWEST),
        Translations.UNKNOWN);
  }

  /** No count is too great. */
  private static Arguments withSmallerCount(Arguments arguments) {
    return Translations.replaceEach(
        arguments,
        6,
        at -> Decimal.parse(arguments.get(at)).orElse(0) > Integer.MAX_VALUE,
        Decimal.write(Integer.MAX_VALUE));
  }

  /** The number of arguments is checked first, and none may follow the consumer. */
  private static void checkLength(Arguments arguments, Database database) {
    if (arguments.size() > 3) {
      int start = arguments.is(3, "IDLE") ? 5 : 3;
      if (arguments.size() < start + 3 || arguments.size() > start + 4) {
        throw CommandError.syntax();
      }
    }
  }

  /** {@code CLAIM} finds only the entries that its index covers. */
  private static final class IndexedClaims extends StreamReadCommands {
    IndexedClaims(Arguments arguments, Database database) {
      super(StreamRead.parse(arguments), database);
    }

    @Override
    protected int searchedPerIndexed() {
      return 0;
    }
  }

  /** One stream may take the whole portion. Each later one then gives a single entry. */
  private static class GreedyRead extends PortionedRead {
    GreedyRead(Arguments arguments, Database database) {
      super(arguments, database);
    }

    @Override
    protected void beginStream() {}
  }

  /** It never counts on from {@code ENTRIESREAD}, and {@code NOACK} makes a consumer active too. */
  private static final class GroupRead extends GreedyRead {
    GroupRead(Arguments arguments, Database database) {
      super(arguments, database);
    }

    @Override
    protected void advance(
        ConsumerGroup group, StreamRead.Reader reader, List<StreamEntry> entries) {
      group.advanceByLag(entries.getLast().id(), entries.size());
      group.setActive(reader.consumer(), database.now());
    }
  }

  /** After {@code LASTID} the group does not know how many entries it has read. */
  private static final class UncountedClaim extends Claim {
    UncountedClaim(Arguments arguments, Database database) {
      super(arguments, database);
    }

    @Override
    protected Position skippedTo(EntryId id, ConsumerGroup group) {
      return new Position(id, Position.UNKNOWN);
    }
  }
}
