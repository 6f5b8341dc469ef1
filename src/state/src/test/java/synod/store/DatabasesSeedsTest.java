package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Database;
import synod.store.log.Command;
import synod.store.tables.SpaceDirectory.Size;
import synod.store.tables.Table;

/** Random commands in several databases leave what a list of plain maps has. */
@Tag("slow")
class DatabasesSeedsTest {
  /** The last ones have prefixes of two bytes, which begin alike. */
  private static final List<Integer> DATABASES = List.of(0, 1, 2, 128, 256);

  private static final List<String> KEYS = List.of("", "a", "\u0001a", "\u0002");
  private static final String TOO_MUCH = "string.rep('x',1e9)";

  private final StateMachineFixture state = new StateMachineFixture();
  private final List<Map<String, Value>> model = new ArrayList<>();
  private final Map<DatabaseKey, Seen> seen = new TreeMap<>();
  private SplittableRandom random;
  private long now = StateMachineFixture.NOW;
  private int values;
  private int selected;

  /** {@code text} is a string, or the only member of a sorted set. */
  private record Value(String text, long expiresAt) {}

  private record Seen(Value value, long version, long token) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void theStateEqualsTheModelAndNoTokenFalls(long seed) {
    random = new SplittableRandom(seed);
    DATABASES.forEach(any -> model.add(new TreeMap<>()));
    for (int slot = 1; slot <= 400; slot++) {
      advance(random.nextInt(20));
      List<Command> commands = new ArrayList<>();
      for (int left = random.nextInt(5); left > 0; left--) {
        commands.add(command());
      }

      state.apply(commands.toArray(Command[]::new));

      compare("slot " + slot);
      if (random.nextInt(20) == 0) {
        state.store.become(state.store.tables().copy());
        state.reopen();
      }
    }
    nothingIsLeftOfDeletedKeys();
  }

  private void advance(int ms) {
    now += ms;
    state.advance(ms);
    model.forEach(keys -> keys.values().removeIf(value -> value.expiresAt() < now));
  }

  // ---------------------------------------------------------------- commands

  /** A transaction, a script, or a script that is undone. */
  private Command command() {
    List<Map<String, Value>> before = model.stream().<Map<String, Value>>map(TreeMap::new).toList();
    selected = random.nextInt(DATABASES.size());
    Command.CallLimits limits = LIMITS.in(DATABASES.get(selected)).withDatabases(257);
    List<String> requests = new ArrayList<>();
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      requests.addAll(requests());
    }
    int form = random.nextInt(4);
    if (form < 2) {
      List<List<Bytes>> calls = requests.stream().map(StateMachineFixture::argumentsOf).toList();
      return new Command.Transaction(List.of(), calls, limits);
    }
    String script =
        requests.stream()
            .map(request -> "redis.call('" + request.replace(" ", "','") + "')")
            .collect(Collectors.joining());
    if (form == 3) {
      Collections.copy(model, before);
    }
    return new Command.Call(
        argumentsOf("eval " + script + (form == 3 ? TOO_MUCH : "") + " 0"), limits);
  }

  /** Changes the model as the requests will change the state. */
  private List<String> requests() {
    int other = (selected + 1 + random.nextInt(DATABASES.size() - 1)) % DATABASES.size();
    int number = DATABASES.get(other);
    Map<String, Value> here = model.get(selected);
    Map<String, Value> there = model.get(other);
    String key = KEYS.get(random.nextInt(KEYS.size()));
    switch (random.nextInt(12)) {
      case 0 -> {
        selected = other;
        return List.of("select " + number);
      }
      case 1 -> {
        Collections.swap(model, selected, other);
        return List.of("swapdb " + DATABASES.get(selected) + " " + number);
      }
      case 2 -> {
        boolean ofAll = random.nextInt(10) == 0;
        (ofAll ? model : List.of(here)).forEach(Map::clear);
        return List.of(ofAll ? "flushall" : "flushdb");
      }
      case 3 -> {
        if (here.containsKey(key) && !there.containsKey(key)) {
          there.put(key, here.remove(key));
        }
        return List.of("move " + key + " " + number);
      }
      case 4 -> {
        if (here.containsKey(key)) {
          there.put("a", here.get(key));
        }
        return List.of("copy " + key + " a db " + number + " replace");
      }
      case 5 -> {
        return List.of("scan 0 count 2", "randomkey");
      }
      default -> {
        return write(key, here);
      }
    }
  }

  private List<String> write(String key, Map<String, Value> keys) {
    String text = "v" + ++values;
    int ms = random.nextBoolean() ? 0 : 1 + random.nextInt(300);
    keys.put(key, new Value(text, ms == 0 ? Long.MAX_VALUE : now + ms));
    return List.of(
        "del " + key,
        (random.nextBoolean() ? "set " + key + " " : "zadd " + key + " 1 ") + text,
        ms == 0 ? "dbsize" : "pexpire " + key + " " + ms);
  }

  // ---------------------------------------------------------------- checks

  private void compare(String when) {
    List<Size> sizes = new ArrayList<>();
    for (int i = 0; i < DATABASES.size(); i++) {
      int database = DATABASES.get(i);
      Map<String, Value> keys = model.get(i);
      assertEquals(keys, state.machine().inspect(database, this::read), when);
      long expiring = keys.values().stream().filter(v -> v.expiresAt() < Long.MAX_VALUE).count();
      if (!keys.isEmpty()) {
        sizes.add(new Size(database, keys.size(), expiring));
      }
    }
    assertEquals(sizes, state.machine().databases(), when);
    assertEquals(model.stream().mapToInt(Map::size).sum(), state.machine().summary().keys(), when);
    assertTrue(state.machine().audit().isConsistent(), when);
  }

  private Map<String, Value> read(Database database) {
    List<Database.Key> keys = new ArrayList<>();
    database.scan(Bytes.EMPTY, keys::add);
    assertEquals(keys.size(), database.count());
    Map<String, Value> found = new TreeMap<>();
    for (Database.Key key : keys) {
      assertEquals(key.name(), database.names().nameAt(found.size()));
      assertEquals(found.size(), database.names().rank(key.name()));
      boolean isString = key.type().orElseThrow() == Database.DataType.STRING;
      Bytes text = isString ? key.string().orElseThrow() : key.sortedSet().members().nameAt(0);
      Seen next = new Seen(new Value(text.utf8(), key.expiry().at()), key.version(), key.token());
      Seen last = seen.put(new DatabaseKey(database.databases().selected(), key.name()), next);
      assertTrue(
          last == null
              || last.equals(next)
              || (next.version() > last.version() && next.token() > last.token()),
          () -> next + " after " + last);
      found.put(key.name().utf8(), next.value());
    }
    return found;
  }

  private void nothingIsLeftOfDeletedKeys() {
    List<Bytes> all = argumentsOf("del " + String.join(" ", KEYS));
    DATABASES.forEach(database -> state.apply(new Command.Call(all, LIMITS.in(database))));
    state.noOp();
    for (Table table : Table.values()) {
      if (table.isOfKeys() && table != Table.SPACES) {
        assertEquals(0, state.store.tables().size(table), table::toString);
      }
    }
    assertTrue(state.store.tables().size(Table.SPACES) <= 2L * DATABASES.size());
  }
}
