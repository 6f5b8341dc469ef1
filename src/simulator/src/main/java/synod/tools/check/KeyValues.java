package synod.tools.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The model of a key-value store with the commands of Redis. A state maps keys to values. The
 * elements of hashes, sets and sorted sets are keys of their own, such as {@code hash/field}. A
 * list is one value, since the order of its items counts. {@link Streams} has the streams.
 *
 * <p>Two commands are not in Redis. {@code MOVE a b} sets b to the value of a, deletes a and
 * answers the value: a script. {@code EXEC [IF-ABSENT key ;] command ; command} is a transaction;
 * its first part stands for a watched key that did not exist.
 *
 * <p>Answers are written as {@code OK}, {@code ERR}, {@code nil}, {@code :7} for a number, {@code
 * $text} for a value, or several of these in brackets.
 */
public final class KeyValues implements Model<Map<String, String>> {
  private static final Set<String> READS =
      Set.of("GET", "MGET", "STRLEN", "EXISTS", "HGET", "SISMEMBER", "LLEN", "XPENDING");

  private static final Set<String> ONE_KEY =
      Set.of("GET", "STRLEN", "GETDEL", "INCR", "DECR", "LPOP", "RPOP", "LLEN");
  private static final Set<String> SEVERAL_KEYS = Set.of("MGET", "EXISTS", "DEL");
  private static final Set<String> KEY_AND_VALUE =
      Set.of("SET", "GETSET", "SETNX", "APPEND", "LPUSH", "RPUSH");
  private static final Set<String> KEY_AND_NUMBER = Set.of("INCRBY", "DECRBY");
  private static final Set<String> ELEMENTS = Set.of("HGET", "HDEL", "SADD", "SREM", "SISMEMBER");
  private static final String CONDITION = "IF-ABSENT";
  private static final String SEPARATOR = ";";

  /** Begins each item in the value of a list. */
  private static final char ITEM = '\n';

  /** The state after an operation, and its answer. */
  record After(Map<String, String> state, String answer) {}

  @Override
  public Map<String, String> initial() {
    return Map.of();
  }

  @Override
  public Optional<String> objectionTo(List<String> arguments) {
    String name = arguments.get(0);
    int count = arguments.size() - 1;
    if (Streams.has(name)) {
      return Streams.objectionTo(arguments);
    } else if (name.equals("BLPOP")) {
      return unless(count == 2, name + " takes a key and a timeout");
    } else if (ONE_KEY.contains(name)) {
      return unless(count == 1, name + " takes a key");
    } else if (SEVERAL_KEYS.contains(name)) {
      return unless(count >= 1, name + " takes keys");
    } else if (KEY_AND_VALUE.contains(name)) {
      return unless(count == 2, name + " takes a key and a value; the model has no options");
    } else if (KEY_AND_NUMBER.contains(name)) {
      return unless(count == 2 && isNumber(arguments.get(2)), name + " takes a key and a number");
    } else if (name.equals("MSET")) {
      return unless(count >= 2 && count % 2 == 0, name + " takes keys, each with a value");
    } else if (ELEMENTS.contains(name) || name.equals("MOVE")) {
      return unless(count == 2, name + " takes two names");
    } else if (name.equals("HINCRBY")) {
      return unless(count == 3 && isNumber(arguments.get(3)), name + " takes key, field, number");
    } else if (name.equals("EXEC")) {
      return parts(arguments).stream()
          .filter(part -> !part.get(0).equals(CONDITION))
          .flatMap(part -> objectionTo(part).stream())
          .findFirst();
    }
    return Optional.of("the model does not have the command " + name);
  }

  private static Optional<String> unless(boolean valid, String objection) {
    return valid ? Optional.empty() : Optional.of(objection);
  }

  private static boolean isNumber(String text) {
    return text.matches("-?[0-9]{1,18}");
  }

