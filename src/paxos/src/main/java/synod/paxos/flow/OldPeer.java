package synod.paxos.flow;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.Message;

/**
 * Stands in for a peer of version 0.6.0 or earlier, which answers no {@link Message.Question} and
 * takes no pieces. It answers the questions itself, by the timers that those versions had: it takes
 * each payload for lost. A large message blocks such a link, so it excuses the silence meanwhile.
 */
public final class OldPeer {
  /** The rate that those versions assume: four replicas share 1 Gbit/s. */
  private static final int BYTES_PER_MS = 30_000;

  /** A follower that repeats a fetch for this long has lost the slot. */
  private static final long GAP_MS = 500;

  private long transferEnds = Long.MIN_VALUE;
  private List<Object> lastPage = List.of();
  private long fetched;
  private long fetchedSince;

  /** Returns whether a peer whose highest level is this one is old. */
  public static boolean hasLevel(int newest) {
    return newest < Level.FLOW_CONTROL;
  }

  /** Returns whether an old peer can decode the message. */
  public static boolean knows(Message message) {
    return !(message instanceof Message.Question
        || message instanceof Message.Missing
        || message instanceof Message.Gap
        || message instanceof Message.Receipt
        || message instanceof Message.Writing
        || message instanceof Message.AskFigures
        || message instanceof Message.Measured
        || message instanceof Message.Nominate);
  }

  /**
   * Records a message to or from the peer. Returns for how many ms it excuses silence: 0, unless
   * its payload is large.
   */
  public long carries(Message message, long payload, long now) {
    if (message instanceof Message.Fetch fetch && fetch.from() != fetched) {
      fetched = fetch.from();
      fetchedSince = now;
    }
    if (!Batch.isLarge(payload)) {
      return 0;
    }
    long ms = 1_000 + 4 * payload / BYTES_PER_MS;
    transferEnds = Math.max(transferEnds, now + ms);
    return ms;
  }

  /** Returns whether the message repeats a large page of a promise that may still be in flight. */
  public boolean isEarlyCopy(Message message, long now) {
    if (!(message instanceof Message.Promise page)) {
      return false;
    }
    List<Object> name = List.of(page.ballot(), page.from());
    boolean isCopy = name.equals(lastPage) && now < transferEnds;
    lastPage = name;
    return isCopy;
  }

  /** Returns the peer's answer; empty while it is too early to take the payload for lost. */
  public Optional<Message> answer(Message.Question question, long now) {
    if (now < transferEnds) {
      return Optional.empty();
    } else if (question instanceof Message.AskVotes ask) {
      List<Long> slots = LongStream.rangeClosed(ask.first(), ask.last()).boxed().toList();
      return Optional.of(new Message.Missing(ask.ballot(), ask.question(), slots));
    } else if (question instanceof Message.AskReceipt) {
      return Optional.of(new Message.Receipt(question.question(), 0, false));
    } else if (now - fetchedSince < GAP_MS) {
      return Optional.empty();
    }
    fetchedSince = now;
    return Optional.of(new Message.Gap(question.question(), fetched));
  }
}
