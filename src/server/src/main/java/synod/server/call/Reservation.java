package synod.server.call;

import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.store.log.ReplyCodec;

/**
 * The memory that one request holds in its client's accounts, until its reply is written.
 *
 * <pre>
 *   parsed ---------- start ---------- answered ---------------------- release
 *           REQUESTS         COMMANDS            REQUESTS and ANSWERS
 * </pre>
 */
public final class Reservation {
  /** The memory of a call besides its arguments. */
  private static final int OVERHEAD = 512;

  /** Smaller replies of writes are not counted. A connection has at most a MiB of them. */
  private static final int LARGE_REPLY = 2048;

  private static final Reply DROPPED =
      new Reply.Failure(
          "ANSWERLOST it was done; too many large replies wait for their clients, so this one was"
              + " dropped");

  private final ClientMemory memory;
  private final long requestBytes;
  private long commandBytes;
  private long answerBytes;

  /** The estimated bytes of the answer. Once it has arrived: min(estimate, actual size). */
  private long expected;

  private boolean isInFlight;

  Reservation(ClientMemory memory, long bytes) {
    this.memory = memory;
    this.requestBytes = OVERHEAD + bytes;
    memory.add(Account.REQUESTS, requestBytes);
  }

  /** The request goes to the replica. For {@code EXEC}, the bytes are those of the transaction. */
  public void start(long bytes, long expectedAnswer) {
    isInFlight = true;
    commandBytes = OVERHEAD + bytes;
    expected = expectedAnswer;
    memory.move(Account.REQUESTS, Account.COMMANDS, commandBytes);
    if (expected > 0) {
      memory.accounts().expectAnswer(expected);
    }
  }

  /** The request may stay for long, and its client has left. Other writes must not wait for it. */
  public void expectNoAnswer() {
    if (isInFlight && expected > 0) {
      memory.accounts().expectAnswer(-expected);
      expected = 0;
    }
  }

  /** Counts the reply of a write, and returns it. Returns an error if there is no memory for it. */
  public Reply keep(Reply reply) {
    boolean isShort = reply instanceof Reply.Simple || reply instanceof Reply.Int;
    long size = isShort ? 0 : ReplyCodec.size(reply);
    if (size > LARGE_REPLY) {
      if (!memory.mayTake(Account.ANSWERS, size)) {
        return DROPPED;
      }
      addAnswer(size);
    }
    return reply;
  }

  public void addAnswer(long bytes) {
    memory.add(Account.ANSWERS, bytes);
    answerBytes += bytes;
  }

  public long answerBytes() {
    return answerBytes;
  }

  /** Also runs if the client has left. */
  void answered() {
    if (!isInFlight) {
      return;
    }
    isInFlight = false;
    memory.move(Account.COMMANDS, Account.REQUESTS, commandBytes);
    if (expected > 0) {
      memory.accounts().expectAnswer(-expected);
      expected = Math.min(expected, answerBytes);
      memory.foresee(expected);
    }
  }

  void release() {
    memory.add(Account.REQUESTS, -requestBytes);
    if (answerBytes > 0) {
      memory.add(Account.ANSWERS, -answerBytes);
      memory.foresee(-expected);
    }
  }
}