  /** The commands of a transaction. */
  private static List<List<String>> parts(List<String> arguments) {
    List<List<String>> parts = new ArrayList<>();
    int begin = 1;
    for (int i = 1; i <= arguments.size(); i++) {
      if (i == arguments.size() || arguments.get(i).equals(SEPARATOR)) {
        parts.add(arguments.subList(begin, i));
        begin = i + 1;
      }
    }
    return parts;
  }

  @Override
  public boolean isRead(Operation operation) {
    return READS.contains(operation.name());
  }

  @Override
  public List<String> keys(Operation operation) {
    return keys(operation.arguments());
  }

  private static List<String> keys(List<String> arguments) {
    if (Streams.has(arguments.get(0))) {
      return List.of(Streams.key(arguments));
    }
    List<String> count = arguments.subList(1, arguments.size());
    return switch (arguments.get(0)) {
      case "MGET", "DEL", "EXISTS", "MOVE" -> count;
      case "MSET" -> everySecond(count);
      case "HGET", "HDEL", "HINCRBY", "SADD", "SREM", "SISMEMBER" -> List.of(element(arguments));
      case "EXEC" -> parts(arguments).stream().flatMap(part -> keys(part).stream()).toList();
      default -> count.subList(0, Math.min(1, count.size()));
    };
  }

  private static String element(List<String> arguments) {
    return arguments.get(1) + "/" + arguments.get(2);
  }

