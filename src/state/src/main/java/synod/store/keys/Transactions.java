package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.table.ImportCommands;
import synod.store.log.AnswerCodec;
import synod.store.log.Command.Transaction;
import synod.store.scripts.Credit;

/** Applies a transaction: checks its watched keys, then runs its calls within shared limits. */
final class Transactions {
  private Transactions() {}

  /** Returns the encoded answer, which is nil if a watched key has changed. */
  static Bytes apply(Transaction transaction, Keyspace keys) {
    boolean isUnchanged = transaction.watched().stream().allMatch(each -> isUnchanged(each, keys));
    if (!isUnchanged) {
      return AnswerCodec.encode(Reply.NIL);
    }
    keys.begin(transaction.limits());
    return Calls.attempt(() -> runAll(transaction.calls(), false, keys), keys);
  }

  /**
   * Whether a watched key still has its version. A watched version of 0 only requires that the key
   * is missing now.
   */
  private static boolean isUnchanged(Transaction.Watched watched, Keyspace keys) {
    long version = keys.versionOf(watched.database(), watched.key());
    if (version == 0 && watched.version() != 0 && keys.side().watchesMissingKeys()) {
      version = keys.side().missingKeys().version(watched.database(), watched.key());
    }
    return version == watched.version();
  }

  /**
   * Runs calls, and returns their replies.
   *
   * @param failsAsWhole whether the error of a call is thrown. Otherwise it is one of the replies
   */
  static Reply runAll(List<List<Bytes>> calls, boolean failsAsWhole, Keyspace keys) {
    keys.rights().checkUser();
    List<Reply> replies = new ArrayList<>(calls.size());
    long bytes = 0;
    long maxWork = keys.work() + keys.limits().maxSteps();
    long maxBytes = keys.limits().maxReply();
    int allowed = keys.prices().steps().freePerArgument();
    boolean isOfImport =
        keys.rules().hasImports()
            && !calls.isEmpty()
            && ImportCommands.isStep(new Arguments(calls.get(0)));
    for (List<Bytes> call : calls) {
      keys.accounting().forgetScript();
      maxWork += NestedCalls.workOf(call, keys.prices()) + (long) allowed * call.size();
      Reply reply =
          keys.rights().refusalOfQueued(call, keys.rules()).orElseGet(() -> keys.call(call, false));
      // Refuse the whole transaction if the store is full, as Redis does. Otherwise a move of a job
      // could remove it without having added it.
      if (keys.rules().abortsWithoutRoom() && isOutOfSpace(reply, keys)) {
        throw RefusalCode.NO_ROOM.error();
      }
      if ((failsAsWhole || isOfImport) && reply instanceof Reply.Failure failure) {
        throw CommandError.of(failure);
      }
      if (isOfImport && replies.isEmpty() && reply.equals(Reply.NIL)) {
        return Reply.NIL;
      }
      bytes += Calls.sizeOf(reply);
      Credit credit = keys.accounting().usedCredit();
      if (bytes > maxBytes + (credit == null ? 0 : credit.lentForReplies())) {
        throw RefusalCode.TRANSACTION_REPLIES.error(maxBytes);
      }
      if (keys.work() > maxWork + (credit == null ? 0 : credit.extraSteps())) {
        throw RefusalCode.TRANSACTION_STEPS.error();
      }
      replies.add(Calls.unlessRefused(reply, keys));
    }
    return new Reply.Array(replies);
  }

  private static boolean isOutOfSpace(Reply reply, Keyspace keys) {
    return reply instanceof Reply.Failure error
        && keys.dialect().isReply(error, RefusalCode.NO_ROOM.with());
  }
}
