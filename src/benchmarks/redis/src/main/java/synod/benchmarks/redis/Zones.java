package synod.benchmarks.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;

/**
 * Five network namespaces, with a delay for each packet between two of them. This needs root.
 *
 * <p>A namespace belongs to a thread, whose sockets and child processes inherit it. So each zone is
 * a thread, and nothing remains when the process ends. Packets pass through this process, since
 * many kernels are built without netem.
 */
final class Zones implements Placement {
  private static final String SUBNET = "10.77.0.";
  private static final int MAX_PACKETS = 65_536;
  private static final int IPV4_HEADER_BYTES = 20;

  private final Duration oneWay;
  private final List<ExecutorService> threads = new ArrayList<>();
  private final List<Tunnel> tunnels = new ArrayList<>();
  private final BlockingQueue<Delayed> inFlight = new LinkedBlockingQueue<>(MAX_PACKETS);

  private record Delayed(long dueNanos, Runnable delivery) {}

  Zones(Duration roundTrip) throws Exception {
    oneWay = roundTrip.dividedBy(2);
    for (int zone = 0; zone < Cluster.SIZE; zone++) {
      String address = host(zone) + "/24";
      threads.add(Executors.newSingleThreadExecutor());
      tunnels.add(at(zone, () -> Tunnel.inNewNamespace(address)));
    }
    tunnels.forEach(tunnel -> forever(() -> receive(tunnel)));
    forever(this::deliver);
  }

  @Override
  public String host(int server) {
    return SUBNET + (server + 1);
  }

  @Override
  public <T> T at(int server, Callable<T> action) throws Exception {
    return threads.get(server).submit(action).get();
  }

  private void receive(Tunnel from) throws InterruptedException {
    byte[] packet = from.read();
    // The header begins with the version, and ends with the destination (RFC 791, 3.1).
    if (packet.length >= IPV4_HEADER_BYTES && packet[0] >> 4 == 4) {
      int zone = packet[IPV4_HEADER_BYTES - 1] - 1;
      if (zone >= 0 && zone < tunnels.size()) {
        Tunnel to = tunnels.get(zone);
        inFlight.put(new Delayed(System.nanoTime() + oneWay.toNanos(), () -> to.write(packet)));
      }
    }
  }

  private void deliver() throws InterruptedException {
    Delayed packet = inFlight.take();
    while (System.nanoTime() < packet.dueNanos()) {
      LockSupport.parkNanos(packet.dueNanos() - System.nanoTime());
    }
    packet.delivery().run();
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  private static void forever(Step step) {
    new Thread(
            () -> {
              try {
                while (true) {
                  step.run();
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            })
        .start();
  }
}
