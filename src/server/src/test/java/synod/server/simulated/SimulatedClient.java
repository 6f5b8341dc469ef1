package synod.server.simulated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.channel.Channel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import synod.server.RawClient;
import synod.server.ReplyText;

/**
 * Sends bytes to the real code of a connection, and reads its bytes. Where a real client would
 * wait, it runs the loop until that is idle. No time passes meanwhile.
 */
public final class SimulatedClient {
  private final SimulatedLoop loop;
  private final SimulatedSocket socket;
  private final ReplyText replies = new ReplyText(new Received());
  private ByteArrayInputStream unread = new ByteArrayInputStream(new byte[0]);

  /** {@code window}: see {@link SimulatedSocket}. */
  @SuppressWarnings("FutureReturnValueIgnored") // it succeeds at once
  SimulatedClient(SimulatedLoop loop, Consumer<Channel> port, int window) {
    this.loop = loop;
    this.socket = new SimulatedSocket(loop, window);
    new ChannelLoop(loop).register(socket);
    port.accept(socket);
    loop.runUntilIdle();
  }

  public SimulatedClient send(String bytes) {
    socket.clientSends(bytes.getBytes(ISO_8859_1));
    loop.runUntilIdle();
    return this;
  }

  /** Sends the words of a line as one request. */
  public SimulatedClient call(String request) {
    return send(RawClient.frame(request.split(" ", -1)));
  }

  public String ask(String request) {
    return call(request).reply();
  }

  /** The next reply, as {@link ReplyText} shows it. It fails if that would need time. */
  public String reply() {
    try {
      return replies.next();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the server has read all that it has sent. */
  public boolean hasSentAll() {
    return socket.unsentByClient() == 0;
  }

  public boolean hasReply() {
    if (unread.available() == 0) {
      loop.runUntilIdle();
      unread = new ByteArrayInputStream(socket.clientReads());
    }
    return unread.available() > 0;
  }

  /** Whether it has read all, and the server sends nothing more. */
  public boolean isClosedByServer() {
    return !hasReply() && socket.isOutputShutdown();
  }

  /** Whether the server still has its end of the connection. */
  public boolean holdsASocket() {
    return socket.isOpen();
  }

  public void closeItsSide() {
    socket.clientClosesItsSide();
    loop.runUntilIdle();
  }

  /** Ends the connection as a killed process does that has unread bytes. */
  public void reset() {
    socket.clientResets();
    loop.runUntilIdle();
  }

  private final class Received extends InputStream {
    @Override
    public int read() {
      if (!hasReply() && !socket.isOutputShutdown()) {
        throw new AssertionError("the server is idle, and has not answered");
      }
      return unread.read();
    }
  }
}
