package synod.store.elements;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A stream with one group. An id is one number of 128 bits. */
final class StreamModel extends Model {
  private static final BigInteger SEQUENCES = BigInteger.ONE.shiftLeft(64);

  /** The ids jump to just below these ms, so they cross the sign bit and come near the end. */
  private static final List<BigInteger> JUMPS =
      List.of(
          BigInteger.ONE.shiftLeft(63).subtract(BigInteger.TEN),
          SEQUENCES.subtract(BigInteger.valueOf(1_000_000)));

  private final NavigableMap<BigInteger, List<String>> entries = new TreeMap<>();
  private BigInteger last = BigInteger.ZERO;
  private BigInteger delivered = BigInteger.ZERO;
  private List<String> fields = List.of("f");
  private boolean exists;

  StreamModel(SplittableRandom random) {
    super(random);
  }

  @Override
  Model copy() {
    StreamModel copy = new StreamModel(random);
    copy.entries.putAll(entries);
    copy.last = last;
    copy.delivered = delivered;
    copy.fields = fields;
    copy.exists = exists;
    return copy;
  }

  @Override
  int size() {
    return entries.size();
  }

  @Override
  boolean exists() {
    return exists;
  }

  private static String text(BigInteger id) {
    return id.shiftRight(64) + "-" + id.mod(SEQUENCES);
  }

  /** The id of an entry, or one beside it. */
  private BigInteger someId() {
    if (size() == 0) {
      return last.max(BigInteger.ONE);
    }
    BigInteger id = random.nextInt(4) == 0 ? entries.lastKey() : oneOf(ids());
    return id.add(BigInteger.valueOf(oneOf(List.of(-1, 0, 0, 0, 1)))).max(BigInteger.ONE);
  }

  private List<BigInteger> ids() {
    return List.copyOf(entries.keySet());
  }

  private BigInteger nextId() {
    BigInteger ms = last.shiftRight(64).add(BigInteger.ONE);
    if (random.nextInt(150) == 0) {
      return ms.max(oneOf(JUMPS)).shiftLeft(64);
    }
    return switch (random.nextInt(6)) {
      case 0 -> ms.shiftLeft(64);
      case 1 -> ms.shiftLeft(64).add(new BigInteger(integer()).mod(SEQUENCES));
      default -> last.add(BigInteger.ONE);
    };
  }

  @Override
  Step change(int goal) {
    if (!exists) {
      exists = true;
      return step("OK", "xgroup", "create", "k", "g", 0, "mkstream");
    }
    return switch (random.nextInt(30)) {
      case 0, 1, 2 -> delete(someId(), someId());
      case 3 -> deliver(random.nextInt(1, 40));
      case 4 -> setId();
      default -> size() < goal ? add() : trim(goal + random.nextInt(size() - goal + 1) / 2);
    };
  }

  private Step add() {
    if (random.nextInt(12) == 0) {
      fields = List.of(anyString(), "f", shortString()).subList(0, random.nextInt(1, 4));
    }
    List<String> entry = new ArrayList<>();
    fields.forEach(name -> entry.addAll(List.of(name, anyString())));
    last = nextId();
    entries.put(last, entry);
    return step(text(last), "xadd", "k", text(last), entry);
  }

  private Step delete(BigInteger one, BigInteger other) {
    int before = size();
    entries.remove(one);
    entries.remove(other);
    return step(before - size(), "xdel", "k", text(one), text(other));
  }

  private Step trim(int kept) {
    int before = size();
    if (random.nextBoolean()) {
      BigInteger lowest = someId();
      entries.headMap(lowest).clear();
      return step(before - size(), "xtrim", "k", "minid", text(lowest));
    }
    while (size() > kept) {
      entries.pollFirstEntry();
    }
    return step(before - size(), "xtrim", "k", "maxlen", kept);
  }

  private Step setId() {
    last = nextId();
    return step("OK", "xsetid", "k", text(last));
  }

  private Step deliver(int count) {
    NavigableMap<BigInteger, List<String>> due = entries.tailMap(delivered, false);
    Object reply = due.isEmpty() ? NIL : List.of("k", listed(due, count));
    delivered = due.keySet().stream().limit(count).reduce(delivered, BigInteger::max);
    return step(reply, "xreadgroup", "group", "g", "c", "count", count, "streams", "k", ">");
  }

  private static List<String> listed(Map<BigInteger, List<String>> some, int count) {
    return flat(
        some.entrySet().stream()
            .limit(count)
            .map(entry -> List.of(text(entry.getKey()), entry.getValue()))
            .toList());
  }

  @Override
  Step readPart() {
    BigInteger id = someId();
    int count = random.nextInt(1, 120);
    List<String> up = listed(entries.tailMap(id, true), count);
    List<String> down = listed(entries.headMap(id, true).descendingMap(), count);
    return switch (random.nextInt(5)) {
      case 0 -> step(size(), "xlen", "k");
      case 1, 2 -> step(up, "xrange", "k", text(id), "+", "count", count);
      default -> step(down, "xrevrange", "k", text(id), "-", "count", count);
    };
  }

  @Override
  Step readAll() {
    return step(listed(entries, size()), "xrange", "k", "-", "+");
  }
}
