package synod.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import synod.client.resp.RespReader;
import synod.client.resp.RespWriter;

/**
 * A connection that speaks RESP3. Replies are a {@link Long}, a {@code byte[]}, a {@code List}, a
 * {@link Failure}, a {@link Push}, or {@link #NIL}.
 *
 * <p>Another thread writes. A server may stop reading until its replies are read, so the thread
 * that reads them must never wait for a write. Only a short request to an idle connection is
 * written by its caller, which saves the wake-up of that thread.
 */
final class RespSocket implements ReplicaConnection {
  static final Object NIL = Optional.empty();

  private static final int CONNECT_MS = 1000;
  private static final int MAX_LENGTH = 512 << 20;
  private static final RespReader.Values<Object> VALUES =
      new RespReader.Values<>(
          bytes -> bytes, Failure::new, Long::valueOf, items -> items, Push::new, NIL);

  /** The replies to renewals of locks wait behind the changes that fill this buffer. */
  private static final int RECEIVE_BYTES = 1 << 17;

  private static final int BATCH = 1 << 16;
  private static final byte[] END = {};

  /** An empty send buffer takes so many bytes at once: the least on Linux has 4 KiB. */
  private static final int SHORT = 2048;

  private final Socket socket;
  private final InputStream in;
  private final RespReader reader;

  /** A reply that has begun must go on within this time. */
  private final int silenceMs;

  private final BlockingQueue<byte[]> outbox = new LinkedBlockingQueue<>();

  /** A server refuses an overlong request before it has read it, so its reply proves nothing. */
  private volatile boolean wasLastShort = true;

  /** An error reply. */
  record Failure(ErrorCode code, String text) {
    Failure(String text) {
      this(ErrorCode.of(text), text);
    }

    boolean is(ErrorCode other) {
      return code == other;
    }

    /** Whether the error is about this command. As in Redis, it stands in single quotes. */
    boolean names(String command) {
      return text.contains("'" + command + "'");
    }
  }

  /** A message without a request. */
  record Push(List<Object> items) {}

  RespSocket(InetSocketAddress address, Access access, int silenceMs) throws IOException {
    this.silenceMs = silenceMs;
    Socket plain = new Socket();
    try {
      plain.setTcpNoDelay(true);
      plain.setReceiveBufferSize(RECEIVE_BYTES);
      plain.connect(
          new InetSocketAddress(address.getHostString(), address.getPort()),
          Math.min(CONNECT_MS, silenceMs));
      this.socket = access.admit(plain, address.getHostString(), silenceMs);
      this.in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    } catch (UnknownHostException e) {
      plain.close();
      throw new UnknownHostException("there is no host of this name");
    } catch (IOException e) {
      plain.close();
      throw e;
    }
    this.reader = new RespReader(in, MAX_LENGTH);
    Thread writer = new Thread(this::write, "synod-client-writer");
    writer.setDaemon(true);
    writer.start();
  }

  @Override
  public void send(List<byte[]> arguments) {
    queue(frameOf(arguments));
  }

  @Override
  public void sendAlone(List<byte[]> arguments) {
    byte[] frame = frameOf(arguments);
    if (!wasLastShort || frame.length > SHORT) {
      queue(frame);
      return;
    }
    try {
      socket.getOutputStream().write(frame);
    } catch (IOException e) {
      close(); // the reader finds the connection closed
    }
  }

  private static byte[] frameOf(List<byte[]> arguments) {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    RespWriter.write(arguments, frame);
    return frame.toByteArray();
  }

  private void queue(byte[] frame) {
    wasLastShort = frame.length <= SHORT;
    outbox.add(frame);
  }

  private void write() {
    try {
      byte[] frame = outbox.take();
      while (frame != END) {
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        while (frame != null && frame != END) {
          batch.writeBytes(frame);
          frame = batch.size() < BATCH ? outbox.poll() : null;
        }
        socket.getOutputStream().write(batch.toByteArray());
        frame = frame == null ? outbox.take() : frame;
      }
    } catch (IOException | InterruptedException e) {
      // The reader finds the connection closed.
    }
    closeSocket();
  }

  @Override
  public Object read(int ms) throws IOException {
    socket.setSoTimeout(ms);
    awaitFirstByte();
    socket.setSoTimeout(silenceMs);
    try {
      return reader.read(VALUES);
    } catch (SocketTimeoutException e) {
      throw new IOException("a reply was not finished in time", e);
    }
  }

  private void awaitFirstByte() throws IOException {
    in.mark(1);
    in.read();
    in.reset();
  }

  @Override
  public void close() {
    outbox.add(END);
    closeSocket();
  }

  private void closeSocket() {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The connection is not used again.
    }
  }
}
