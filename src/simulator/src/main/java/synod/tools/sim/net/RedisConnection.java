package synod.tools.sim.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.world.SimulatedReplica;

/**
 * A connection as a client library keeps it. I35: each request gets one reply, in order, or the
 * connection closes.
 */
public final class RedisConnection {
  private static final byte[] CRLF = {'\r', '\n'};

  private final SimulatedReplica replica;
  private final Wire wire;
  private final ReplyParser replies = new ReplyParser();
  private final Deque<Consumer<Reply>> unanswered = new ArrayDeque<>();
  private Predicate<Reply> takesMessage = reply -> false;
  private Runnable onClose = () -> {};
  private boolean isOpen = true;

  RedisConnection(SimulatedReplica replica, Function<Wire.Listener, Wire> connect) {
    this.replica = replica;
    this.wire = connect.apply(new Receiver());
  }

  public SimulatedReplica replica() {
    return replica;
  }

  public Wire wire() {
    return wire;
  }

  public boolean isOpen() {
    return isOpen;
  }

  /** {@code then} gets the reply or {@link Replies#CLOSED}, and never inside this call. */
  public void send(List<String> request, Consumer<Reply> then) {
    if (isOpen) {
      unanswered.add(then);
      wire.send(encode(request));
    } else {
      replica.world().timeline().in(1, () -> then.accept(Replies.CLOSED));
    }
  }

  /** The same for a request whose reply does not matter. */
  public void send(String... request) {
    send(List.of(request), reply -> {});
  }

  public static byte[] encode(List<String> request) {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    frame.writeBytes(("*" + request.size()).getBytes(UTF_8));
    frame.writeBytes(CRLF);
    for (String argument : request) {
      byte[] bytes = argument.getBytes(UTF_8);
      frame.writeBytes(("$" + bytes.length).getBytes(UTF_8));
      frame.writeBytes(CRLF);
      frame.writeBytes(bytes);
      frame.writeBytes(CRLF);
    }
    return frame.toByteArray();
  }

  /**
   * {@code takes} sees all that arrives first, and returns true for a message without a request.
   */
  public void onMessage(Predicate<Reply> takes) {
    takesMessage = takes;
  }

  /** The action runs when either side has closed the connection. */
  public void onClose(Runnable action) {
    onClose = action;
  }

  public void close() {
    if (isOpen) {
      wire.close();
      closed();
    }
  }

  private void closed() {
    isOpen = false;
    onClose.run();
    while (!unanswered.isEmpty()) {
      unanswered.remove().accept(Replies.CLOSED);
    }
  }

  private final class Receiver implements Wire.Listener {
    @Override
    public void received(byte[] bytes) {
      replies.add(bytes);
      for (Optional<Reply> next = replies.next();
          isOpen && next.isPresent();
          next = replies.next()) {
        take(next.get());
      }
    }

    private void take(Reply reply) {
      if (takesMessage.test(reply)) {
        return;
      }
      if (unanswered.isEmpty()) {
        Invariant.check(false, "I35: %s sends %s unasked", replica.self(), Replies.show(reply));
      }
      unanswered.remove().accept(reply);
    }

    @Override
    public void ended() {
      closed();
    }
  }
}
