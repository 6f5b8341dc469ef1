package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Supplier;
import synod.server.call.Client;

/**
 * The first handler of a connection to a port with TLS. A client without TLS gets a plaintext
 * error. A local one may still send {@code SYNOD READY}, so that a health check needs neither a
 * certificate nor a password.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class TlsDetector extends ChannelInboundHandlerAdapter {
  /** A record with a handshake begins with this byte, and no request does: RFC 8446, 5.1. */
  private static final byte HANDSHAKE = 22;

  private final Supplier<TlsHandshake> tls;
  private final Client client;

  public TlsDetector(Supplier<TlsHandshake> tls, Client client) {
    this.tls = tls;
    this.client = client;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
      context.pipeline().addAfter(context.name(), "handshake", tls.get());
    } else if (client.isLocal()) {
      client.refuseAllButReadiness();
    } else {
      ReferenceCountUtil.release(message);
      context
          .writeAndFlush(ByteBufUtil.writeAscii(context.alloc(), "-ERR " + Client.NO_TLS + "\r\n"))
          .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    context.fireChannelRead(message);
    context.pipeline().remove(this);
  }
}
