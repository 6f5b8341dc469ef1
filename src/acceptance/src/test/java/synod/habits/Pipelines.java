package synod.habits;

import static synod.server.RawClient.frame;

import java.io.IOException;
import java.util.List;
import synod.habits.HabitSizes.Shape;
import synod.server.RawClient;

/** Pipelines as most libraries send them: all requests first, and only then the first read. */
final class Pipelines {
  private static final int KEYS = 100;

  private Pipelines() {}

  static void writesAndReads(Clients clients, HabitSizes sizes) throws IOException {
    Shape values = sizes.shape(100, 100_000);
    RawClient client = clients.connect();

    setAndGet(client, values.count(), sizes.value(values.size()));

    clients.read(client, 2 * values.count());
  }

  /** The pipeline of redis-py is a transaction, unless the program says otherwise. */
  static void transaction(Clients clients, HabitSizes sizes) throws IOException {
    Shape values = sizes.shape(100, 100_000);
    int room =
        Math.min(HabitSizes.limit("links.max-message"), HabitSizes.limit("commands.max-reply"));
    int count = Math.min(values.count(), room / (values.size() + 1000));
    RawClient client = clients.connect().call("MULTI");

    setAndGet(client, count, sizes.value(values.size()));

    clients.read(client.call("EXEC"), 2 * count + 2);
  }

  private static void setAndGet(RawClient client, int count, String value) throws IOException {
    Clients.send(client, count, i -> frame("SET", "k" + i, i + value) + frame("GET", "k" + i));
  }

  static void reads(Clients clients, HabitSizes sizes) throws IOException {
    Shape values = sizes.shape(100_000, 1000);
    RawClient client = clients.connect();
    Clients.send(client, KEYS, i -> frame("SET", "k" + i, sizes.value(values.size())));
    clients.read(client, KEYS);

    Clients.send(client, values.count(), i -> frame("GET", "k" + sizes.below(KEYS)));

    clients.read(client, values.count());
  }

  /** Several programs load data at once, each into its own keys. */
  static void smallCommands(Clients clients, HabitSizes sizes) throws IOException {
    Shape programs = sizes.shape(8, 5000);
    List<RawClient> all = clients.connect(programs.count());

    for (int i = 0; i < all.size(); i++) {
      String prefix = "program" + i + ":";
      Clients.send(all.get(i), programs.size(), n -> smallCommand(prefix, sizes));
    }

    clients.readEach(all, programs.size());
  }

  private static String smallCommand(String prefix, HabitSizes sizes) {
    String item = "item" + sizes.below(1000);
    return switch (sizes.below(10)) {
      case 0 -> frame("INCR", prefix + item);
      case 1 -> frame("GET", prefix + item);
      case 2 -> frame("EXPIRE", prefix + item, "3600");
      case 3 -> frame("HSET", prefix + "hash", item, sizes.value(50));
      case 4 -> frame("HGET", prefix + "hash", item);
      case 5 -> frame("RPUSH", prefix + "list", item);
      case 6 -> frame("LRANGE", prefix + "list", "-20", "-1");
      case 7 -> frame("ZINCRBY", prefix + "ranks", "1", item);
      case 8 -> frame("ZRANGE", prefix + "ranks", "0", "9");
      default -> frame("EVAL", "return redis.call('incrby', KEYS[1], 2)", "1", prefix + item);
    };
  }
}
