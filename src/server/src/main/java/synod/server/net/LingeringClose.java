package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;

/**
 * Closes a connection without losing its last reply. A close while input is unread would reset the
 * connection, and the client would lose the reply. So the server closes only its own direction, and
 * discards up to {@link #MAX_BYTES} of input until the client closes. {@link ConnectionTimeouts}
 * bounds the time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
final class LingeringClose extends ChannelInboundHandlerAdapter {
  private static final long MAX_BYTES = 64L * 1024 * 1024;

  private long discarded;

  static void begin(Channel channel) {
    TlsRecords tls = channel.pipeline().get(TlsRecords.class);
    if (((DuplexChannel) channel).isInputShutdown() || (tls != null && tls.hasInputEnded())) {
      channel.close();
    } else if (channel.isActive()) {
      channel.pipeline().addFirst(new LingeringClose());
      if (tls == null) {
        ((DuplexChannel) channel).shutdownOutput();
      } else {
        tls.closeOutbound();
      }
      channel.config().setAutoRead(true);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    discarded += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    ReferenceCountUtil.release(message);
    if (discarded > MAX_BYTES) {
      context.close();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      context.close();
    }
  }
}
