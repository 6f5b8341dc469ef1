package synod.habits;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.zip.CRC32;
import synod.server.RawClient;

/**
 * The connections of one run of a habit, and what they have seen. One thread uses them all, so a
 * client reads nothing while it or another one writes. Any thread may close them.
 */
public final class Clients implements AutoCloseable {
  /** Valkey's {@code maxclients}, less those that are just closing. */
  private static final int OF_VALKEY = 9_900;

  private static final int CHUNK = 64 << 10;

  private final List<Integer> ports;
  private final int perPort;
  private final long openFiles;
  private final Queue<RawClient> open = new ConcurrentLinkedQueue<>();
  private final CRC32 checksum = new CRC32();
  private final Map<String, Integer> errors = new TreeMap<>();
  private int connections;
  private long replies;

  /** The replies of a run, and how often each error came. */
  public record Seen(long replies, Map<String, Integer> errors, long checksum) {}

  /** All connections go to the first port, as long as a replica has room for them. */
  public Clients(List<Integer> ports, long openFiles) throws IOException {
    this.ports = ports;
    this.perPort = HabitSizes.limit("clients.max-connections") - 100;
    this.openFiles = openFiles;
  }

  /** How many may be open at once. */
  int most() {
    return (int) Math.min(OF_VALKEY, openFiles - 500);
  }

  RawClient connect() throws IOException {
    return connectTo(ports.get(connections++ / perPort % ports.size()));
  }

  /** A connection to another replica than the first clients have. */
  RawClient connectElsewhere() throws IOException {
    return connectTo(ports.getLast());
  }

  private RawClient connectTo(int port) throws IOException {
    RawClient client = new RawClient(port);
    open.add(client);
    return client;
  }

  List<RawClient> connect(int count) throws IOException {
    List<RawClient> all = new ArrayList<>();
    while (all.size() < count) {
      all.add(connect());
    }
    return all;
  }

  /** Sends the requests for each number below {@code count}, and reads nothing. */
  static void send(RawClient client, int count, IntFunction<String> requests) throws IOException {
    StringBuilder chunk = new StringBuilder();
    for (int i = 0; i < count; i++) {
      chunk.append(requests.apply(i));
      if (chunk.length() >= CHUNK || i == count - 1) {
        client.send(chunk.toString());
        chunk.setLength(0);
      }
    }
  }

  /** Reads replies that each server must give alike. */
  void read(RawClient client, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      note(client.reply());
    }
  }

  void readEach(Collection<RawClient> clients, int count) throws IOException {
    for (RawClient client : clients) {
      read(client, count);
    }
  }

  void call(RawClient client, String... arguments) throws IOException {
    read(client.call(arguments), 1);
  }

  void note(String reply) {
    replies++;
    checksum.update((reply + "\n").getBytes(ISO_8859_1));
    if (reply.startsWith("-") && reply.matches("-[A-Z]{3,} .*")) {
      errors.merge(reply, 1, Integer::sum);
    }
  }

  public Seen seen() {
    return new Seen(replies, errors, checksum.getValue());
  }

  @Override
  public void close() throws IOException {
    for (RawClient client = open.poll(); client != null; client = open.poll()) {
      client.close();
    }
  }
}
