package synod.commands.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;

/** A consumer takes over pending entries: one {@code XCLAIM} or {@code XAUTOCLAIM}. */
public class Claim {
  /** No entry has been idle for longer, in ms. Sums with it do not overflow. */
  private static final long MAX_IDLE = Long.MAX_VALUE / 4;

  private final Database database;
  private final long maxWork;
  private final Bytes consumer;
  private final long minIdle;

  private long idle;
  private long deliveries = -1;
  private boolean isForced;
  private boolean isOnlyIds;
  private EntryId delivered = EntryId.ZERO;

  private final Portion portion;
  private final List<Reply> taken = new ArrayList<>();
  private final List<Reply> gone = new ArrayList<>();

  protected Claim(Arguments arguments, Database database) {
    this.database = database;
    this.portion = Portion.ofGroup(database);
    long quota = database.prices().quotas().stepsOfClaim();
    this.maxWork = database.work() + Math.max(quota, database.maxSteps());
    this.consumer = arguments.get(3);
    this.minIdle =
        arguments.integer(4, "Invalid min-idle-time argument for " + arguments.keyword(0));
  }

  /** The options of {@code XCLAIM}. */
  void readOptions(Arguments arguments, int from) {
    for (int at = from; at < arguments.size(); at++) {
      if (arguments.is(at, "FORCE")) {
        isForced = true;
      } else if (arguments.is(at, "JUSTID")) {
        onlyIds();
      } else if (arguments.isOption(at, "IDLE")) {
        idle = number(arguments, ++at, "IDLE");
      } else if (arguments.isOption(at, "TIME")) {
        long time = number(arguments, ++at, "TIME");
        idle = time < 0 ? 0 : database.timeOfDay().orElseThrow(CommandError::noTimeOfDay) - time;
      } else if (arguments.isOption(at, "RETRYCOUNT")) {
        deliveries = number(arguments, ++at, "RETRYCOUNT");
      } else if (arguments.isOption(at, "LASTID")) {
        delivered = EntryId.parse(arguments.get(++at));
      } else {
        throw CommandError.of(
            "Unrecognized XCLAIM option '" + Arguments.quoted(arguments.get(at)) + "'");
      }
    }
    idle = idle < 0 || idle > MAX_IDLE ? 0 : idle;
  }

  private static long number(Arguments arguments, int at, String option) {
    return arguments.integer(at, "Invalid " + option + " option argument for XCLAIM");
  }

  /** The consumer gets no fields, so this counts as no delivery. */
  void onlyIds() {
    isOnlyIds = true;
  }

  void begin(ConsumerGroup group) {
    group.see(consumer, database.now());
    if (delivered.isAfter(group.position().delivered())) {
      group.moveTo(skippedTo(delivered, group));
    }
  }

  /** The position of a group after the option {@code LASTID}. */
  protected Position skippedTo(EntryId id, ConsumerGroup group) {
    return new Position(id, group.position().read());
  }

  /** Takes an entry if it has been idle for long enough. A deleted one is no longer pending. */
  void take(ConsumerGroup group, EntryId id) {
    if (database.work() > maxWork) {
      throw RefusalCode.MANY_CLAIMS.error();
    }
    Optional<StreamEntry> entry = group.stream().get(id);
    if (entry.isEmpty()) {
      if (group.acknowledge(id)) {
        gone.add(id.reply());
      }
      return;
    }
    Optional<Pending> old = group.pending(id);
    if (old.isPresent() ? old.get().idle(database.now()) >= minIdle : isForced) {
      long counted = old.map(Pending::deliveries).orElse(1L) + (isOnlyIds ? 0 : 1);
      group.assign(
          new Pending(id, consumer, database.now() - idle, deliveries < 0 ? counted : deliveries));
      if (taken.isEmpty()) {
        group.setActive(consumer, database.now());
      }
      portion.add(isOnlyIds ? 0 : entry.get().replyBytes());
      taken.add(isOnlyIds ? id.reply() : entry.get().reply());
    }
  }

  /** Also false if the reply is large enough, or the command has worked long enough. */
  boolean hasFewerThan(long count) {
    return taken.size() + gone.size() < count && portion.hasRoom() && database.work() <= maxWork;
  }

  Reply taken() {
    return new Reply.Array(taken);
  }

  /** The ids that were pending, and that the stream has no longer. */
  Reply gone() {
    return new Reply.Array(gone);
  }
}
