package synod.server.pubsub;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.Bytes;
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
import synod.server.data.StoreAccess;
import synod.store.events.ChangeHistory;
import synod.store.keys.PrefixEntries;

/**
 * {@code SYNOD WATCH}, {@code SYNOD UNWATCH} and {@code SYNOD ENTRIES}. A watch of a key or a
 * prefix starts once the earlier reads and writes of its connection are answered, and one of an
 * owner at once. The first message of a watch follows its reply.
 */
public final class WatchCommands {
  static final Usage WATCH =
      new Usage(
              "synod watch",
              -3,
              Kind.EXCLUSIVE,
              Keys.WATCHED,
              "[PREFIX] key [OWNER owner] [FROM version] [SKIP RENEWALS] [MARKS]: streams changes,"
                  + " also past ones")
          .in(Category.PUBSUB);

  private static final Usage ENTRIES =
      new Usage(
              "entries",
              3,
              Kind.READ,
              Keys.NONE,
              "prefix: a version to watch from, then key, version and value of each string")
          .in(Category.PUBSUB)
          .with(Trait.NOT_IN_TRANSACTION);

  private static final String WATCH_USAGE =
      "SYNOD WATCH [PREFIX] key [OWNER owner] [FROM version]"
          + " | [PREFIX] key [FROM version] SKIP RENEWALS"
          + " | PREFIX prefix [FROM version] [SKIP RENEWALS] MARKS";

  private final PubSub pubSub;
  private final ReplicatedStore replica;
  private final StoreAccess store;
  private final AccessControl access;

  public WatchCommands(
      PubSub pubSub, ReplicatedStore replica, StoreAccess store, AccessControl access) {
    this.pubSub = pubSub;
    this.replica = replica;
    this.store = store;
    this.access = access;
  }

  /** The subcommands of {@code SYNOD}. */
  public List<CommandSpec> specs() {
    return List.of(
        new CommandSpec(WATCH.named("watch"), this::watch).with(Trait.OF_CONNECTION),
        CommandSpec.exclusive(
                "unwatch", -3, "[PREFIX] key [OWNER owner]: ends a watch", WatchCommands::unwatch)
            .with(Trait.OF_CONNECTION)
            .in(Category.PUBSUB),
        new CommandSpec(ENTRIES, this::entries));
  }

  /** Whether a request begins or ends the watch of an owner. */
  public static boolean isOfOwner(Call call) {
    return call.size() > 4
        && call.is(0, "SYNOD")
        && (call.is(1, "WATCH") || call.is(1, "UNWATCH"))
        && watchOf(call).kind().hasOwner();
  }

  /** A key may be named {@code PREFIX}, but {@code PREFIX OWNER MARKS} watches a prefix. */
  private static Watch watchOf(Call call) {
    int size = call.size();
    if ((size == 5 || size == 7)
        && call.is(3, "OWNER")
        && !(call.is(1, "WATCH") && call.is(2, "PREFIX") && call.is(size - 1, "MARKS"))) {
      return Watch.ofOwner(call.argument(2), call.argument(4));
    }
    if ((size == 6 || size == 8) && call.is(2, "PREFIX") && call.is(4, "OWNER")) {
      return Watch.ofOwnerInPrefix(call.argument(3), call.argument(5));
    }
    return size > 3 && call.is(2, "PREFIX")
        ? Watch.ofPrefix(call.argument(3))
        : Watch.ofKey(call.argument(2));
  }

  private static Watch.Options optionsOf(Call call, Watch.Kind kind, long next) {
    int first =
        switch (kind) {
          case KEY -> 3;
          case PREFIX -> 4;
          case OWNER -> 5;
          case OWNER_IN_PREFIX -> 6;
        };
    boolean hasMarks =
        kind == Watch.Kind.PREFIX && call.size() > first && call.is(call.size() - 1, "MARKS");
    int end = call.size() - (hasMarks ? 1 : 0);
    boolean skips =
        !kind.hasOwner()
            && end >= first + 2
            && call.is(end - 2, "SKIP")
            && call.is(end - 1, "RENEWALS");
    end -= skips ? 2 : 0;
    boolean hasStart = end == first + 2 && call.is(first, "FROM");
    if (end != first && !hasStart) {
      throw CommandError.of(WATCH_USAGE);
    }
    return new Watch.Options(
        hasStart ? Versions.parse(call.argument(first + 1)) : next, hasMarks, skips);
  }

  /**
   * A version that this replica has not reached comes from one that is ahead, or from another
   * store. Only a read tells which. A waiter for a lock repeats its request anyway.
   */
  private void watch(Call call) {
    Watch watch = watchOf(call);
    ChangeHistory history = pubSub.history();
    Watch.Options options = optionsOf(call, watch.kind(), history.next());
    if (watch.kind().hasOwner()) {
      begin(call, watch, options);
      return;
    }
    ChangesCommand.requireUnrounded(options.from(), history, replica.level());
    if (options.from() <= history.next()) {
      begin(call, watch, options);
    } else {
      replica.read(
          time -> options.from() > history.next(),
          Outcomes.ifDone(call, read -> beginAfterRead(call, watch, options)));
    }
  }

  private void beginAfterRead(Call call, Watch watch, Watch.Options options) {
    if (options.from() > pubSub.history().next() || call.connection().state().isClosing()) {
      call.answer(ChangesCommand.OF_ANOTHER_STORE);
    } else {
      begin(call, watch, options);
    }
  }

  /** Answers the version from which the client would have to watch in order to miss nothing. */
  private void begin(Call call, Watch watch, Watch.Options options) {
    long next = pubSub.history().next();
    if (!call.connection().subscriptions().watch(call, watch, options)) {
      throw new CommandError(
          String.format(
              Locale.ROOT,
              "TOOOLD not all changes since version %d are known: watch from %d, then read the keys",
              options.from(),
              next));
    }
    if (watch.kind().hasOwner()) {
      store.expectChange();
    }
    Reply version = new Reply.Int(Math.max(options.from(), next));
    call.answer(
        new Reply.Message(List.of(Reply.text("watch"), new Reply.Bulk(watch.key()), version)));
  }

  private static void unwatch(Call call) {
    Watch watch = watchOf(call);
    call.connection().subscriptions().unwatch(watch);
    call.answer(new Reply.Message(List.of(Reply.text("unwatch"), new Reply.Bulk(watch.key()))));
  }

  private void entries(Call call) {
    Bytes prefix = call.argument(2);
    Optional<Reply> denial = refusalToWatch(call, Watch.ofPrefix(prefix), access);
    if (denial.isPresent()) {
      call.reject(denial.get());
    } else {
      store.read(call, new PrefixEntries(prefix, WATCH));
    }
  }

  /** A request that shows what a watch of a key or prefix would show needs the right to that. */
  static Optional<Reply> refusalToWatch(Call call, Watch watch, AccessControl access) {
    List<Bytes> request = new ArrayList<>(List.of(call.argument(0), Bytes.utf8("watch")));
    if (watch.kind().isOfPrefix()) {
      request.add(Bytes.utf8("prefix"));
    }
    request.add(watch.key());
    return access.refusal(call, call.spec().orElseThrow(), request);
  }
}
