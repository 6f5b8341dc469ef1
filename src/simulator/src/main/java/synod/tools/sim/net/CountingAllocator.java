package synod.tools.sim.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;

/** Makes the buffers of one connection, on the heap, and counts those that are not released. */
final class CountingAllocator extends AbstractByteBufAllocator {
  private int inUse;

  int inUse() {
    return inUse;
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
