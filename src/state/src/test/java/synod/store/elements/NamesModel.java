package synod.store.elements;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.Decimal;

/** A hash, set or sorted set, with the encoding and the order that Valkey gives a small one. */
final class NamesModel extends Model {
  private static final List<String> SCORES =
      List.of("0", "1", "-1", "112", "0.5", "-1e300", "9223372036854775808", "4e15");

  enum Kind {
    HASH,
    SET,
    INTEGERS,
    SORTED_SET
  }

  private final Kind kind;

  /** False if the value may be of an earlier level. Its encoding and order are then unknown. */
  private final boolean knowsForm;

  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Long> timeLeft = new TreeMap<>();
  private String encoding = "";

  NamesModel(SplittableRandom random, Kind kind, boolean knowsForm) {
    super(random);
    this.kind = kind;
    this.knowsForm = knowsForm;
  }

  @Override
  Model copy() {
    NamesModel copy = new NamesModel(random, kind, knowsForm);
    copy.values.putAll(values);
    copy.timeLeft.putAll(timeLeft);
    copy.encoding = encoding;
    return copy;
  }

  @Override
  int size() {
    return values.size();
  }

  @Override
  Set<String> names() {
    return values.keySet();
  }

  @Override
  Optional<String> scan() {
    return Optional.of(byType("hscan", "sscan", "zscan"));
  }

  private <T> T byType(T hash, T set, T sortedSet) {
    return kind == Kind.HASH ? hash : kind == Kind.SORTED_SET ? sortedSet : set;
  }

  @Override
  void advance(long ms) {
    timeLeft.replaceAll((name, left) -> left - ms);
    List.copyOf(timeLeft.keySet()).stream().filter(it -> timeLeft.get(it) < 0).forEach(this::drop);
  }

  private boolean drop(String name) {
    timeLeft.remove(name);
    return values.remove(name) != null;
  }

  // ---------------------------------------------------------------- changes

  @Override
  Step change(int goal) {
    if (kind == Kind.HASH && size() > 0 && random.nextInt(isLarge() ? 6 : 200) == 0) {
      String name = oneOf(inOrder());
      timeLeft.put(name, 150L);
      encoding = "hashtable";
      return step(1, "hpexpire", "k", 150, "fields", 1, name);
    }
    int count = random.nextInt(Math.min(100, Math.abs(goal - size())) + 1) + 1;
    return size() < goal ? add(Math.min(count, goal - size())) : remove(count);
  }

  private String name() {
    if (size() > 0 && random.nextInt(10) == 0) {
      return oneOf(List.copyOf(names()));
    }
    boolean isRare = random.nextInt(1500) == 0;
    if (kind == Kind.INTEGERS) {
      return isRare ? shortString() : integer();
    }
    return isRare ? ofLength(65) : shortString();
  }

  private Step add(int count) {
    int before = size();
    List<String> words = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String name = name();
      String value = byType(random.nextInt(3000) == 0 ? ofLength(65) : shortString(), "", score());
      put(name, value);
      words.addAll(byType(List.of(name, value), List.of(name), List.of(value, name)));
    }
    return step(size() - before, byType("hset", "sadd", "zadd"), "k", words);
  }

  private String score() {
    return random.nextBoolean() ? oneOf(SCORES) : integer();
  }

  private void put(String name, String value) {
    encoding = size() == 0 ? byType("listpack", "intset", "listpack") : encoding;
    if (encoding.equals("intset") && Decimal.parse(Bytes.utf8(name)).isEmpty()) {
      List<String> sorted = inOrder();
      values.clear();
      sorted.forEach(each -> values.put(each, ""));
      encoding = "listpack";
    }
    values.put(name, value);
    timeLeft.remove(name);
    int limit = kind == Kind.HASH || encoding.equals("intset") ? 512 : 128;
    if (size() > limit || Math.max(name.length(), value.length()) > 64) {
      encoding = byType("hashtable", "hashtable", "skiplist");
    }
  }

  private Step remove(int count) {
    List<String> all = inOrder();
    if (kind == Kind.SORTED_SET && size() > 0 && random.nextBoolean()) {
      int first = random.nextInt(size());
      List<String> range = all.subList(first, Math.min(size(), first + count));
      range.forEach(this::drop);
      return step(range.size(), "zremrangebyrank", "k", first, first + count - 1);
    }
    List<String> names = new ArrayList<>(List.of(name()));
    for (int i = 0; i < count && !all.isEmpty(); i++) {
      names.add(all.remove(random.nextInt(all.size())));
    }
    long removed = names.stream().filter(this::drop).count();
    return step(removed, byType("hdel", "srem", "zrem"), "k", names);
  }

  // ---------------------------------------------------------------- reads

  private boolean isLarge() {
    return encoding.equals("hashtable");
  }

  private double scoreOf(String name) {
    return Double.parseDouble(values.get(name));
  }

  private List<String> inOrder() {
    List<String> all = new ArrayList<>(names());
    if (kind == Kind.SORTED_SET) {
      all.sort(Comparator.comparingDouble(this::scoreOf).thenComparing(Comparator.naturalOrder()));
    } else if (encoding.equals("intset")) {
      all.sort(Comparator.comparingLong(Long::parseLong));
    }
    return all;
  }

  @Override
  Step readPart() {
    if (knowsForm && size() > 0 && random.nextBoolean()) {
      return step(encoding, "object", "encoding", "k");
    }
    String name = size() > 0 && random.nextBoolean() ? oneOf(inOrder()) : name();
    boolean has = values.containsKey(name);
    return switch (kind) {
      case HASH -> step(values.get(name), "hget", "k", name);
      case SET, INTEGERS -> step(has ? 1 : 0, "sismember", "k", name);
      case SORTED_SET ->
          has && random.nextBoolean() ? below(name) : step(rank(name), "zrank", "k", name);
    };
  }

  private Object rank(String name) {
    return values.containsKey(name) ? inOrder().indexOf(name) : NIL;
  }

  private Step below(String highest) {
    List<String> found = new ArrayList<>();
    inOrder().stream()
        .filter(name -> scoreOf(name) <= scoreOf(highest))
        .forEach(name -> found.add(0, name));
    return step(found, "zrevrangebyscore", "k", values.get(highest), "-inf");
  }

  @Override
  Step readAll() {
    List<Object> all = new ArrayList<>();
    for (String name : inOrder()) {
      all.add(name);
      if (kind == Kind.HASH) {
        all.add(values.get(name));
      } else if (kind == Kind.SORTED_SET) {
        all.add(scoreOf(name));
      }
    }
    if (kind == Kind.SORTED_SET) {
      return step(all, "zrange", "k", 0, -1, "withscores");
    }
    Step read = step(all, kind == Kind.HASH ? "hgetall" : "smembers", "k");
    return knowsForm && !isLarge() ? read : read.inAnyOrder();
  }
}
