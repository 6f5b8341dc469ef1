package synod.replica.hosting;

import java.util.List;
import synod.base.Bytes;
import synod.base.Emitted;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.paxos.CommandResult;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.SessionId;

/**
 * Bounds the large answers in transit from the learner to the gateway. A learner that catches up
 * applies thousands of slots in one step, and a command of 20 bytes can have an answer of
 * megabytes.
 */
public final class AnswerBacklog {
  private static final int LARGE = 512;

  private static final Bytes LOST =
      AnswerCodec.encode(new SessionAnswer.Refusal(SessionAnswer.Reason.ANSWER_NOT_SAVED));

  private final SessionId first;
  private final ClientMemory memory;

  /** {@code first} is the first session of the gateway. */
  public AnswerBacklog(SessionId first, Accounts accounts) {
    this.first = first;
    this.memory = accounts.newClient();
  }

  /**
   * Returns the result to pass to the gateway, and counts the memory of a large answer. It replaces
   * a large answer by {@code ANSWER_NOT_SAVED} if the answer is for another gateway, or if there is
   * no memory for it. Another gateway's result also loses its messages.
   */
  public CommandResult admit(CommandResult result) {
    int size = result.answer().size();
    if (size <= LARGE && result.emitted().isEmpty()) {
      return result;
    }
    SessionId session = SessionId.of(result.session());
    boolean isOwn =
        session.replica().equals(first.replica()) && session.incarnation() >= first.incarnation();
    List<Emitted> emitted = isOwn ? result.emitted() : List.of();
    if (size <= LARGE) {
      return isOwn ? result : result.with(result.clearings(), emitted);
    }
    if (!isOwn || !memory.accounts().hasCapacity(Account.RESULTS, size)) {
      return new CommandResult(
          result.session(), result.number(), LOST, result.cost(), result.clearings(), emitted);
    }
    memory.add(Account.RESULTS, size);
    return result;
  }

  /** Releases the memory that was counted for these results, which the gateway has now received. */
  void taken(List<CommandResult> results) {
    for (int i = 0; i < results.size() && memory.held(Account.RESULTS) > 0; i++) {
      int size = results.get(i).answer().size();
      if (size > LARGE) {
        memory.set(Account.RESULTS, Math.max(0, memory.held(Account.RESULTS) - size));
      }
    }
  }

  /**
   * Resets the count on each tick. Otherwise results that are lost in a crash of the learner would
   * stay counted.
   */
  void reset() {
    memory.set(Account.RESULTS, 0);
  }
}
