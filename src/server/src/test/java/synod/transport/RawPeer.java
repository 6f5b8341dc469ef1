package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * One end of a connection between replicas, which a test plays frame by frame. It has its own copy
 * of the format of a {@link Signal}, so it pins that format.
 */
final class RawPeer implements AutoCloseable {
  static final int MARK = 0;
  static final int ECHO = 1;
  static final int PIECE = 2;

  private static final int SIGNAL_BYTES = 9;

  private final Socket socket;
  private final DataInputStream in;

  RawPeer(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(NetworkFixture.TIMEOUT_SECONDS));
    socket.setTcpNoDelay(true);
    this.in = new DataInputStream(socket.getInputStream());
  }

  // ---------------------------------------------------------------- frames, with their lengths

  static byte[] frame(byte[] content) {
    return ByteBuffer.allocate(4 + content.length).putInt(content.length).put(content).array();
  }

  static byte[] signal(int kind, long value) {
    return frame(ByteBuffer.allocate(SIGNAL_BYTES).put((byte) kind).putLong(value).array());
  }

  /** Returns the two frames that carry a range of a message's frame. */
  static byte[] piece(byte[] whole, int from, int to) {
    return join(signal(PIECE, whole.length - to), frame(Arrays.copyOfRange(whole, from, to)));
  }

  static byte[] join(byte[]... frames) {
    return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(frames));
  }

  static byte[] bytesOf(Greeting greeting) {
    ByteBuf bytes = Unpooled.buffer();
    greeting.write(bytes);
    return ByteBufUtil.getBytes(bytes);
  }

  static boolean isSignal(byte[] frame, int kind) {
    return frame.length == 4 + SIGNAL_BYTES && frame[4] == kind;
  }

  static long valueOf(byte[] signal) {
    return ByteBuffer.wrap(signal).getLong(5);
  }

  // ---------------------------------------------------------------- the connection

  void write(byte[]... frames) throws IOException {
    socket.getOutputStream().write(join(frames));
  }

  byte[] read() throws IOException {
    return frame(readContent());
  }

  /** Reads a frame, and returns it without its length. */
  byte[] readContent() throws IOException {
    byte[] content = new byte[in.readInt()];
    in.readFully(content);
    return content;
  }

  /** Skips the echoes of the position before, which are signs of life. */
  void expectEcho(long before, long position) throws IOException {
    byte[] frame = read();
    for (int i = 0; i < NetworkFixture.TIMEOUT_SECONDS && isEcho(frame, before); i++) {
      frame = read();
    }
    assertEquals(ByteBufUtil.hexDump(signal(ECHO, position)), ByteBufUtil.hexDump(frame));
  }

  private static boolean isEcho(byte[] frame, long position) {
    return Arrays.equals(frame, signal(ECHO, position));
  }

  /** Returns whether the other end closes the connection before its tenth further frame. */
  boolean isClosed() throws SocketTimeoutException {
    try {
      for (int i = 0; i < 10; i++) {
        read();
      }
      return false;
    } catch (SocketTimeoutException stillOpen) {
      throw stillOpen;
    } catch (IOException closed) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
