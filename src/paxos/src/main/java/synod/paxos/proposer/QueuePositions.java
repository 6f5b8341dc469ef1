package synod.paxos.proposer;

import java.util.TreeMap;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * Answers the gateways that ask where their commands are. The leader does not decode commands. It
 * notes the end of its queue when a question arrives, and names a slot once the queue has passed
 * it.
 */
final class QueuePositions {
  private final CommandQueue commands;

  /** The last question of each gateway. A gateway repeats it until its commands are settled. */
  private final TreeMap<ReplicaId, Asked> questions = new TreeMap<>();

  private record Asked(long question, long position, long slot) {}

  QueuePositions(CommandQueue commands) {
    this.commands = commands;
  }

  /** Returns the {@link Message.Receipt#slot} for a question, given the last proposed slot. */
  long slotFor(ReplicaId gateway, long question, long lastProposed) {
    Asked asked = questions.get(gateway);
    if (asked == null || asked.question() != question) {
      asked = new Asked(question, commands.added(), Message.Receipt.QUEUED);
    }
    if (asked.slot() == Message.Receipt.QUEUED && commands.removed() >= asked.position()) {
      asked = new Asked(question, asked.position(), lastProposed);
    }
    questions.put(gateway, asked);
    return asked.slot();
  }

  /** Forgets the questions, because the slots of an earlier ballot may never be chosen. */
  void clear() {
    questions.clear();
  }
}
