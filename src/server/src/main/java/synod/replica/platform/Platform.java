package synod.replica.platform;

import java.util.SplittableRandom;
import java.util.function.Consumer;
import synod.transport.EventLoop;

/**
 * What a replica runs on, besides its {@link Links} and the hosts of its roles.
 *
 * @param heap the greatest size of the heap, in bytes
 * @param random only the event loop uses it
 * @param fatal is called with the reason when the replica cannot go on
 */
public record Platform(
    EventLoop loop,
    ReplicaStorage storage,
    long heap,
    SplittableRandom random,
    Hooks hooks,
    Consumer<String> fatal) {
  /** Creates a platform with the maximum heap of this JVM and an unseeded random generator. */
  public Platform(EventLoop loop, ReplicaStorage storage, Hooks hooks, Consumer<String> fatal) {
    this(loop, storage, Runtime.getRuntime().maxMemory(), new SplittableRandom(), hooks, fatal);
  }
}
