package synod.client;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLHandshakeException;
import synod.client.core.Connection;
import synod.client.host.ReplyReader;
import synod.client.resp.ReadBuffer;
import synod.client.resp.RespWriter;

/**
 * A connection that speaks RESP3 on a socket of the JVM. It has no timeouts: the state machine
 * closes a silent connection.
 *
 * <p>One thread connects and reads, and another one writes. A server may stop reading until its
 * replies are read, so the reader must never wait for a write. Only a short request to an idle
 * connection is written inside its step, which saves the wake-up of the writer.
 */
final class RespSocket implements Connection {
  private static final int BUFFER = 1 << 16;
  private static final List<byte[]> END = List.of();

  /** An empty send buffer takes so many bytes at once: the least on Linux has 4 KiB. */
  private static final int SHORT = 2048;

  /** The header and the end of a short word. */
  private static final int FRAMING = 9;

  private final Executor threads;
  private final Listener listener;
  private final BlockingQueue<List<byte[]>> outbox = new LinkedBlockingQueue<>();

  /** The socket below TLS. Closing it ends each blocked call. */
  private Optional<Socket> plain = Optional.empty();

  private volatile Optional<Socket> admitted = Optional.empty();
  private boolean isClosed;

  /** A server refuses an overlong request before it has read it, so its reply proves nothing. */
  private boolean wasLastShort = true;

  RespSocket(Executor threads, Listener listener) {
    this.threads = threads;
    this.listener = listener;
  }

  /** Connects, and reads until the connection ends. */
  void run(Dialer dialer, String address) {
    try {
      Socket socket = dialer.dial(address, this::newSocket);
      admitted = Optional.of(socket);
      threads.execute(this::writeQueued);
      listener.opened();
      read(new Progress(socket.getInputStream()));
    } catch (IOException e) {
      listener.failed(faultOf(e), String.valueOf(e.getMessage()));
    } catch (RuntimeException | OutOfMemoryError e) {
      listener.failed(Fault.BROKEN, e.toString());
    }
  }

  private static Fault faultOf(IOException failure) {
    if (failure instanceof Access.RefusedException refusal && refusal.isPermanent()) {
      return Fault.REJECTED;
    }
    // In TLS 1.3, a replica refuses a client's certificate after the client's handshake has ended.
    if (failure instanceof SSLHandshakeException) {
      return Fault.REJECTED;
    }
    return failure instanceof ConnectException || failure instanceof UnknownHostException
        ? Fault.UNREACHABLE
        : Fault.BROKEN;
  }

  private synchronized Socket newSocket() throws IOException {
    if (isClosed) {
      throw new IOException("the attempt was given up");
    }
    plain = Optional.of(new Socket());
    return plain.get();
  }

  // ---------------------------------------------------------------- reading

  private void read(Progress stream) throws IOException {
    ReplyReader replies = new ReplyReader(new ReadBuffer(stream, BUFFER));
    while (true) {
      listener.received(replies.read());
      stream.unreported = 0;
    }
  }

  /** A replica that sends a long value over a slow network is not silent. */
  private final class Progress extends FilterInputStream {
    private long unreported;

    Progress(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      if (unreported >= BUFFER) {
        unreported = 0;
        listener.receiving();
      }
      int count = in.read(buffer, offset, length);
      unreported += count;
      return count;
    }
  }

  // ---------------------------------------------------------------- writing

  @Override
  public void send(List<byte[]> words, boolean isAlone) {
    long bytes = 0;
    for (byte[] word : words) {
      bytes += word.length + FRAMING;
    }
    boolean isShort = bytes <= SHORT;
    if (isAlone && isShort && wasLastShort) {
      ByteArrayOutputStream frame = new ByteArrayOutputStream((int) bytes);
      RespWriter.write(words, frame);
      write(frame);
    } else {
      outbox.add(words);
    }
    wasLastShort = isShort;
  }

  private void writeQueued() {
    try {
      ByteArrayOutputStream batch = new ByteArrayOutputStream();
      for (List<byte[]> words = outbox.take(); !words.isEmpty(); words = outbox.take()) {
        RespWriter.write(words, batch);
        if (outbox.isEmpty() || batch.size() >= BUFFER) {
          write(batch);
          batch = new ByteArrayOutputStream();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      close();
    }
  }

  private void write(ByteArrayOutputStream bytes) {
    try {
      bytes.writeTo(admitted.orElseThrow().getOutputStream());
    } catch (IOException e) {
      close(); // the reader reports the end
    }
  }

  /** Another thread closes the socket, which may linger. */
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      outbox.add(END);
      plain.ifPresent(socket -> threads.execute(() -> closeQuietly(socket)));
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The connection is not used again.
    }
  }
}
