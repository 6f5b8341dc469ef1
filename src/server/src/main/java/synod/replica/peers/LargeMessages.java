package synod.replica.peers;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import synod.base.Bytes;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.hosting.Payload;

/**
 * Drops the early repeats of {@linkplain Batch#isLarge large} messages. The roles repeat a message
 * after a fraction of the time that a large one needs, and each copy would delay the answer more.
 * Safe for use by several threads.
 */
public final class LargeMessages {
  /** A sent message is remembered for this many times its {@link #timeoutMs}. */
  private static final int REMEMBERED = 8;

  /** This many leading bytes identify a submit, because they hold the id of its first command. */
  private static final int ID_BYTES = 16;

  private final Map<List<Object>, Sent> sent = new LinkedHashMap<>();

  private record Sent(long at, long timeoutMs) {}

  public enum Verdict {
    FIRST,
    REPEAT,
    TOO_EARLY
  }

  /** The time in which a large message should be sent, synced and answered; 0 for a small one. */
  public static long timeoutMs(Message message) {
    long bytes = Payload.of(message);
    return Batch.isLarge(bytes) ? 1_000 + 4 * Batch.transferMs(bytes) : 0;
  }

  /**
   * Returns whether a large message is the first copy, a repeat, or a repeat that comes too early
   * to be sent. Unless it is too early, the message is recorded as sent at {@code now}.
   */
  public synchronized Verdict judge(ReplicaId to, Message message, long now) {
    sent.values().removeIf(old -> now - old.at() > REMEMBERED * old.timeoutMs());
    List<Object> key = List.of(to, message.getClass(), identity(message));
    Sent last = sent.get(key);
    if (last != null && now - last.at() < last.timeoutMs()) {
      return Verdict.TOO_EARLY;
    }
    sent.put(key, new Sent(now, timeoutMs(message)));
    return last == null ? Verdict.FIRST : Verdict.REPEAT;
  }

  /** Returns a key that identifies the message within its type, without retaining its payload. */
  private static Object identity(Message message) {
    if (message instanceof Message.Accept accept) {
      return List.of(accept.ballot(), accept.slot(), accept.requestsVote());
    } else if (message instanceof Message.Promise promise) {
      return List.of(promise.ballot(), promise.accepted().stream().map(Acceptance::slot).toList());
    } else if (message instanceof Message.Submit submit) {
      return Bytes.of(Arrays.copyOf(submit.commands().array(), ID_BYTES));
    }
    return message instanceof Message.Learned learned ? learned.from() : message;
  }
}
