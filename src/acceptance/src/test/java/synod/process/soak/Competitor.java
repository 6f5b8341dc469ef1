package synod.process.soak;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.examples.FencedStorage;
import synod.fixtures.Relay;
import synod.process.Processes;
import synod.process.Program;

/**
 * A process that writes its name to a storage while it leads. It reaches each replica through a
 * relay, so a test knows the replica in use, and can cut the process off.
 */
final class Competitor implements AutoCloseable {

  static final Duration TERM = Duration.ofSeconds(5);
  private static final long WRITE_INTERVAL_MS = 100;

  private final List<Relay> relays = new ArrayList<>();
  private final Path output;
  private final String[] arguments;
  private Program program;
  private volatile int replicaInUse;
  private volatile CompletableFuture<Boolean> healed = CompletableFuture.completedFuture(true);

  Competitor(String name, Processes replicas, URI storage) throws IOException {
    for (int id : replicas.ids()) {
      Relay relay = new Relay(replicas.clientPort(id));
      relay.beforeEachRequest(request -> {
        replicaInUse = id;
        healed.join();
      });
      relays.add(relay);
    }
    String addresses =
        relays.stream().map(relay -> "127.0.0.1:" + relay.port()).collect(Collectors.joining(","));
    this.output = replicas.conf().resolveSibling(name);
    this.arguments = new String[] {name, addresses, storage.toString()};
    start();
  }

  public static void main(String[] arguments) throws InterruptedException {
    String name = arguments[0];
    URI storage = URI.create(arguments[2]);
    SynodClient client = SynodClient.connect(arguments[1].split(",", -1));
    client.election("task", TERM).whileLeading(name, held -> write(storage, held, name));
    Thread.currentThread().join();
  }

  /** Only an interrupt ends it. A process that misses one never campaigns again. */
  private static void write(URI storage, HeldLock leadership, String name)
      throws InterruptedException {
    while (true) {
      if (leadership.isHeld()) {
        FencedStorage.write(storage, leadership.token(), name);
      }
      Thread.sleep(WRITE_INTERVAL_MS);
    }
  }

  void start() {
    program = Program.start(Competitor.class, output, arguments);
  }

  Program program() {
    return program;
  }

  int replicaInUse() {
    return replicaInUse;
  }

  /** Closes its connections, and each new one. */
  void disconnect() {
    relays.forEach(Relay::cut);
  }

  /** Its requests arrive only after {@link #heal}, also those of connections that it has closed. */
  void delayRequests() {
    healed = new CompletableFuture<>();
  }

  void heal() {
    relays.forEach(Relay::heal);
    healed.complete(true);
  }

  @Override
  public void close() throws IOException {
    program.close();
    heal();
    for (Relay relay : relays) {
      relay.close();
    }
  }
}
