package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandError;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.tables.RestoreOffset;
import synod.store.tables.Tables;

/**
 * Random commands on expiry, compared with a model, while the time of day jumps against the time of
 * the log. Each log begins at level 8.
 */
@Tag("slow")
class AbsoluteTimesSeedsTest {
  private static final long DAY = 1_800_000_000_000L;
  private static final long UNKNOWN = 0;
  private static final List<String> STRINGS = List.of("a", "b");
  private static final List<String> HASHES = List.of("g", "h");
  private static final List<String> FIELDS = List.of("x", "y");
  private static final Time NEVER = new Time(Long.MAX_VALUE, UNKNOWN);

  private final StateMachineFixture state = new StateMachineFixture();
  private final List<Map<String, Value>> databases =
      new ArrayList<>(List.of(new TreeMap<>(), new TreeMap<>()));
  private SplittableRandom random;
  private int level = 8;
  private long now = StateMachineFixture.NOW;
  private long difference = DAY;
  private long today;

  private record Time(long inLog, long ofDay) {}

  /** A string has no fields. A hash also has the field "z", which does not expire. */
  private record Value(Time time, Map<String, Time> fields) {
    Value with(Time other) {
      return new Value(other, new TreeMap<>(fields));
    }
  }

  /** The argument of a command, and the time that it gives. */
  private record Given(boolean isAbsolute, long number, Time time) {
    String option() {
      return (isAbsolute ? "pxat " : "px ") + number;
    }

    String expire(String key) {
      return (isAbsolute ? "pexpireat " : "pexpire ") + key + " " + number;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void timesComeBackAsTheyWereSetAndKeysEndByTheLog(long seed) {
    random = new SplittableRandom(seed);
    for (int step = 1; step <= 700; step++) {
      level = step <= 50 ? 8 : Level.NEWEST;
      advance();
      change();
      if (random.nextInt(100) == 0) {
        restoreFromASnapshot();
      }
      compare("step " + step);
    }
    assertTrue(state.machine().audit().isConsistent());
  }

  private void advance() {
    int ms = random.nextInt(200);
    now += ms;
    state.advance(ms);
    int most = pick(List.of(7, 7, 7, 7, 7, 7, 2000, 2000, 86_400_000));
    difference += random.nextInt(-most, most + 1);
    today = random.nextInt(12) == 0 ? UNKNOWN : now + difference;
    removeEnded();
  }

  private void removeEnded() {
    for (Map<String, Value> keys : databases) {
      keys.values().removeIf(value -> value.time().inLog() < now);
      keys.values().forEach(value -> value.fields().values().removeIf(time -> time.inLog() < now));
    }
  }

  private void restoreFromASnapshot() {
    Tables restored = new Tables();
    SnapshotReader reader = SnapshotReader.into(restored);
    try (SnapshotWriter writer = new SnapshotWriter(state.store.tables())) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        reader.accept(piece.get());
      }
    }
    StateRepair.startEpoch(new RestoreOffset(now), restored);
    state.store.become(restored);
    state.reopen();
  }

  // ---------------------------------------------------------------- commands

