package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamCommands;
import synod.commands.stream.StreamTrim;
import synod.commands.stream.StreamValue;
import synod.commands.usage.RedisCommand;

/** How {@code XADD} and {@code XTRIM} remove the oldest entries. */
final class OldTrims {
  static final List<Difference> ALL =
      List.of(
          below(Level.TRIMMED_RUNS, "xadd").runs(add(OfLevel12::new)),
          below(Level.TRIMMED_RUNS, "xtrim").runs(trim(OfLevel12::new)),
          below(Level.REDIS_8, "xadd").runs(add(OfLevel8::new)),
          below(Level.REDIS_8, "xtrim").runs(trim(OfLevel8::new)),
          below(Level.RANKS, "xadd").runs(add(OfLevel7::new)),
          below(Level.RANKS, "xtrim").runs(trim(OfLevel7::new)));

  /** To remove more one by one would hold up all other commands. */
  private static final int MAX_REMOVED = 50_000;

  /** The work of a scan through about 64 MiB of entries. */
  private static final long MAX_WORK = 1_250_000;

  private OldTrims() {}

  private static RedisCommand.Function add(Supplier<StreamTrim> trim) {
    return (arguments, database) -> StreamCommands.add(arguments, database, trim.get());
  }

  private static RedisCommand.Function trim(Supplier<StreamTrim> trim) {
    return (arguments, database) -> StreamCommands.trim(arguments, database, trim.get());
  }

  /** With {@code ~} too, it removes each entry as soon as that is due. */
  private static class OfLevel12 extends StreamTrim {
    @Override
    protected long shortestRun(long kept) {
      return 1;
    }
  }

  /** It lacks {@code KEEPREF}, {@code DELREF} and {@code ACKED}. */
  private static class OfLevel8 extends OfLevel12 {
    @Override
    protected boolean readReferences(Arguments arguments, int at) {
      return false;
    }
  }

  /** It removes the entries one by one. */
  private static final class OfLevel7 extends OfLevel8 {
    @Override
    protected long remove(StreamValue stream, long wanted, Database database) {
      long most = wanted == 0 ? MAX_REMOVED : Math.min(wanted, MAX_REMOVED);
      long maxWork = database.work() + MAX_WORK;
      List<EntryId> oldest = new ArrayList<>();
      stream.scanIds(id -> {
        boolean isDue = isDue(id, stream.length() - oldest.size());
        boolean hasRoom = oldest.size() < most && database.work() < maxWork;
        if (isDue && !hasRoom && !isApproximate) {
          throw CommandError.of(
              "at most 50,000 entries or 64 MiB are trimmed at once: repeat XTRIM with ~ until it"
                  + " answers 0");
        }
        return isDue && hasRoom && oldest.add(id);
      });
      stream.trim(oldest);
      return oldest.size();
    }
  }
}
