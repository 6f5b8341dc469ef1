package synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import synod.tools.sim.net.Wire;
import synod.tools.sim.world.World;

/**
 * A program with one connection into a simulated world. Each step runs the world until it is idle.
 * Like most libraries, it reads only while it waits for a reply, and only after it has sent all.
 */
public final class TestClient implements AutoCloseable {
  /** In microseconds of the world. */
  private static final long TIMEOUT = 60_000_000;

  private final World world;
  private final Wire wire;
  private final ByteBuf unread = Unpooled.buffer(0);
  private final InputStream input = new Input();
  private boolean hasEnded;
  private boolean readsAlways;

  TestClient(World world, Function<Wire.Listener, Wire> connect) {
    this.world = world;
    this.wire = connect.apply(new Receiver());
    wire.setReading(false);
    world.runUntilIdle();
  }

  /** A char stands for each byte. */
  public TestClient send(String bytes) {
    wire.send(bytes.getBytes(ISO_8859_1));
    world.runUntilIdle();
    return this;
  }

  /** Sends a request as clients do: an array of bulk strings. */
  public TestClient call(String... arguments) {
    return send(RawClient.frame(arguments));
  }

  /** Sends the words of a line as one request, and returns its reply. */
  public String ask(String request) {
    return call(request.split(" ", -1)).reply();
  }

  /** Waits for the next reply, as {@link ReplyText} shows it. */
  public String reply() {
    try {
      return new ReplyText(input).next();
    } catch (IOException closed) {
      throw new AssertionError("no reply: " + closed.getMessage());
    }
  }

  /** Waits for so many bytes. */
  public String read(int length) {
    assertTrue(awaitBytes(length), "the connection has closed");
    return unread.readCharSequence(length, ISO_8859_1).toString();
  }

  /** Whether a reply has begun. No time passes. */
  public boolean hasReply() {
    return unread.isReadable() || wire.hasUnread();
  }

  /** Waits for the next byte or the end of the connection, and returns whether it is the end. */
  public boolean isClosedByServer() {
    return !awaitBytes(1);
  }

  /** Whether the server still has its end of the connection. */
  public boolean holdsASocket() {
    return wire.holdsASocket();
  }

  /** From now on it takes each reply as it comes, as a thread of its own would. */
  public void readInBackground() {
    readsAlways = true;
    wire.setReading(true);
  }

  public void closeItsSide() {
    wire.closeItsSide();
    world.runUntilIdle();
  }

  /** Ends the connection as a killed process does that has unread bytes. */
  public void reset() {
    wire.reset();
    close();
  }

  /** Its machine dies, and resets the connection when it is back. */
  public void die(long downtimeMs) {
    wire.die(1_000 * downtimeMs);
  }

  @Override
  public void close() {
    wire.close();
    world.runUntilIdle();
  }

  private boolean awaitBytes(int count) {
    if (unread.readableBytes() < count) {
      await(wire::hasSentAll, "the server does not read");
      wire.setReading(true);
      await(() -> hasEnded || unread.readableBytes() >= count, "the server does not answer");
      wire.setReading(readsAlways);
      world.runUntilIdle();
    }
    return unread.readableBytes() >= count;
  }

  private void await(BooleanSupplier condition, String failure) {
    assertTrue(world.timeline().runUntil(condition, world.timeline().now() + TIMEOUT), failure);
  }

  private final class Receiver implements Wire.Listener {
    @Override
    public void received(byte[] bytes) {
      unread.discardSomeReadBytes().writeBytes(bytes);
    }

    @Override
    public void ended() {
      hasEnded = true;
    }
  }

  private final class Input extends InputStream {
    @Override
    public int read() {
      return awaitBytes(1) ? unread.readUnsignedByte() : -1;
    }

    @Override
    public int read(byte[] to, int offset, int length) {
      if (length > 0 && !awaitBytes(1)) {
        return -1;
      }
      int count = Math.min(length, unread.readableBytes());
      unread.readBytes(to, offset, count);
      return count;
    }
  }
}
