package synod.links;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A network namespace, whose only way out is the TUN device {@code wire}.
 *
 * <p>A namespace belongs to a thread, whose sockets, threads and child processes inherit it. So a
 * host is a thread, and nothing remains when the process ends.
 */
final class Host implements AutoCloseable {
  private static final String SUBNET = "10.77.0.";

  /** From sched.h. */
  private static final int CLONE_NEWNET = 0x4000_0000;

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Path namespace;

  Host(int number) throws Exception {
    try {
      namespace = call(() -> enterNewNamespace(number));
    } catch (Exception e) {
      thread.shutdown();
      throw e;
    }
  }

  static String address(int number) {
    return SUBNET + number;
  }

  private static Path enterNewNamespace(int number) throws IOException, InterruptedException {
    if (!Libc.unshare(CLONE_NEWNET)) {
      throw new IOException("cannot create a network namespace: this needs root");
    }
    ip("link set lo up");
    ip("tuntap add wire mode tun");
    ip("link set wire mtu 9000 txqueuelen 10000 up");
    ip("address add " + address(number) + "/32 dev wire");
    // The default of most distributions, whichever this machine has.
    ip("route add " + SUBNET + "0/24 dev wire congctl cubic");
    return Path.of("/proc/thread-self").toRealPath().resolve("ns/net");
  }

  private static void ip(String command) throws IOException, InterruptedException {
    Programs.run(new ProcessBuilder(("ip " + command).split(" ", -1)));
  }

  /** The file through which another process enters the namespace. */
  Path namespace() {
    return namespace;
  }

  <T> T call(Callable<T> action) throws Exception {
    try {
      return thread.submit(action).get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
