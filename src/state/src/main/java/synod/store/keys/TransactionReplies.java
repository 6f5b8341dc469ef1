package synod.store.keys;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.store.log.ReplyCodec;

/**
 * The replies of a transaction that only reads. On a frozen state they need not fit into memory. A
 * first pass finds out whether a command needs a slot, and keeps only the replies that took much
 * work for their size. The others are read again when the client takes them.
 */
final class TransactionReplies extends Reply.LazyItems {
  /**
   * The maximum work, in steps per byte of the reply, for which the first pass drops a reply. A
   * dropped reply is computed again on the event loop when the client takes it.
   */
  private static final int STEPS_PER_BYTE = 4;

  /**
   * The maximum total work, in steps, for which the first pass drops a reply. This limit does not
   * apply to a reply that is a single string.
   */
  private static final int MAX_STEPS_AGAIN = 150_000;

  /** The reply bytes that count as one step. This limits a read under the lock to about 1 MiB. */
  private static final int BYTES_PER_STEP = 8;

  /**
   * The work limit of the whole transaction, as a multiple of the step limit of one command. The
   * limit can be high because such a long read delays only other slow reads, and not the log.
   */
  private static final int MAX_WORK = 16;

  private final List<Query.Single> commands;
  private final Keyspace keys;
  private final @Nullable Reply[] kept;
  private final long seed;
  private long keptBytes;
  private long largestOther;

  private TransactionReplies(List<Query.Single> commands, Keyspace keys) {
    this.commands = commands;
    this.keys = keys;
    this.kept = new Reply[commands.size()];
    this.seed = keys.random(Integer.MAX_VALUE);
  }

  static Reply of(List<Query.Single> commands, Keyspace keys) {
    return new TransactionReplies(commands, keys).firstPass();
  }

  private Reply firstPass() {
    for (int i = 0; i < kept.length; i++) {
      long before = keys.work();
      Reply reply = get(i);
      if (reply instanceof Reply.NeedsSlot) {
        return reply;
      }
      long bytes = Reply.memoryOf(reply);
      long work = keys.work() - before;
      // The tables count neither a search, nor a key that an earlier command has read.
      keys.tables().spend(keys.prices().steps().call() + work + bytes / BYTES_PER_STEP);
      boolean isBrief = work <= MAX_STEPS_AGAIN || reply instanceof Reply.Bulk;
      if (keys.isFrozen() && isBrief && work <= STEPS_PER_BYTE * bytes) {
        largestOther = Math.max(largestOther, bytes);
      } else {
        kept[i] = reply;
        keptBytes += keys.isFrozen() ? bytes : ReplyCodec.size(reply);
      }
      if (keptBytes > keys.limits().maxReply()) {
        return RefusalCode.TRANSACTION_REPLIES
            .error(keys.limits().maxReply())
            .reply(keys.dialect());
      }
      if (keys.work() / MAX_WORK > keys.limits().maxSteps()) {
        return RefusalCode.TRANSACTION_STEPS.error().reply(keys.dialect());
      }
    }
    return new Reply.Array(keys.isFrozen() ? this : List.copyOf(this));
  }

  @Override
  public Reply get(int index) {
    Reply reply = kept[index];
    return reply != null ? reply : read(index);
  }

  private Reply read(int index) {
    Query.Single command = commands.get(index);
    Arguments arguments = command.arguments();
    try {
      command.usage().check(arguments, keys.maxKeyBytes());
      Optional<Reply> denial = keys.rights().refusalOfQueued(arguments.all(), keys.rules());
      if (denial.isPresent()) {
        return denial.get();
      }
      // Check the user's rights here too: below log level 8, refusalOfQueued refuses nothing.
      keys.rights().check(command.usage(), arguments);
    } catch (CommandError mistake) {
      return mistake.reply(keys.dialect());
    }
    keys.useSeed(seed + index); // with another seed, the second pass could pick an expired key
    return command.run(keys);
  }

  @Override
  public int size() {
    return kept.length;
  }

  @Override
  public long memory() {
    return keptBytes + largestOther;
  }
}
