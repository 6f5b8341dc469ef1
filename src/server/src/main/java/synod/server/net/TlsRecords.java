package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts a client's connection after its {@link TlsHandshake}. It reports a {@code close_notify}
 * as the end of the input, like a half-close of TCP: the client has left, and still gets its
 * replies (RFC 8446, 6.1).
 *
 * <p>In TLS 1.2, the engine would close its output at that alert, and lose the replies to requests
 * that have run. So it gets no alert; that version shows the type of a record in the clear. A
 * renegotiation also ends the input, since it would bypass the {@link HandshakeQueue}.
 */
final class TlsRecords extends SslHandler {
  /** The types of records: RFC 5246, 6.2.1. After its handshake, TLS 1.3 shows neither. */
  private static final byte ALERT = 21;

  private static final byte HANDSHAKE = 22;

  private boolean hasInputEnded;

  TlsRecords(SSLEngine engine) {
    super(engine);
    // The handler has not seen the handshake, and would time out before the first request.
    setHandshakeTimeoutMillis(0);
  }

  boolean hasInputEnded() {
    return hasInputEnded;
  }

  /** With an engine of the JDK, each call begins at a record and takes at most that one. */
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output)
      throws SSLException {
    if (hasInputEnded) {
      input.skipBytes(input.readableBytes());
    } else if (beginsWithLastRecord(input)) {
      input.skipBytes(input.readableBytes());
      endInput(context);
    } else {
      super.decode(context, input, output);
      if (engine().isInboundDone()) {
        endInput(context);
      }
    }
  }

  private static boolean beginsWithLastRecord(ByteBuf input) {
    if (!HandshakeEngine.isEnoughForAStep(input)) {
      return false;
    }
    byte type = input.getByte(input.readerIndex());
    return type == ALERT || type == HANDSHAKE;
  }

  private void endInput(ChannelHandlerContext context) {
    hasInputEnded = true;
    context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
  }
}
