package synod.server.generated;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.Timeline;

/**
 * A connection that keeps replies and messages in the order of their arrival. Unlike with a {@code
 * TestClient}, time passes only until the awaited frame has come. So the requests of several
 * clients overlap, and the next one may reach a replica that has not applied the last write.
 */
final class FrameClient {
  /** In microseconds of the world. */
  private static final long TIMEOUT = 60_000_000;

  private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  private final RedisConnection connection;
  private final Timeline timeline;
  private final Deque<Reply> frames = new ArrayDeque<>();

  FrameClient(RedisConnection connection) {
    this.connection = connection;
    this.timeline = connection.replica().world().timeline();
    connection.onMessage(frames::add);
  }

  /** Double quotes enclose an argument with blanks. */
  static List<String> arguments(String request) {
    return ARGUMENT
        .matcher(request)
        .results()
        .map(word -> word.group(word.group(1) == null ? 2 : 1))
        .toList();
  }

  void send(String request) {
    connection.wire().send(RedisConnection.encode(arguments(request)));
  }

  /** No time passes. */
  boolean hasFrame() {
    return !frames.isEmpty();
  }

  /** Waits for the next frame, or for the end of the connection. Returns whether it is a frame. */
  boolean awaitFrame() {
    assertTrue(
        timeline.runUntil(() -> hasFrame() || !connection.isOpen(), timeline.now() + TIMEOUT),
        "the server does not answer");
    return hasFrame();
  }

  /** The next frame, which may be an error. */
  Reply read() {
    assertTrue(awaitFrame(), "the server has closed the connection");
    return frames.remove();
  }

  /** The next frame, which must not be an error. */
  Reply readSuccess() {
    Reply reply = read();
    assertFalse(Replies.isError(reply), () -> Replies.show(reply));
    return reply;
  }

  Reply ask(String request) {
    send(request);
    return readSuccess();
  }

  void closeItsSide() {
    connection.wire().closeItsSide();
  }

  void close() {
    connection.close();
  }

  void reset() {
    connection.wire().reset();
    close();
  }
}
