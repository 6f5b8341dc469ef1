package synod.tools.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A client with one request in flight. After a lost connection it continues at the next replica.
 */
final class LoadClient implements Runnable {
  private static final int CONNECT_TIMEOUT_MS = 1000;
  private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The value of {@link #sentNs} while no request is open. */
  private static final long NO_REQUEST = Long.MAX_VALUE;

  private final LoadClients.Shared shared;
  private final LoadRequests requests;
  private final SplittableRandom random;
  private final int replyBytes;
  private int replica;
  private volatile Optional<SocketChannel> connection = Optional.empty();
  private volatile long sentNs = NO_REQUEST;

  /** {@code number}: selects the first replica, and seeds the random choices. */
  LoadClient(int number, LoadClients.Shared shared, ByteBuffer value) {
    this.shared = shared;
    this.requests = new LoadRequests(value);
    this.random = new SplittableRandom(number);
    this.replyBytes = shared.plan().kind().reads() ? shared.plan().valueBytes() : 0;
    this.replica = number;
  }

  @Override
  public void run() {
    while (!shared.gate().isClosed()) {
      try (SocketChannel channel = SocketChannel.open()) {
        connection = Optional.of(channel);
        connect(channel);
        Socket admitted = shared.access().admit(channel.socket(), address().getHostString());
        shared.gate().arriveAndAwaitStart();
        sendRequests(output(admitted, channel), new Replies(input(admitted, channel), replyBytes));
      } catch (IOException e) {
        replica++;
        LockSupport.parkNanos(RETRY_DELAY_NS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void connect(SocketChannel channel) throws IOException {
    channel.socket().setTcpNoDelay(true);
    channel.socket().connect(address(), CONNECT_TIMEOUT_MS);
  }

  private InetSocketAddress address() {
    return shared.addresses().get(replica % shared.addresses().size());
  }

  /** The channel itself, unless the socket encrypts. */
  private static InputStream input(Socket socket, SocketChannel channel) throws IOException {
    return socket.equals(channel.socket())
        ? Channels.newInputStream(channel)
        : socket.getInputStream();
  }

  private static WritableByteChannel output(Socket socket, SocketChannel channel)
      throws IOException {
    return socket.equals(channel.socket())
        ? channel
        : Channels.newChannel(socket.getOutputStream());
  }

  private void sendRequests(WritableByteChannel channel, Replies replies) throws IOException {
    while (!shared.gate().isClosed()) {
      long sent = System.nanoTime();
      sentNs = sent;
      try {
        send(channel);
        recordOutcome(replies.read(), replies, sent);
      } catch (IOException e) {
        shared.metrics().recordUnknown(reason(e));
        throw e;
      } finally {
        sentNs = NO_REQUEST;
      }
    }
  }

  private static String reason(IOException e) {
    return e instanceof ClosedChannelException
        ? "no answer in time"
        : "the connection broke: " + e.getMessage();
  }

  private void send(WritableByteChannel channel) throws IOException {
    int key = random.nextInt(shared.plan().keys());
    ByteBuffer[] request =
        shared.plan().kind().isNextPut(random) ? requests.put(key) : requests.get(key);
    if (channel instanceof GatheringByteChannel socket) {
      ByteBuffer last = request[request.length - 1];
      do {
        socket.write(request);
      } while (last.hasRemaining());
    } else {
      channel.write(joined(request));
    }
  }

  /** TLS would send a record for each part. */
  private static ByteBuffer joined(ByteBuffer[] parts) {
    ByteBuffer all =
        ByteBuffer.allocate(Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
    for (ByteBuffer part : parts) {
      all.put(part);
    }
    return all.flip();
  }

  /** Waits after a refusal, so that retries do not overload a busy replica. */
  private void recordOutcome(Replies.Outcome outcome, Replies replies, long sent) {
    switch (outcome) {
      case DONE -> shared.metrics().recordDone(sent, System.nanoTime());
      case REFUSED -> {
        shared.metrics().recordRefused(replies.error());
        LockSupport.parkNanos(RETRY_DELAY_NS);
      }
      case UNKNOWN -> shared.metrics().recordUnknown(replies.error());
    }
  }

  /** Whether the open request was sent longer ago than {@code timeoutNs}. */
  boolean hasTimedOut(long timeoutNs, long nowNs) {
    long sent = sentNs;
    return sent != NO_REQUEST && nowNs - sent > timeoutNs;
  }

  /** Closes the connection from any thread, which ends a blocked read. */
  void disconnect() {
    connection.ifPresent(LoadClient::close);
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The connection is not used again.
    }
  }
}
