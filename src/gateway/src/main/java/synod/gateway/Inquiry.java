package synod.gateway;

import synod.paxos.Message;

/**
 * Finds out whether commands that have no answer are lost, or only late. The gateway asks the
 * leader, and the leader names the last slot that can hold them. A command is lost if this replica
 * has applied that slot without it.
 */
final class Inquiry {
  private static final long NONE = -1;

  private long question;

  /** The number of the last command that was sent before the question. */
  private long lastCommand = NONE;

  private long slot = Message.Receipt.QUEUED;

  /** {@code firstQuestion} must differ from the numbers that an earlier process has used. */
  Inquiry(long firstQuestion) {
    this.question = firstQuestion;
  }

  /** Returns the open question, or else a new one about the commands up to this number. */
  Message.AskReceipt ask(long lastSent) {
    if (lastCommand == NONE) {
      lastCommand = lastSent;
      question++;
    }
    return new Message.AskReceipt(question);
  }

  /** Returns whether the receipt answers the open question. */
  boolean take(Message.Receipt receipt) {
    boolean isAnswer = lastCommand != NONE && receipt.question() == question;
    slot = isAnswer ? Math.min(slot, receipt.slot()) : slot;
    return isAnswer;
  }

  /** Ends the inquiry if all of its commands are below this number, and so have been answered. */
  void answeredBelow(long number) {
    if (number > lastCommand) {
      end();
    }
  }

  /** Returns whether some of the commands are lost, given the last slot that is applied here. */
  boolean showsLoss(long applied) {
    return slot <= applied;
  }

  void end() {
    lastCommand = NONE;
    slot = Message.Receipt.QUEUED;
  }
}
