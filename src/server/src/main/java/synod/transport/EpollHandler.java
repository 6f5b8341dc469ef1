package synod.transport;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoOps;

/**
 * Netty's handler for epoll, which never removes an open socket from epoll.
 *
 * <p>Netty 4.2.20 removes a socket that waits for no event, and fails with {@code ENOENT} when it
 * waits for one again. A client that has closed its side, as {@code nc -N} does, would lose all
 * replies after the first that has to wait for the network. Here such a socket stays registered. It
 * is edge-triggered meanwhile, so that an error wakes the loop only once (epoll(7)).
 */
final class EpollHandler implements IoHandler {
  private final IoHandler netty;

  EpollHandler(IoHandler netty) {
    this.netty = netty;
  }

  private static final class Registration implements IoRegistration {
    private final IoRegistration netty;
    private boolean isAdded;

    Registration(IoRegistration netty) {
      this.netty = netty;
    }

    @Override
    public long submit(IoOps events) {
      // Netty 4.2.7, which Spring Boot 4.0.0 pins, lacks EpollIoOps.NONE.
      boolean isNone = events instanceof EpollIoOps epoll && epoll.value() == 0;
      isAdded |= !isNone;
      return netty.submit(isNone && isAdded ? EpollIoOps.EPOLLET : events);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the signature is Netty's
    public <T> T attachment() {
      return netty.attachment();
    }

    @Override
    public boolean isValid() {
      return netty.isValid();
    }

    @Override
    public boolean cancel() {
      return netty.cancel();
    }
  }

  @Override
  public IoRegistration register(IoHandle handle) throws Exception {
    return new Registration(netty.register(handle));
  }

  @Override
  public void initialize() {
    netty.initialize();
  }

  @Override
  public int run(IoHandlerContext context) {
    return netty.run(context);
  }

  @Override
  public void prepareToDestroy() {
    netty.prepareToDestroy();
  }

  @Override
  public void destroy() {
    netty.destroy();
  }

  @Override
  public void wakeup() {
    netty.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> handleType) {
    return netty.isCompatible(handleType);
  }
}
