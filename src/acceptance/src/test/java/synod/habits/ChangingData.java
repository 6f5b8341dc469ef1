package synod.habits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import synod.habits.HabitSizes.Shape;
import synod.server.RawClient;

/** Data that changes while it is scanned, and large values of which little changes. */
final class ChangingData {
  private static final String CALL = "return redis.call(unpack(ARGV))";

  /** The words before the cursor, and before and after a name. */
  private enum Scanned {
    KEYS("SCAN", "SET", " v", "DEL"),
    SET("SSCAN set", "SADD set", "", "SREM set");

    private final String scan;
    private final String add;
    private final String value;
    private final String remove;

    Scanned(String scan, String add, String value, String remove) {
      this.scan = scan;
      this.add = add;
      this.value = value;
      this.remove = remove;
    }

    String add(int number) {
      return request(add + " " + nameOf(number) + value);
    }
  }

  private ChangingData() {}

  private static String nameOf(int number) {
    return "session:" + number;
  }

  private static String request(String words) {
    return frame(words.split(" ", -1));
  }

  static void scans(Clients clients, HabitSizes sizes) throws IOException {
    RawClient client = clients.connect();
    for (Scanned scanned : Scanned.values()) {
      for (boolean isInScript : List.of(false, true)) {
        clients.call(client, "FLUSHALL");
        clients.note("scanned " + scan(client, scanned, isInScript, sizes));
      }
    }
  }

  /**
   * After each page, the program deletes some names that it has got and some others, and adds as
   * many as a page has. Pages differ between servers, so only the end and the names that stay can
   * be checked. Returns how many of those there are.
   */
  private static int scan(RawClient client, Scanned scanned, boolean isInScript, HabitSizes sizes)
      throws IOException {
    Shape pages = sizes.shape(50, 100);
    int names = pages.count() * pages.size();
    HabitSizes changes = new HabitSizes(1, sizes.below(Integer.MAX_VALUE));
    change(client, names, scanned::add);
    Set<String> unseen = new TreeSet<>();
    Stream.iterate(0, i -> i < names, i -> i + 2).map(ChangingData::nameOf).forEach(unseen::add);
    int staying = unseen.size();

    String cursor = "0";
    int calls = 0;
    do {
      assertTrue(calls++ < 10 * pages.count(), "the scan does not end");
      List<String> page = page(client, scanned.scan + " " + cursor, pages.size(), isInScript);
      cursor = page.get(0);
      List<String> found = page.subList(1, page.size());
      found.forEach(unseen::remove);
      List<String> odd = found.stream().filter(name -> name.matches(".*[13579]")).toList();
      change(client, odd.size(), i -> request(scanned.remove + " " + odd.get(i)));
      change(client, pages.size(), i -> changeAnywhere(scanned, names, changes));
    } while (!cursor.equals("0"));

    assertEquals(List.of(), unseen.stream().limit(10).toList(), "the scan has missed names");
    return staying;
  }

  /** Only odd numbers come and go. */
  private static String changeAnywhere(Scanned scanned, int names, HabitSizes changes) {
    return changes.below(2) == 0
        ? request(scanned.remove + " " + nameOf(changes.below(names) | 1))
        : scanned.add(changes.below(10 * names) | 1);
  }

  private static void change(RawClient client, int count, IntFunction<String> requests)
      throws IOException {
    Clients.send(client, count, requests);
    for (int i = 0; i < count; i++) {
      String reply = client.reply();
      assertTrue(reply.matches("\\+OK|:[01]"), reply);
    }
  }

  /** The next cursor, and then the names. */
  private static List<String> page(RawClient client, String scan, int count, boolean isInScript)
      throws IOException {
    Stream<String> before = isInScript ? Stream.of("EVAL", CALL, "0") : Stream.of();
    Stream<String> words = Stream.of((scan + " COUNT " + count).split(" ", -1));
    String reply = client.call(Stream.concat(before, words).toArray(String[]::new)).reply();
    assertTrue(reply.startsWith("["), reply);
    return Arrays.stream(reply.split("[\\[\\], ]+", -1)).filter(word -> !word.isEmpty()).toList();
  }

  /** The same changes come as a transaction, as a pipeline, and from a script. */
  static void largeValues(Clients clients, HabitSizes sizes) throws IOException {
    Shape changes = sizes.shape(30, 12_500_000);
    int size = Math.min(changes.size(), HabitSizes.limit("clients.max-value") - 1_000_000);
    int count = changes.count();
    RawClient client = clients.connect();
    clients.call(client, "SETBIT", "bits", "" + (8L * size - 1), "1");

    Clients.send(client.call("MULTI"), count, i -> request(smallChange(size, sizes)));
    clients.read(client.call("EXEC"), count + 2);

    Clients.send(client, count, i -> request(smallChange(size, sizes)));
    clients.read(client, count);

    String script = "for i = 1, ARGV[1] do redis.call('setbit', KEYS[1], i * ARGV[2], 1) end";
    clients.call(client, "EVAL", script, "1", "bits", "" + count, "" + size / count);
    clients.call(client, "BITCOUNT", "bits");
    clients.call(client, "GET", "bits");
  }

  private static String smallChange(int size, HabitSizes sizes) {
    int at = sizes.below(size);
    return switch (sizes.below(8)) {
      case 0 -> "SETRANGE bits " + at + " text";
      case 1 -> "APPEND bits line" + at;
      case 2 -> "BITFIELD bits INCRBY u8 #" + at + " 3 GET u16 " + sizes.below(size);
      case 3 -> "EXPIRE bits 3600";
      default -> "SETBIT bits " + 8L * at + " 1";
    };
  }
}
