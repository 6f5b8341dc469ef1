package synod.benchmarks.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request at a given rate, however slow the answers are. After {@link #TIMEOUT} a client
 * closes its connection, and the next request opens another one. The reply must be one line.
 */
final class ImpatientLoad implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** A generator that has fallen behind must still read replies and close connections. */
  private static final int MAX_AT_ONCE = 64;

  /**
   * More than a server admits by default, and fewer than a process may open. Beyond this, a request
   * fails at once, as it does in an exhausted pool.
   */
  private static final int MAX_CONNECTIONS = 15_000;

  private final InetSocketAddress server;
  private final byte[] request;
  private final Selector selector = Selector.open();
  private final ByteBuffer input = ByteBuffer.allocateDirect(16 << 10);
  private final Deque<Link> idle = new ArrayDeque<>();
  private final @Nullable Link[] shared;
  private final List<Request> all = new ArrayList<>();
  private int timedOutBelow;

  private static final class Request {
    private final long sentAt = System.nanoTime();
    private long took = Long.MAX_VALUE;

    /** Present from the sending until the reply. */
    private @Nullable Link link;
  }

  /** The requests are pipelined on so many connections. With 0, each has one to itself. */
  ImpatientLoad(InetSocketAddress server, List<String> command, int connections)
      throws IOException {
    StringBuilder frame = new StringBuilder("*" + command.size() + "\r\n");
    command.forEach(word -> frame.append("$" + word.length() + "\r\n" + word + "\r\n"));
    this.server = server;
    this.request = frame.toString().getBytes(UTF_8);
    this.shared = new Link[connections];
  }

  /** Sends so many requests a second for this long. */
  void offer(double perSecond, Duration time) throws IOException {
    long began = System.nanoTime();
    for (long sent = 0; System.nanoTime() - began < time.toNanos(); ) {
      double due = (System.nanoTime() - began) / 1e9 * perSecond;
      for (double end = Math.min(due, (double) sent + MAX_AT_ONCE); sent < end; sent++) {
        Request next = new Request();
        if (!idle.isEmpty() || selector.keys().size() < MAX_CONNECTIONS) {
          link().send(next);
        }
        all.add(next);
      }
      if (sent < due) {
        selector.selectNow(key -> ((Link) key.attachment()).serve());
      } else {
        selector.select(key -> ((Link) key.attachment()).serve(), 2);
      }
      closeOverdue();
    }
  }

  private Link link() throws IOException {
    int index = shared.length == 0 ? 0 : all.size() % shared.length;
    Link old = shared.length == 0 ? idle.pollLast() : shared[index];
    Link link = old != null && old.channel.isOpen() ? old : new Link();
    if (shared.length > 0) {
      shared[index] = link;
    }
    return link;
  }

  private void closeOverdue() throws IOException {
    long due = System.nanoTime() - TIMEOUT.toNanos();
    for (; timedOutBelow < all.size() && all.get(timedOutBelow).sentAt - due < 0; timedOutBelow++) {
      Link waiting = all.get(timedOutBelow).link;
      if (waiting != null) {
        waiting.channel.close();
      }
    }
  }

  long answersInTime() {
    return all.stream().filter(one -> one.took <= TIMEOUT.toNanos()).count();
  }

  /** The answers a second that have come in time, between two values of the monotonic clock. */
  double answersInTime(long from, long to) {
    long count =
        all.stream()
            .filter(one -> one.took <= TIMEOUT.toNanos())
            .filter(one -> one.sentAt + one.took - from >= 0 && one.sentAt + one.took - to < 0)
            .count();
    return count * 1e9 / (to - from);
  }

  /** The median latency in ms of the requests between these moments, and the timeout at most. */
  double medianMs(long from, long to) {
    long[] times =
        all.stream()
            .filter(one -> one.sentAt - from >= 0 && one.sentAt - to < 0)
            .mapToLong(one -> Math.min(one.took, TIMEOUT.toNanos()))
            .sorted()
            .toArray();
    return times[times.length / 2] / 1e6;
  }

  /** Closes all connections, which may be as many as the server admits. */
  void disconnect() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.selectNow(); // a registered channel keeps its socket until then
  }

  @Override
  public void close() throws IOException {
    disconnect();
    selector.close();
  }

  private final class Link {
    private final SocketChannel channel = SocketChannel.open();
    private final Deque<Request> unanswered = new ArrayDeque<>(1);
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>(1);
    private final SelectionKey key;
    private boolean isError;

    Link() throws IOException {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      // Ports that are still in use make each search for a free one slow, so Linux's other loopback
      // addresses share the connections.
      channel.bind(new InetSocketAddress("127.0.1." + (1 + all.size() % 250), 0));
      channel.connect(server);
      key = channel.register(selector, SelectionKey.OP_CONNECT, this);
    }

    void send(Request next) {
      next.link = this;
      unanswered.add(next);
      unsent.add(ByteBuffer.wrap(request));
      serve();
    }

    /** A connection that fails loses its requests, as after a timeout. */
    void serve() {
      try {
        if (channel.finishConnect()) {
          write();
          read();
          key.interestOps(SelectionKey.OP_READ | (unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE));
        }
      } catch (IOException failed) {
        abandon();
      }
    }

    private void abandon() {
      try {
        channel.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void write() throws IOException {
      while (!unsent.isEmpty() && channel.write(unsent.element()) > 0) {
        if (!unsent.element().hasRemaining()) {
          unsent.remove();
        }
      }
    }

    private void read() throws IOException {
      if (channel.read(input.clear()) < 0) {
        throw new IOException("the server has closed the connection");
      }
      for (input.flip(); input.hasRemaining(); ) {
        byte next = input.get();
        isError |= next == '-';
        if (next == '\n') {
          answered(unanswered.remove());
        }
      }
    }

    private void answered(Request oldest) throws IOException {
      oldest.link = null;
      oldest.took = isError ? Long.MAX_VALUE : System.nanoTime() - oldest.sentAt;
      if (shared.length == 0) {
        if (isError) {
          throw new IOException("a pool discards a connection after an error");
        }
        idle.add(this);
      }
      isError = false;
    }
  }
}
