package synod.tools.sim.twophase;

import java.util.List;

/**
 * The messages between the machines.
 *
 * <pre>{@code
 * coordinator            participants
 *     |---- vote-request ---->|   locks the keys, writes "prepared"
 *     |<---- vote-yes --------|   must not decide alone from here on
 *  writes "committed"         |
 *     |------- commit ------->|   applies the writes, unlocks the keys
 *     |<-------- ack ---------|
 * }</pre>
 */
public sealed interface CommitMessage {
  /** The number of the transaction. */
  long number();

  /** Writes some keys on all participants, or on none. */
  record Transaction(long number, int coordinator, List<String> keys) {
    public Transaction {
      keys = List.copyOf(keys);
    }
  }

  record VoteRequest(Transaction transaction) implements CommitMessage {
    @Override
    public long number() {
      return transaction.number();
    }
  }

  record VoteYes(long number) implements CommitMessage {}

  /** Transaction {@code holder} has locked the key; 0 if the participant has aborted already. */
  record VoteNo(long number, long holder, String key) implements CommitMessage {}

  record Commit(long number) implements CommitMessage {}

  record Abort(long number) implements CommitMessage {}

  record Ack(long number) implements CommitMessage {}

  /** Asks the coordinator and the other participants for the decision. */
  record DecisionRequest(long number, int coordinator) implements CommitMessage {}

  /** The answer of a participant that has voted yes too, and does not know the decision. */
  record Uncertain(long number) implements CommitMessage {}

  /** The name in a diagram: {@code vote-request}. */
  default String kind() {
    StringBuilder name = new StringBuilder();
    String type = getClass().getSimpleName();
    for (int at = 0; at < type.length(); at++) {
      char letter = type.charAt(at);
      boolean beginsAWord = Character.isUpperCase(letter) && at > 0;
      name.append(beginsAWord ? "-" : "").append(Character.toLowerCase(letter));
    }
    return name.toString();
  }
}
