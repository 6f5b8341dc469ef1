package synod.server.pubsub;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Decimal;
import synod.commands.LockMode;
import synod.commands.Reply;
import synod.commands.usage.Keys;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Watch;
import synod.server.pubsub.ChangeReader.Batch;

/**
 * The wait of {@code SYNOD ACQUIRE ... BLOCK ms}. The log queues the owner, as for {@code WAIT}.
 * The replica then holds back that reply, and waits for the hand-over as a watch of the owner does.
 *
 * <p>The wait takes at most a third of the time to live. So a client that repeats its request keeps
 * its place, and a lock that it gets has most of its time left.
 */
public final class BlockingAcquire {
  private static final String NAME = "acquire";

  private final ChangeWaits waits;
  private final AccessControl access;

  public BlockingAcquire(ChangeWaits waits, AccessControl access) {
    this.waits = waits;
    this.access = access;
  }

  /** Whether a request may block. Later requests of its connection must not start meanwhile. */
  public static boolean blocks(Call call) {
    int size = call.size();
    return size >= Keys.MODE_OF_ACQUIRE + 2
        && call.command().name().equals("synod|" + NAME)
        && call.is(size - 2, "BLOCK")
        && Decimal.parse(call.argument(size - 1)).isPresent()
        && call.commandId().isEmpty();
  }

  /** Adds the wait to {@code ACQUIRE}, and returns each other subcommand as it is. */
  public CommandSpec addTo(CommandSpec spec) {
    return spec.usage().name().equals(NAME)
        ? new CommandSpec(spec.usage(), call -> execute(call, spec.handler()))
        : spec;
  }

  private void execute(Call call, Consumer<Call> write) {
    if (blocks(call)) {
      long beganAt = call.connection().loop().now();
      call.continueWith(reply -> written(call, reply, beganAt));
    }
    write.accept(call);
  }

  private void written(Call call, Reply reply, long beganAt) {
    List<Reply> items = Reply.itemsOf(reply);
    if (items.size() == 3 && items.getLast() instanceof Reply.Int version) {
      new ChangeWait(call, waits, readerOf(call), new Answer(call, reply, access))
          .begin(version.value(), beganAt, timeoutMs(call));
    } else {
      call.answer(reply);
    }
  }

  /** Other keys below the name may have the same owner, and are no grant of this request. */
  private static ChangeReader readerOf(Call call) {
    LockMode mode =
        LockMode.at(Keys.MODE_OF_ACQUIRE, new Arguments(call.arguments())).orElseThrow();
    Bytes lock = call.argument(2);
    Bytes owner = call.argument(3);
    if (!mode.isShared()) {
      return new ChangeReader(Watch.ofOwner(lock, owner), call.database(), change -> true, 1);
    }
    Predicate<Bytes> isGrant =
        mode.kind() == LockMode.Kind.PERMITS
            ? key -> mode.indexOf(lock, key).isPresent()
            : mode.keys(lock, owner)::contains;
    Watch watch = Watch.ofOwnerInPrefix(LockMode.prefixOf(lock), owner);
    return new ChangeReader(watch, call.database(), change -> isGrant.test(change.key()), 1);
  }

  private static long timeoutMs(Call call) {
    TimeUnit unit = call.is(4, "PX") ? TimeUnit.MILLISECONDS : TimeUnit.SECONDS;
    long third = unit.toMillis(call.integer(5)) / 3;
    long ms = call.integer(call.size() - 1);
    return ms == 0 ? third : Math.min(ms, third);
  }

  /** {@code queued}: the reply of the log. */
  private record Answer(Call call, Reply queued, AccessControl access)
      implements ChangeWait.Command {
    @Override
    public Optional<Reply> refusal() {
      return access.refusal(call);
    }

    /** The version of a hand-over is its token. After any other change, the client asks again. */
    @Override
    public Reply reply(Optional<Batch> found) {
      return found
          .flatMap(batch -> batch.changes().stream().findFirst())
          .filter(change -> change.record().isPresent())
          .map(grant -> Reply.array(new Reply.Bulk(grant.key()), new Reply.Int(grant.version())))
          .orElse(queued);
    }
  }
}
