package synod.server.pubsub;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.Watch;
import synod.server.pubsub.ChangeReader.Batch;
import synod.store.events.ChangeHistory;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.log.Outcome;

/**
 * {@code SYNOD CHANGES}: what a watch would send, by request and reply.
 *
 * <p>It begins with a linearizable read. So it sees each write that was acknowledged before, and a
 * replica that is behind catches up with the version that another one has given to the client.
 */
public final class ChangesCommand {
  private static final String SYNOPSIS =
      "[PREFIX] key FROM version|$ [COUNT n] [BLOCK ms] [SKIP RENEWALS]";

  private static final Usage USAGE =
      new Usage(
              "changes",
              -5,
              Kind.EXCLUSIVE,
              Keys.WATCHED,
              SYNOPSIS + ": the version to go on from, and the changes since the given one")
          .in(Category.PUBSUB, Category.BLOCKING)
          .with(Trait.NOT_IN_TRANSACTION, Trait.ONLY_ASKS);

  static final Reply OF_ANOTHER_STORE =
      new Reply.Failure("TOOOLD this store has never had that version: read the keys");

  private final ReplicatedStore replica;
  private final ChangeWaits waits;
  private final AccessControl access;

  /**
   * @param from empty for {@code $}
   * @param timeoutMs 0 without {@code BLOCK}
   */
  private record Request(
      Watch watch, OptionalLong from, long count, long timeoutMs, boolean skipsRenewals) {}

  public ChangesCommand(ReplicatedStore replica, ChangeWaits waits, AccessControl access) {
    this.replica = replica;
    this.waits = waits;
    this.access = access;
  }

  /** A subcommand of {@code SYNOD}. */
  public CommandSpec spec() {
    return new CommandSpec(USAGE, this::execute);
  }

  /** The options are pairs, so the number of arguments tells whether PREFIX names a key. */
  private static Request parse(Call call) {
    boolean isOfPrefix = call.size() % 2 == 0;
    int at = isOfPrefix ? 4 : 3;
    if ((isOfPrefix && !call.is(2, "PREFIX")) || !call.is(at, "FROM")) {
      throw syntax();
    }
    Bytes key = call.argument(at - 1);
    OptionalLong from =
        call.is(at + 1, "$")
            ? OptionalLong.empty()
            : OptionalLong.of(Versions.parse(call.argument(at + 1)));
    long count = Long.MAX_VALUE;
    long timeoutMs = 0;
    boolean skips = false;
    for (at += 2; at < call.size(); at += 2) {
      if (call.is(at, "COUNT")) {
        count = atLeast(1, call.integer(at + 1), "COUNT must be positive");
      } else if (call.is(at, "BLOCK")) {
        long ms = atLeast(0, call.integer(at + 1), "timeout is negative");
        timeoutMs = ms == 0 ? ChangeWait.FOR_EVER : ms;
      } else if (call.is(at, "SKIP") && call.is(at + 1, "RENEWALS")) {
        skips = true;
      } else {
        throw syntax();
      }
    }
    return new Request(
        isOfPrefix ? Watch.ofPrefix(key) : Watch.ofKey(key), from, count, timeoutMs, skips);
  }

  private static long atLeast(long least, long value, String error) {
    if (value < least) {
      throw CommandError.of(error);
    }
    return value;
  }

  private static CommandError syntax() {
    return CommandError.of("SYNOD CHANGES " + SYNOPSIS);
  }

  private void execute(Call call) {
    Request request = parse(call);
    request.from().ifPresent(from -> requireUnrounded(from, waits.history(), replica.level()));
    int database = call.database();
    Predicate<KeyChange> shows =
        change ->
            !(request.skipsRenewals() && waits.history().isRenewal(change))
                && call.client()
                    .has(rights -> rights.allowRead(database, change.key(), WatchCommands.WATCH));
    var reader = new ChangeReader(request.watch(), database, shows, request.count());
    var wait = new ChangeWait(call, waits, reader, new Answer(call, request.watch(), access));
    long beganAt = call.connection().loop().now();
    Consumer<Outcome.Done> begin = read -> begin(call, request, wait, beganAt);
    // Only a new slot is certain to follow each one that another replica has applied.
    replica.read(time -> isUnknown(request), Outcomes.ifDone(call, begin));
  }

  /**
   * From a rounded version, a client would skip or repeat changes. One before the history is just
   * too old: it may be of an old level, whose versions look like rounded ones. Until the versions
   * are spaced, so can the successor of a version, from which a client may resume.
   */
  static void requireUnrounded(long from, ChangeHistory history, int level) {
    if (level >= Level.DISTINCT_TOKENS && Versions.mayBeRounded(from) && history.isKnown(from)) {
      throw Versions.rounded();
    }
  }

  private boolean isUnknown(Request request) {
    return request.from().orElse(0) > waits.history().next();
  }

  /** A client with a version of an earlier store would otherwise miss all changes, and not know. */
  private void begin(Call call, Request request, ChangeWait wait, long beganAt) {
    if (isUnknown(request)) {
      call.answer(OF_ANOTHER_STORE);
    } else {
      wait.begin(request.from().orElseGet(waits.history()::next), beganAt, request.timeoutMs());
    }
  }

  private record Answer(Call call, Watch watch, AccessControl access)
      implements ChangeWait.Command {
    private static final Reply LOST =
        new Reply.Failure("TOOOLD not all changes since that version are known: read the keys");

    @Override
    public Optional<Reply> refusal() {
      return access.refusal(call).or(() -> WatchCommands.refusalToWatch(call, watch, access));
    }

    @Override
    public Reply reply(Optional<Batch> found) {
      return found.map(Answer::of).orElse(LOST);
    }

    private static Reply of(Batch batch) {
      List<Reply> changes =
          batch.changes().stream()
              .<Reply>map(change -> new Reply.Array(WatchMessages.items(change)))
              .toList();
      return Reply.array(new Reply.Int(batch.next()), new Reply.Array(changes));
    }
  }
}
