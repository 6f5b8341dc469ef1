package synod.replica.peers;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  /** A sent message is remembered for so many times its {@link #patienceMs}. */
  private static final int REMEMBERED = 8;

  /** A submit begins with the id of its command. */
  private static final int ID_BYTES = 16;

  private final Map<List<Object>, Sent> sent = new LinkedHashMap<>();

  private record Sent(long at, long patienceMs) {}

  public enum Verdict {
    FIRST,
    REPEAT,
    TOO_EARLY
  }

  /** The time in which a message is expected to be sent, synced and answered; empty if small. */
  public static Optional<Long> patienceMs(Message message) {
    long bytes = Payload.of(message);
    return Batch.isLarge(bytes)
        ? Optional.of(1_000 + 4 * Batch.transferMs(bytes))
        : Optional.empty();
  }

  /** Decides about a large message, and notes it unless it is too early. */
  public synchronized Verdict judge(ReplicaId to, Message message, long now) {
    sent.values().removeIf(old -> now - old.at() > REMEMBERED * old.patienceMs());
    List<Object> key = List.of(to, message.getClass(), identity(message));
    Sent last = sent.get(key);
    if (last != null && now - last.at() < last.patienceMs()) {
      return Verdict.TOO_EARLY;
    }
    sent.put(key, new Sent(now, patienceMs(message).orElse(0L)));
    return last == null ? Verdict.FIRST : Verdict.REPEAT;
  }

  /** Tells a message from others of its kind, and keeps none of its commands. */
  private static Object identity(Message message) {
    if (message instanceof Message.Accept accept) {
      return List.of(accept.ballot(), accept.slot(), accept.pressing());
    } else if (message instanceof Message.Promise promise) {
      return List.of(promise.ballot(), promise.accepted().stream().map(Acceptance::slot).toList());
    } else if (message instanceof Message.Submit submit) {
      return Bytes.of(Arrays.copyOf(submit.commands().array(), ID_BYTES));
    }
    return message instanceof Message.Learned learned ? learned.from() : message;
  }
}
