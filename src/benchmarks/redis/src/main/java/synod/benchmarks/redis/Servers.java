package synod.benchmarks.redis;

import synod.benchmarks.Cluster;

/** A cluster that speaks the Redis protocol. Its servers are numbered from 0. */
public interface Servers {
  Cluster cluster();

  int port(int server);

  /** Opens a connection from the server's own host. */
  BlockingClient open(int server) throws Exception;

  int leader() throws Exception;

  /** Starts all servers, and waits until each of them does its part. */
  void start() throws Exception;

  /** Sends one command on a new connection. */
  default String call(int server, String... command) throws Exception {
    try (BlockingClient client = open(server)) {
      return client.call(command);
    }
  }
}
