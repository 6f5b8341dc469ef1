package synod.tools.sim.habits;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.net.Wire;

/**
 * A connection of a {@link Program}. It reads only while it waits for a reply, and has sent all.
 */
final class BlockingClient {
  private final Program program;
  private final RedisConnection connection;
  private final Deque<Reply> received = new ArrayDeque<>();
  private String lastSent = "";
  private boolean readsAlways;

  BlockingClient(Program program, RedisConnection connection) {
    this.program = program;
    this.connection = connection;
    connection.onMessage(received::add);
    connection.wire().setReading(false);
  }

  Wire wire() {
    return connection.wire();
  }

  void send(String... request) {
    lastSent = request[0];
    wire().send(RedisConnection.encode(List.of(request)));
  }

  /** Returns when a program that blocks in its writes could go on. */
  void flush() {
    program.await(wire()::hasSentAll, () -> "room to send " + this);
  }

  /** From now on it takes each reply as it comes, as a thread of its own would. */
  void readInBackground() {
    readsAlways = true;
    wire().setReading(true);
  }

  /** The next reply or message, which may be an error or {@link Replies#CLOSED}. */
  Reply anyReply() {
    flush();
    wire().setReading(readsAlways || received.isEmpty());
    program.await(() -> !received.isEmpty() || !connection.isOpen(), () -> "a reply to " + this);
    wire().setReading(readsAlways);
    return received.isEmpty() ? Replies.CLOSED : received.remove();
  }

  /** An error interrupts the program. */
  Reply reply() {
    Reply reply = anyReply();
    if (reply instanceof Reply.Failure error) {
      throw new Program.Interrupted(this + " gets " + error.text());
    }
    return reply;
  }

  Reply call(String... request) {
    send(request);
    return reply();
  }

  void ok(String... request) {
    send(request);
    expect(Reply.OK);
  }

  void expect(Reply expected) {
    Reply reply = reply();
    if (!reply.equals(expected)) {
      Invariant.check(
          false, "I37: %s gets %s, not %s", this, Replies.show(reply), Replies.show(expected));
    }
  }

  void expect(long number) {
    expect(new Reply.Int(number));
  }

  void expect(String text) {
    expect(Reply.text(text));
  }

  /** The next reply is an aggregate of these strings or numbers. */
  void expectItems(String... items) {
    Reply reply = reply();
    if (!Reply.itemsOf(reply).stream().map(Replies::text).toList().equals(List.of(items))) {
      Invariant.check(
          false,
          "I37: %s gets %s, not %s",
          this,
          Replies.show(reply),
          Replies.shorten(List.of(items).toString()));
    }
  }

  /** The next reply is an error that contains this text. Another error interrupts the program. */
  void expectError(String text) {
    Reply reply = anyReply();
    Invariant.check(
        Replies.isError(reply), "I37: %s gets %s, not %s", this, Replies.show(reply), text);
    if (!Replies.show(reply).contains(text)) {
      throw new Program.Interrupted(this + " gets " + Replies.show(reply) + ", not " + text);
    }
  }

  void expectClose() {
    expectError(Replies.CLOSED.text());
  }

  void close() {
    connection.close();
  }

  @Override
  public String toString() {
    return lastSent + " at " + connection.replica().self();
  }
}