  private static List<String> everySecond(List<String> arguments) {
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i += 2) {
      keys.add(arguments.get(i));
    }
    return keys;
  }

  @Override
  public Optional<Map<String, String>> step(Map<String, String> state, Operation operation) {
    After after = apply(state, operation.arguments());
    boolean matches = operation.answer().map(after.answer::equals).orElse(true);
    return matches ? Optional.of(after.state) : Optional.empty();
  }

  private static After apply(Map<String, String> state, List<String> arguments) {
    if (Streams.has(arguments.get(0))) {
      return Streams.apply(state, arguments);
    }
    String key = arguments.get(1);
    return switch (arguments.get(0)) {
      case "GET" -> new After(state, value(state, key));
      case "MGET" -> new After(state, values(state, keys(arguments)));
      case "EXISTS" -> new After(state, number(present(state, keys(arguments))));
      case "STRLEN" -> new After(state, number(state.getOrDefault(key, "").length()));
      case "SET" -> new After(with(state, key, arguments.get(2)), "OK");
      case "GETSET" -> new After(with(state, key, arguments.get(2)), value(state, key));
      case "SETNX" -> setIfAbsent(state, key, arguments.get(2));
      case "MSET" -> setAll(state, arguments);
      case "APPEND" -> append(state, key, arguments.get(2));
      case "DEL" -> delete(state, keys(arguments));
      case "GETDEL" -> new After(without(state, List.of(key)), value(state, key));
      case "INCR" -> add(state, key, 1);
      case "DECR" -> add(state, key, -1);
      case "INCRBY" -> add(state, key, Long.parseLong(arguments.get(2)));
      case "DECRBY" -> add(state, key, -Long.parseLong(arguments.get(2)));
      case "HGET" -> new After(state, value(state, element(arguments)));
      case "HINCRBY" -> add(state, element(arguments), Long.parseLong(arguments.get(3)));
      case "SADD" -> setIfAbsent(state, element(arguments), "");
      case "SISMEMBER" -> new After(state, number(present(state, List.of(element(arguments)))));
      case "HDEL", "SREM" -> delete(state, List.of(element(arguments)));
      case "LLEN" -> new After(state, number(length(state.getOrDefault(key, ""))));
      case "LPUSH" -> push(state, key, ITEM + arguments.get(2) + state.getOrDefault(key, ""));
      case "RPUSH" -> push(state, key, state.getOrDefault(key, "") + ITEM + arguments.get(2));
      case "LPOP" -> pop(state, key, true);
      case "RPOP" -> pop(state, key, false);
      case "BLPOP" -> popWithKey(state, key);
      case "MOVE" -> move(state, key, arguments.get(2));
      case "EXEC" -> execute(state, parts(arguments));
      default -> throw new IllegalArgumentException("the model does not have " + arguments.get(0));
    };
  }

  private static long length(String list) {
    return list.chars().filter(letter -> letter == ITEM).count();
  }

  private static After push(Map<String, String> state, String key, String list) {
    return new After(with(state, key, list), number(length(list)));
  }

  private static After pop(Map<String, String> state, String key, boolean first) {
    String list = state.get(key);
    if (list == null) {
      return new After(state, "nil");
    }
    int next = first ? list.indexOf(ITEM, 1) : list.lastIndexOf(ITEM);
    int split = next < 0 ? list.length() : next;
    String item = first ? list.substring(1, split) : list.substring(split + 1);
    String rest = first ? list.substring(split) : list.substring(0, split);
    return new After(
        rest.isEmpty() ? without(state, List.of(key)) : with(state, key, rest), "$" + item);
  }

  /** A wait takes effect at one moment, like any other command. */
  private static After popWithKey(Map<String, String> state, String key) {
    After popped = pop(state, key, true);
    return state.containsKey(key)
        ? new After(popped.state, "[$" + key + " " + popped.answer + "]")
        : popped;
  }

  private static After move(Map<String, String> state, String from, String to) {
    String value = state.get(from);
    return value == null
        ? new After(state, "nil")
        : new After(with(without(state, List.of(from)), to, value), value(state, from));
  }

  private static After execute(Map<String, String> state, List<List<String>> parts) {
    Map<String, String> after = state;
    List<String> answers = new ArrayList<>();
    for (List<String> part : parts) {
      if (!part.get(0).equals(CONDITION)) {
        After next = apply(after, part);
        after = next.state;
        answers.add(next.answer);
      } else if (state.containsKey(part.get(1))) {
        return new After(state, "nil");
      }
    }
    return new After(after, "[" + String.join(" ", answers) + "]");
  }

  private static After setIfAbsent(Map<String, String> state, String key, String value) {
    return state.containsKey(key)
        ? new After(state, number(0))
        : new After(with(state, key, value), number(1));
  }

  private static After setAll(Map<String, String> state, List<String> arguments) {
    Map<String, String> after = new TreeMap<>(state);
    for (int i = 1; i + 1 < arguments.size(); i += 2) {
      after.put(arguments.get(i), arguments.get(i + 1));
    }
    return new After(after, "OK");
  }

  private static After append(Map<String, String> state, String key, String value) {
    String whole = state.getOrDefault(key, "") + value;
    return new After(with(state, key, whole), number(whole.length()));
  }

  private static After delete(Map<String, String> state, List<String> keys) {
    return new After(without(state, keys), number(present(state, keys)));
  }

  private static After add(Map<String, String> state, String key, long addend) {
    String before = state.getOrDefault(key, "0");
    if (!isNumber(before)) {
      return new After(state, "ERR");
    }
    long sum = Long.parseLong(before) + addend;
    return new After(with(state, key, Long.toString(sum)), number(sum));
  }

  static Map<String, String> with(Map<String, String> state, String key, String value) {
    if (state.isEmpty() || (state.size() == 1 && state.containsKey(key))) {
      return Map.of(key, value);
    }
    Map<String, String> after = new TreeMap<>(state);
    after.put(key, value);
    return Collections.unmodifiableMap(after);
  }

  static Map<String, String> without(Map<String, String> state, List<String> keys) {
    if (present(state, keys) == 0) {
      return state;
    }
    Map<String, String> after = new TreeMap<>(state);
    keys.forEach(after::remove);
    return after;
  }

  private static long present(Map<String, String> state, List<String> keys) {
    return keys.stream().distinct().filter(state::containsKey).count();
  }

  private static String values(Map<String, String> state, List<String> keys) {
    List<String> values = keys.stream().map(key -> value(state, key)).toList();
    return "[" + String.join(" ", values) + "]";
  }

  private static String value(Map<String, String> state, String key) {
    String value = state.get(key);
    return value == null ? "nil" : "$" + value;
  }

  static String number(long number) {
    return ":" + number;
  }
}
