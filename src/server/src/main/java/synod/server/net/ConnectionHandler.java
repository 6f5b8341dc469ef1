package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.CodecException;
import java.io.IOException;
import synod.server.call.Connection;

/** Passes the events of a client's channel to its {@link ClientConnection}. */
public final class ConnectionHandler extends ChannelInboundHandlerAdapter {
  private final ClientConnection connection;
  private final RequestLoop slices;

  public ConnectionHandler(Channel channel, Shared shared) {
    this.connection = new ClientConnection(channel, shared);
    this.slices = connection.slices();
  }

  public Connection connection() {
    return connection;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    connection.client().memory().belongTo(connection);
    // After a failed write, the kernel may still have requests.
    context.channel().config().setAutoClose(false);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    slices.read((ByteBuf) message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    slices.job().request();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      connection.inputEnded();
    }
    slices.updateAutoRead();
    context.fireUserEventTriggered(event);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      slices.becameWritable();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    connection.channelEnded();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException) {
      connection.socketFailed();
    } else if (cause instanceof CodecException) {
      connection.inputFailed(cause);
    } else {
      slices.closeAfterFault(cause);
    }
  }
}
