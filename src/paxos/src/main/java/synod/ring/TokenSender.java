package synod.ring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import synod.paxos.Event;
import synod.paxos.Message.Token;
import synod.paxos.Message.TokenAck;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Sends one token to the next replica that acknowledges it. A successor that is silent for the hop
 * timeout is skipped. Each replica is tried once.
 */
final class TokenSender {
  /** The timeout grows up to this many times the hop timeout. */
  private static final int GROWTH = 8;

  private final long hopMs;
  private final Deque<ReplicaId> untried = new ArrayDeque<>();
  private Optional<Token> token = Optional.empty();
  private Optional<ReplicaId> to = Optional.empty();
  private Optional<TokenAck> awaited = Optional.empty();
  private long skipAt;
  private long timeout;

  TokenSender(long hopMs) {
    this.hopMs = hopMs;
    this.timeout = hopMs;
  }

  /** Sends the token to the first of these replicas that answers. Any other token is dropped. */
  void carry(Token next, List<ReplicaId> order) {
    untried.clear();
    untried.addAll(order);
    token = Optional.of(next);
    to = Optional.empty();
    awaited = Optional.of(new TokenAck(next.round(), next.initiator(), next.path().size()));
  }

  void forget() {
    token = Optional.empty();
    to = Optional.empty();
  }

  /**
   * Sends the token on if it has not been sent yet, or was not acknowledged in time.
   *
   * @return the token, if no replica is left to take it
   */
  Optional<Token> send(long now, Outbox outbox) {
    if (token.isEmpty() || (to.isPresent() && now < skipAt)) {
      return Optional.empty();
    }
    Token carried = token.get();
    to.ifPresent(
        silent -> outbox.emit(new Event.HopSkipped(carried.round(), carried.initiator(), silent)));
    to = Optional.ofNullable(untried.poll());
    skipAt = now + timeout;
    to.ifPresent(successor -> hand(carried, successor, outbox));
    return to.isPresent() ? Optional.empty() : token;
  }

  private static void hand(Token token, ReplicaId to, Outbox outbox) {
    outbox.send(to, token);
    outbox.emit(
        new Event.TokenForwarded(token.round(), token.initiator(), to, token.path().size()));
  }

  /**
   * Handles an acknowledgement of the token. A timely one ends the hop and halves the timeout. A
   * late one, from a skipped replica, doubles the timeout.
   */
  void acknowledged(ReplicaId from, TokenAck ack) {
    if (!Optional.of(ack).equals(awaited)) {
      return;
    }
    if (Optional.of(from).equals(to)) {
      timeout = Math.max(hopMs, timeout / 2);
      forget();
    } else {
      timeout = Math.min(GROWTH * hopMs, timeout * 2);
    }
  }

  /** Returns the time after which a token counts as lost: one hop timeout for each replica. */
  long lapMs(int replicas) {
    return replicas * timeout;
  }
}
