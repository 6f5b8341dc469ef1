package synod.tools.sim.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import synod.tools.sim.world.SimulatedLoop;

/** Makes the buffers of one connection, on the heap, and counts those that are not released. */
final class CountingAllocator extends AbstractByteBufAllocator {
  private static final int USUAL_CAPACITY = 256;

  private final SimulatedLoop loop;
  private int inUse;

  CountingAllocator(SimulatedLoop loop) {
    this.loop = loop;
  }

  int inUse() {
    return inUse;
  }

  /** The server encodes its replies and messages into these buffers. */
  @Override
  public ByteBuf ioBuffer(int capacity) {
    ByteBuf buffer = super.ioBuffer(capacity);
    loop.encodes(buffer::writerIndex);
    return buffer;
  }

  @Override
  public ByteBuf ioBuffer() {
    return ioBuffer(USUAL_CAPACITY);
  }

  @Override
  protected ByteBuf newHeapBuffer(int capacity, int most) {
    inUse++;
    return new UnpooledHeapByteBuf(this, capacity, most) {
      @Override
      protected void deallocate() {
        inUse--;
        super.deallocate();
      }
    };
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int most) {
    return newHeapBuffer(capacity, most);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }
}
