package synod.benchmarks;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A replicated key-value store with its usual client library. Its cluster is not yet started. */
public interface Store {
  Cluster cluster();

  /**
   * Opens at most one connection for each client. May throw while the cluster is starting.
   *
   * @param servers get the connections in turn, unless the library {@link #alwaysUsesLeader}
   */
  Driver connect(int clients, List<Integer> servers) throws Exception;

  default boolean alwaysUsesLeader() {
    return false;
  }

  /**
   * Connections to a store. Clients are numbered from 0, and have one operation in flight each. The
   * thread that completes an operation starts the client's next one.
   */
  interface Driver {
    /** Completes when a majority has the value on its disks. */
    CompletableFuture<?> put(int client, byte[] key, byte[] value);

    /** A linearizable read of a key that exists. */
    CompletableFuture<byte[]> get(int client, byte[] key);

    /** The number of the server that leads. Throws if there is none, or a server is down. */
    int leader() throws Exception;

    void close() throws Exception;
  }
}
