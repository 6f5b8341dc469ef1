package synod.client;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;

/** A connection to a replica. One thread reads; any thread may send. */
interface ReplicaConnection extends Closeable {
  /** Never waits. If the connection breaks, the reader is told. */
  void send(List<byte[]> arguments);

  /** The same if all earlier requests have their replies. */
  default void sendAlone(List<byte[]> arguments) {
    send(arguments);
  }

  /**
   * Reads the next reply.
   *
   * @throws SocketTimeoutException if none has begun within {@code ms}; the connection is still
   *     good
   */
  Object read(int ms) throws IOException;

  @Override
  void close();
}