  private Map<String, Value> keys() {
    return databases.get(0);
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private String apply(String request) {
    return shown(state.applyAt(level, today, command(request)));
  }

  private void change() {
    List<String> names = pick(List.of(STRINGS, HASHES));
    String key = pick(names);
    switch (keys().containsKey(key) ? random.nextInt(12) : 0) {
      case 0, 1, 2, 3 -> write(key);
      case 4, 5, 6 -> expire(key);
      case 7, 8 -> keep(key);
      case 9 -> copy(key, names.get(1 - names.indexOf(key)));
      case 10 -> changeDatabase(key);
      default -> fail(key);
    }
    removeEnded();
  }

  /** An absolute time is often the present one of the key, or next to it. */
  private Given given(Time current) {
    long ms = random.nextInt(1, 20_000);
    if (today == UNKNOWN || random.nextBoolean()) {
      long ofDay = today == UNKNOWN || level == 8 ? UNKNOWN : today + ms;
      return new Given(false, ms, new Time(now + ms, ofDay));
    }
    boolean isNear = current.ofDay() != UNKNOWN && random.nextBoolean();
    long time = isNear ? current.ofDay() + random.nextInt(-1, 2) : today + ms;
    long inLog = time <= today ? now - 1 : now + time - today;
    return new Given(true, time, new Time(inLog, level == 8 ? UNKNOWN : time));
  }

  private void write(String key) {
    if (HASHES.contains(key)) {
      writeField(key, pick(FIELDS));
      return;
    }
    Given given = given(NEVER);
    List<String> requests = new ArrayList<>(List.of("set %s 1 %s", "msetex 1 %s 1 %s"));
    if (keys().containsKey(key)) {
      requests.add("getex %s %s");
    }
    apply(pick(requests).formatted(key, given.option()));
    keys().put(key, new Value(given.time(), new TreeMap<>()));
  }

  private void writeField(String key, String field) {
    apply("hset " + key + " z 1");
    Map<String, Time> fields =
        keys().computeIfAbsent(key, any -> new Value(NEVER, new TreeMap<>())).fields();
    Given given = given(fields.getOrDefault(field, NEVER));
    if (fields.containsKey(field) && random.nextInt(3) > 0) {
      String condition = pick(List.of("nx", "xx", "gt", "lt"));
      boolean holds = holds(condition, fields.get(field), given);
      String request = "h%s %s fields 1 %s".formatted(given.expire(key), condition, field);
      int answer = !holds ? 0 : given.time().inLog() < now ? 2 : 1;
      assertEquals("[" + answer + "]", apply(request), request);
      fields.put(field, holds ? given.time() : fields.get(field));
    } else {
      boolean reads = fields.containsKey(field) && random.nextBoolean();
      String request = reads ? "hgetex %s %s fields 1 %s" : "hsetex %s %s fields 1 %s 1";
      apply(request.formatted(key, given.option(), field));
      fields.put(field, given.time());
    }
  }

  private void expire(String key) {
    Value value = keys().get(key);
    Given given = given(value.time());
    String condition = pick(List.of("nx", "xx", "gt", "lt"));
    boolean holds = holds(condition, value.time(), given);
    String request = given.expire(key) + " " + condition;
    assertEquals(holds ? "1" : "0", apply(request), request);
    keys().put(key, holds ? value.with(given.time()) : value);
  }

  private static boolean holds(String condition, Time current, Given given) {
    long later =
        given.isAbsolute() && current.ofDay() != UNKNOWN
            ? given.number() - current.ofDay()
            : given.time().inLog() - current.inLog();
    return switch (condition) {
      case "nx" -> current.equals(NEVER);
      case "xx" -> !current.equals(NEVER);
      case "gt" -> later > 0;
      default -> later < 0;
    };
  }

  private void keep(String key) {
    if (STRINGS.contains(key)) {
      List<String> requests =
          List.of("set %s 2 keepttl", "incr %s", "append %s 0", "setrange %s 1 1", "setbit %s 7 1");
      apply(pick(requests).formatted(key));
    } else {
      String field = pick(FIELDS);
      List<String> requests = List.of("hsetex %s keepttl fields 1 %s 2", "hincrby %s %s 1");
      apply(pick(requests).formatted(key, field));
      keys().get(key).fields().putIfAbsent(field, NEVER);
    }
  }

  private void copy(String key, String target) {
    boolean renames = random.nextBoolean();
    apply((renames ? "rename %s %s" : "copy %s %s replace").formatted(key, target));
    Value value = renames ? keys().remove(key) : keys().get(key);
    keys().put(target, value.with(value.time()));
  }

  private void changeDatabase(String key) {
    if (databases.get(1).containsKey(key)) {
      apply("swapdb 0 1");
      Collections.reverse(databases);
    } else {
      apply("move " + key + " 1");
      databases.get(1).put(key, keys().remove(key));
    }
  }

  /** A script that exceeds its limits is undone. */
  private void fail(String key) {
    String script =
        "redis.call('pexpire',KEYS[1],777)~redis.pcall('hpexpire',KEYS[1],777,'fields',1,'x')~"
            + "return~string.rep('x',1e9)";
    apply("eval " + script + " 1 " + key);
  }

  // ---------------------------------------------------------------- reads

  private void compare(String when) {
    for (String key : List.of("a", "b", "g", "h")) {
      Optional<Value> value = Optional.ofNullable(keys().get(key));
      compare(value.map(Value::time), "%s " + key, "%s", when);
      for (String field : HASHES.contains(key) ? FIELDS : List.<String>of()) {
        Optional<Time> time = value.map(hash -> hash.fields().get(field));
        compare(time, "h%s " + key + " fields 1 " + field, "[%s]", when);
      }
    }
  }

  private void compare(Optional<Time> time, String request, String reply, String when) {
    for (String name : List.of("pttl", "pexpiretime", "expiretime")) {
      String read = request.formatted(name);
      Optional<Long> expected = time.isEmpty() ? Optional.of(-2L) : answer(read, time.get());
      assertEquals(
          expected.map(reply::formatted).orElse(CommandError.noTimeOfDay().text()),
          shown(state.call(read)),
          when + ": " + read);
    }
  }

  /** Empty if the answer needs a time of day that is unknown. */
  private Optional<Long> answer(String read, Time time) {
    if (time.equals(NEVER) || read.contains("pttl")) {
      return Optional.of(time.equals(NEVER) ? -1 : time.inLog() - now);
    }
    if (time.ofDay() == UNKNOWN && today == UNKNOWN) {
      return Optional.empty();
    }
    long ms = time.ofDay() == UNKNOWN ? today + time.inLog() - now : time.ofDay();
    boolean roundsDown = level == 8 && read.startsWith("expiretime");
    return Optional.of(read.contains("pexpiretime") ? ms : (ms + (roundsDown ? 0 : 500)) / 1000);
  }
}
