package synod.server.net;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.FINISHED;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_UNWRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_WRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of one TLS handshake, without a socket. A step takes the bytes that have
 * arrived, and returns the bytes to send. One thread at a time may use it.
 *
 * <p>Netty could give only the delegated tasks of an {@link SSLEngine} to another thread. But the
 * JDK also works when it creates an engine.
 */
final class HandshakeEngine {
  /** A record begins with its type, two bytes of version, and its length: RFC 8446, 5.1. */
  private static final int HEADER_BYTES = 5;

  private static final int LENGTH_OFFSET = 3;
  private static final int MAJOR_VERSION = 3;
  private static final int MAX_RECORD_BYTES = 18 * 1024;

  /** A ServerHello whose random begins like this asks for another hello: RFC 8446, 4.1.3. */
  private static final long RETRY_RANDOM = 0xCF21AD74E59A6111L;

  private static final int RANDOM_OFFSET = 11;

  /**
   * The result of a step.
   *
   * @param consumed the number of bytes that it has taken from the input
   * @param output for the client; an alert after a failure. It needs no release
   */
  record Result(int consumed, ByteBuf output, Optional<Exception> failure) {}

  private final Supplier<SSLEngine> engines;
  private @Nullable SSLEngine engine;
  private HandshakeStatus status = NEED_UNWRAP;
  private boolean hasAnswered;

  /** The first step calls {@code engines}. */
  HandshakeEngine(Supplier<SSLEngine> engines) {
    this.engines = engines;
  }

  /** Whether the input begins with a whole record, or with a header that a step will refuse. */
  static boolean isEnoughForAStep(ByteBuf input) {
    if (input.readableBytes() < HEADER_BYTES) {
      return false;
    }
    int length = input.getUnsignedShort(input.readerIndex() + LENGTH_OFFSET);
    return input.readableBytes() >= HEADER_BYTES + length
        || length > MAX_RECORD_BYTES
        || input.getByte(input.readerIndex() + 1) != MAJOR_VERSION;
  }

  boolean hasBegun() {
    return engine != null;
  }

  /** Whether the server has accepted a hello. The client cannot send a request before that. */
  boolean hasAnswered() {
    return hasAnswered;
  }

  boolean isFinished() {
    return status == FINISHED || status == NOT_HANDSHAKING;
  }

  /** Whether the remaining steps need no public key. */
  boolean isRestCheap() {
    if (!hasAnswered) {
      return false;
    }
    SSLSession session = isFinished() ? engine().getSession() : engine().getHandshakeSession();
    return session != null
        && session.getProtocol().equals("TLSv1.3")
        && (isFinished() || !engine().getNeedClientAuth());
  }

  SSLEngine engine() {
    return Objects.requireNonNull(engine);
  }

  /** Goes on until the handshake has ended, or needs more input. Requests stay in the input. */
  Result step(byte[] bytes) {
    ByteBuffer input = ByteBuffer.wrap(bytes);
    ByteBuf output = Unpooled.buffer(0);
    try {
      if (engine == null) {
        engine = engines.get();
        engine.beginHandshake();
      }
      advance(input, output);
      hasAnswered |= output.isReadable() && !asksForAnotherHello(output);
      return new Result(input.position(), output, Optional.empty());
    } catch (SSLException | RuntimeException failure) {
      addAlert(output);
      return new Result(bytes.length, output, Optional.of(failure));
    }
  }

  private void advance(ByteBuffer input, ByteBuf output) throws SSLException {
    ByteBuffer scratch = scratch();
    boolean needsInput = false;
    while (!isFinished() && !needsInput) {
      switch (status) {
        case NEED_TASK -> runTasks();
        case NEED_WRAP -> follow(wrap(scratch, output));
        default -> needsInput = !unwrap(input, scratch);
      }
    }
    if (needsInput && isEnoughForAStep(Unpooled.wrappedBuffer(input))) {
      throw new SSLException("not a TLS record");
    }
  }

  private ByteBuffer scratch() {
    return ByteBuffer.allocate(engine().getSession().getPacketBufferSize());
  }

  private void runTasks() {
    for (Runnable task; (task = engine().getDelegatedTask()) != null; ) {
      task.run();
    }
    status = engine().getHandshakeStatus();
  }

  /** Returns whether the handshake has moved on. */
  private boolean unwrap(ByteBuffer input, ByteBuffer scratch) throws SSLException {
    SSLEngineResult result = engine().unwrap(input, scratch.clear());
    follow(result);
    if (result.bytesProduced() > 0) {
      throw new SSLException("data before the end of the handshake");
    }
    return status != NEED_UNWRAP || result.bytesConsumed() > 0;
  }

  private SSLEngineResult wrap(ByteBuffer scratch, ByteBuf output) throws SSLException {
    SSLEngineResult result = engine().wrap(ByteBuffer.allocate(0), scratch.clear());
    output.writeBytes(scratch.flip());
    return result;
  }

  private void follow(SSLEngineResult result) throws SSLException {
    if (result.getStatus() == Status.CLOSED || result.getStatus() == Status.BUFFER_OVERFLOW) {
      throw new SSLException("the handshake has ended with " + result.getStatus());
    }
    status = result.getHandshakeStatus();
  }

  private static boolean asksForAnotherHello(ByteBuf output) {
    return output.readableBytes() >= RANDOM_OFFSET + Long.BYTES
        && output.getLong(RANDOM_OFFSET) == RETRY_RANDOM;
  }

  /** The alert tells the client why it is refused. */
  private void addAlert(ByteBuf output) {
    try {
      boolean hasMore = engine != null;
      while (hasMore && engine().getHandshakeStatus() == NEED_WRAP) {
        hasMore = wrap(scratch(), output).bytesProduced() > 0;
      }
    } catch (SSLException | RuntimeException again) {
      // The client then learns only of the close.
    }
  }
}
