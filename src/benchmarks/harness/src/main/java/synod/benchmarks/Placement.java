package synod.benchmarks;

import java.util.concurrent.Callable;

/** Where the servers of a cluster are. Servers are numbered from 0. */
public interface Placement {
  /** All servers and clients share the loopback address. */
  Placement LOOPBACK =
      new Placement() {
        @Override
        public String host(int server) {
          return "127.0.0.1";
        }

        @Override
        public <T> T at(int server, Callable<T> action) throws Exception {
          return action.call();
        }
      };

  String host(int server);

  /** Runs an action whose new sockets and processes are on the host of this server. */
  <T> T at(int server, Callable<T> action) throws Exception;
}
