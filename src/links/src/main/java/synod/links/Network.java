package synod.links;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Up to five hosts, and the lines between them. All lines begin as {@link LinkQuality#LOCAL}, and
 * may change at any time. The packets pass through the program {@code wire.c}, since many kernels
 * are built without netem. TCP is that of the kernel.
 */
public final class Network implements AutoCloseable {
  /** The links form a square table with so many rows, of which row 0 is unused. */
  private static final int ROWS = 6;

  // The fields of "struct link" in wire.c.
  private static final int DELAY_US = 0;
  private static final int LOSS_PPM = 1;
  private static final int BYTES_PER_S = 2;
  private static final int BOTTLENECK = 3;
  private static final int BUFFER_US = 4;
  private static final int FIREWALLED = 5;
  private static final int DELIVERED = 6;
  private static final int FIELDS = 7;

  /** A bottleneck queues packets for one round trip, and for at least this time. */
  private static final long MIN_BUFFER_US = 50_000;

  private final List<Host> hosts = new ArrayList<>();
  private final LongBuffer links;
  private final Process wire;

  /** Keeps its files in the directory. */
  public Network(Path directory, int size) throws Exception {
    if (size >= ROWS) {
      throw new IllegalArgumentException("too many hosts: " + size);
    }
    Path control = directory.resolve("links");
    links = Programs.sharedNumbers(control, ROWS * ROWS * FIELDS);
    var program =
        new ProcessBuilder(Programs.compile("wire", directory).toString(), control.toString());
    for (int number = 1; number <= size; number++) {
      Host host = new Host(number);
      hosts.add(host);
      program.command().add(host.namespace().toString());
    }
    wire = program.redirectErrorStream(true).start();
    String complaint = Programs.outputOf(wire);
    if (!complaint.isEmpty()) {
      throw new IOException("cannot connect the hosts: " + complaint);
    }
    everywhere(LinkQuality.LOCAL);
  }

  public List<Integer> hosts() {
    return IntStream.rangeClosed(1, hosts.size()).boxed().toList();
  }

  private List<Integer> others(int host) {
    return hosts().stream().filter(other -> other != host).toList();
  }

  public String address(int host) {
    return Host.address(host);
  }

  /** Runs an action whose new sockets, threads and processes are on this host. */
  public <T> T at(int host, Callable<T> action) throws Exception {
    return hosts.get(host - 1).call(action);
  }

  /** Gives two hosts a line of their own. */
  public void between(int one, int other, LinkQuality line) {
    set(link(one, other), line, link(one, other));
    set(link(other, one), line, link(other, one));
  }

  /** Gives each pair of hosts a line of its own. */
  public void everywhere(LinkQuality line) {
    hosts().forEach(host -> others(host).forEach(other -> between(host, other, line)));
  }

  /** Connects the host to all others through one line. */
  public void site(int host, LinkQuality line) {
    for (int other : others(host)) {
      set(link(other, host), line, link(0, host));
      set(link(host, other), line, link(host, 0));
    }
  }

  /** Lets each host send at the line's bandwidth in total. */
  public void uplinks(LinkQuality line) {
    for (int host : hosts()) {
      others(host).forEach(other -> set(link(host, other), line, link(host, 0)));
    }
  }

  /** Drops the packets to the host's ports below 10000. Its own connections keep working. */
  public void blockConnectionsTo(int host) {
    others(host).forEach(other -> links.put(link(other, host) * FIELDS + FIREWALLED, 1));
  }

  /** The bytes that have reached the host so far, with the headers of IP and TCP. */
  public long deliveredTo(int host) {
    return others(host).stream()
        .mapToLong(other -> links.get(link(other, host) * FIELDS + DELIVERED))
        .sum();
  }

  /** The same for all hosts together. */
  public long delivered() {
    return hosts().stream().mapToLong(this::deliveredTo).sum();
  }

  private static int link(int sender, int receiver) {
    return sender * ROWS + receiver;
  }

  private void set(int link, LinkQuality line, int bottleneck) {
    long roundTripUs = MICROSECONDS.convert(line.roundTrip());
    int first = link * FIELDS;
    links.put(first + DELAY_US, roundTripUs / 2);
    links.put(first + BYTES_PER_S, line.bytesPerSecond());
    links.put(first + BOTTLENECK, bottleneck);
    links.put(first + BUFFER_US, Math.max(MIN_BUFFER_US, roundTripUs));
    links.put(first + LOSS_PPM, Math.round(line.loss() * 1e6));
  }

  @Override
  public void close() {
    wire.destroyForcibly().onExit().join();
    hosts.forEach(Host::close);
  }
}
